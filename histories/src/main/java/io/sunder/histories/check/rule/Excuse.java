package io.sunder.histories.check.rule;

import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.verdict.Grounds;
import io.sunder.histories.verdict.Grounds.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The reason why an observation is not a violation. It holds the setting, the injected fault or the election that
 * decided, or names the evidence that is missing. What a broker did permits no loss by itself: a {@link Truncated} log
 * needs a permission of its own.
 *
 * <p>See {@code docs/contributing/contract.md#three-answers} for a timeline.
 */
public sealed interface Excuse {
    /** Returns the excuse as a clause for the user. No decision reads it. */
    String describe();

    /** Returns what the verdict keeps of the excuse: its kind, and a few words such as {@code acks=1}. */
    Grounds grounds();

    /** An excuse that the evidence proves. */
    sealed interface Permission extends Excuse {
        /** Returns the election that decided, if any did. */
        default Optional<Election> decidedBy() {
            return Optional.empty();
        }
    }

    /** The observation is legal only if something happened that the history neither shows nor rules out. */
    record Undecided(String missingEvidence) implements Excuse {
        @Override
        public Grounds grounds() {
            return new Grounds(Kind.BLAME_OPEN, missingEvidence);
        }

        @Override
        public String describe() {
            return missingEvidence;
        }
    }

    /**
     * A setting that was in force.
     *
     * @param name a field of the contract, or the name of a Kafka setting or of a scenario's key
     * @param effect what the setting permits here
     */
    record Setting(String name, String value, String effect) implements Permission {
        public Setting(String name, long value, String effect) {
            this(name, Long.toString(value), effect);
        }

        @Override
        public Grounds grounds() {
            return new Grounds(Kind.SETTING, ContractJson.kafkaName(name) + "=" + value);
        }

        @Override
        public String describe() {
            return name + "=" + value + ": " + effect;
        }
    }

    /**
     * A fault that was injected.
     *
     * @param action what the fault did, by default its kind
     * @param effect what that permits here
     */
    record InjectedFault(RecordedFault fault, String action, String effect) implements Permission {
        public InjectedFault(RecordedFault fault, String effect) {
            this(fault, fault.kind(), effect);
        }

        @Override
        public Grounds grounds() {
            return new Grounds(Kind.FAULT, action);
        }

        @Override
        public String describe() {
            return action + ": " + effect;
        }
    }

    /**
     * Faults that left no replica with all committed records that could be elected.
     *
     * @param faults the fault that destroyed a replica's data, by node id in ascending order
     * @param failed the number of replicas that lost data or crashed
     * @param replicas the number of all replicas
     * @param prevention the settings with which the records would have survived
     * @param tooFew whether the settings keep {@linkplain Kind#TOO_FEW_COPIES too few copies}
     */
    record LostCopies(Map<Integer, RecordedFault> faults, int failed, int replicas, String prevention, boolean tooFew)
            implements Permission {
        @Override
        public Grounds grounds() {
            int crashed = failed - faults.size();
            String text =
                    faults.values().stream().map(RecordedFault::kind).distinct().collect(Collectors.joining(" and "))
                            + " on " + faults.size() + " of " + replicas + (replicas == 1 ? " replica" : " replicas")
                            + (crashed > 0 ? " and a crash of " + crashed + " more" : "");
            return new Grounds(tooFew ? Kind.TOO_FEW_COPIES : Kind.FAULT, text, Optional.of(prevention));
        }

        @Override
        public String describe() {
            return grounds().text() + ", without " + prevention + ": the data on "
                    + faults.keySet().stream().map(node -> "broker-" + node).collect(Collectors.joining(", "))
                    + " was deleted or corrupted, and no other replica could be elected";
        }
    }

    /**
     * The truncation of one partition's log by one election.
     *
     * @param partition the partition that was truncated, which may be that of an internal topic
     * @param permission the setting or the faults that allow the election to lose the data
     */
    record Truncated(String partition, Election election, Permission permission) implements Permission {
        @Override
        public Optional<Election> decidedBy() {
            return Optional.of(election);
        }

        @Override
        public Grounds grounds() {
            return permission.grounds();
        }

        @Override
        public String describe() {
            return permission.describe();
        }
    }

    /**
     * A follower that has given up a partition after an injected error; see {@link AbandonedFetches}.
     *
     * @param fromEvent the number of events that precede the error
     * @param untilEvent the index of the event that shows a later leader epoch or the exit of the node, if there is one
     */
    record AbandonedFetch(int node, String partition, String error, int leaderEpoch, long fromEvent, long untilEvent)
            implements Permission {
        boolean covers(long event) {
            return fromEvent <= event && event < untilEvent;
        }

        @Override
        public Grounds grounds() {
            return new Grounds(Kind.FAULT, "an injected " + error);
        }

        @Override
        public String describe() {
            return "after " + grounds().text() + ", broker " + node + " has given up " + partition
                    + " until leader epoch " + (leaderEpoch + 1) + " or its restart";
        }
    }

    /** An outdated response that Kafka's protocol permits after any election. It excuses no loss. */
    record LeaderChange(Election election, String effect) implements Permission {
        @Override
        public Optional<Election> decidedBy() {
            return Optional.of(election);
        }

        @Override
        public Grounds grounds() {
            return new Grounds(Kind.PROTOCOL, effect);
        }

        @Override
        public String describe() {
            return effect + ": " + election.describe();
        }
    }

    /**
     * A send on which its producer gave up, which ends idempotence (Javadoc of {@code KafkaProducer}).
     *
     * @param value the value that was sent
     * @param completion describes the event at which the send failed
     */
    record AbandonedSend(String value, String completion) implements Permission {
        @Override
        public Grounds grounds() {
            return new Grounds(Kind.PROTOCOL, "a send had failed");
        }

        @Override
        public String describe() {
            return grounds().text() + ": its producer gave up on value " + value + " (" + completion
                    + "), and may resend the records that were in flight after it (KAFKA-14034)";
        }
    }
}
