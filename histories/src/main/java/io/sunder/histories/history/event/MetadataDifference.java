package io.sunder.histories.history.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import java.util.List;

/**
 * A fact that a broker reports differently than the committed metadata log has it. The texts only describe the finding.
 *
 * @param subject a partition, or a topic id; for {@link Aspect#LOG_DIRS}, empty
 * @param committed the state in the metadata log
 * @param reported the state on the broker
 * @param idleMs the time for which Sunder has seen both states unchanged
 * @param misplaced for {@link Aspect#LOG_DIRS}, partitions without which the two states agree
 */
public record MetadataDifference(
        int broker,
        @JsonProperty("of") Aspect aspect,
        @JsonProperty(defaultValue = "\"\"") String subject,
        @JsonProperty(defaultValue = "\"\"") String committed,
        @JsonProperty(defaultValue = "\"\"") String reported,
        long idleMs,
        @OmittedIfEmpty List<String> misplaced) {
    public MetadataDifference {
        misplaced = List.copyOf(misplaced);
    }

    /** Creates a difference that concerns only its subject. */
    public MetadataDifference(
            int broker, Aspect aspect, String subject, String committed, String reported, long idleMs) {
        this(broker, aspect, subject, committed, reported, idleMs, List.of());
    }

    /** The part of the broker's state that differs. */
    public enum Aspect {
        /** Its copy of the metadata. */
        METADATA,
        /** The log directories in which it has its replicas. */
        LOG_DIRS,
        /** The log directory of one replica, for which the metadata log has none. */
        UNASSIGNED_DIR,
        /** The copied size of a replica that is moving to another log directory. The metadata log does not have it. */
        MOVE
    }

    /** Returns a copy with another idle time. */
    public MetadataDifference withIdleMs(long millis) {
        return new MetadataDifference(broker, aspect, subject, committed, reported, millis, misplaced);
    }

    /** Returns a sentence with both states. */
    public String describe() {
        if (aspect == Aspect.MOVE) {
            return "broker-" + broker + "'s move of " + subject + " " + reported;
        }
        return "broker-" + broker + " reported " + (aspect == Aspect.LOG_DIRS ? "its replicas" : subject) + " "
                + reported + ", but the metadata log has " + (aspect == Aspect.LOG_DIRS ? "them " : "it ") + committed;
    }
}
