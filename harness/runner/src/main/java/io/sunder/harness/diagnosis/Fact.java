package io.sunder.harness.diagnosis;

import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The cause of a violation in an application or in the settings, or a circumstance of any violation. A signature has a
 * fact only if the evidence shows it.
 */
public enum Fact {
    COMMIT_BEFORE_RESULT(
            "an instance committed the offset of an input, and ended before it had produced or stored the result"),
    RESULT_DROPPED(
            "an instance committed the offset of an input and kept running, but never produced or stored the result"),
    SKIPPED_AFTER_RESTART(
            "an instance ended while it handled an input, and the next one committed that input without a result"),
    RESULT_WRITE_FAILED(
            "an instance committed the offset of an input, although a write of its results failed or got no response"),
    RESULT_UNACKNOWLEDGED("an instance committed the offset of an input, although it sent its results with acks=0"),
    RESULT_TRUNCATED("a write of results was acknowledged with acks=1, and then truncated"),
    RESULT_LOST_BY_BROKER("a write of results was acknowledged with acks=all, and the cluster lost it"),
    INPUT_SKIPPED("an instance committed the offset of an input that it had not fetched"),
    RESULT_BEFORE_COMMIT(
            "an instance was interrupted between a result and the commit of its input, which was then processed again"),
    COMMIT_NOT_RETURNED("a coordinator acknowledged a commit, and later returned a lower offset"),
    INPUT_FETCHED_AGAIN(
            "an instance fetched an input again without resuming from a committed offset of the same group"),
    RETRY_WITHOUT_IDEMPOTENCE("an instance without idempotence sent a result again that a broker had appended"),
    ABORTED_INPUT_READ("an instance fetched the input of an aborted transaction with read_uncommitted"),
    ALLOWED_BY_SETTINGS("the settings or an injected fault allow it, and only the requirements forbid it"),
    AFTER_ELECTION(true, "the leader changed"),
    AFTER_UNCLEAN_ELECTION(true, "a replica outside the ISR was elected"),
    AFTER_TRUNCATION(true, "a replica truncated the offset"),
    AFTER_CRASH(true, "a node was killed"),
    AFTER_SHUTDOWN(true, "a node was shut down"),
    AFTER_PAUSE(true, "a node was paused"),
    AFTER_NETWORK_FAULT(true, "messages were lost, held or delayed"),
    AFTER_DATA_LOSS(true, "a node lost data, or its data was corrupted"),
    AFTER_LOG_DIR_FAILURE(true, "a log directory failed"),
    AFTER_LOG_DIR_MOVE(true, "replicas were moved between log directories"),
    AFTER_CLOCK_SKEW(true, "a node's clock was wrong"),
    AFTER_REASSIGNMENT(true, "a partition was reassigned"),
    AFTER_UPGRADE(true, "a node may have been switched to another release");

    private final boolean circumstance;
    private final String description;

    Fact(String description) {
        this(false, description);
    }

    Fact(boolean circumstance, String description) {
        this.circumstance = circumstance;
        this.description = description;
    }

    /** Returns whether this fact only says what happened around a violation. Many causes share such a fact. */
    public boolean isCircumstance() {
        return circumstance;
    }

    /** Returns a clause in lower case, without a final period. */
    public String description() {
        return description;
    }

    /** Returns the name in files and messages: in lower case, with hyphens. */
    public String json() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the fact of a mechanism, if that is the cause of an application's finding. */
    public static Optional<Fact> of(Mechanism mechanism) {
        return Arrays.stream(values())
                .filter(fact -> fact.name().equals(mechanism.name()))
                .findFirst();
    }

    /** Returns the fact with this {@link #json} name, if there is one. */
    public static Optional<Fact> named(String json) {
        return Arrays.stream(values()).filter(fact -> fact.json().equals(json)).findFirst();
    }
}
