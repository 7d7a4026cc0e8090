package io.sunder.histories.history.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.StrictJson.Minimum;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import java.util.OptionalLong;

/** A change of a replica that its broker has logged. A {@code logEnd} is a log end offset. */
public sealed interface LoggedChange extends PartitionReport {
    @JsonProperty("replica")
    @Minimum(0)
    int broker();

    /** Returns the time of the change, in nanoseconds since the start of the run, rounded down to a millisecond. */
    @JsonProperty("at")
    long time();

    /** The role of a replica. */
    enum Role {
        LEADER,
        FOLLOWER;

        @Override
        public String toString() {
            return ContractJson.jsonName(this);
        }
    }

    /** The broker has become leader or follower in a leader epoch. */
    record RoleChange(
            int broker,
            long time,
            Role role,
            @JsonProperty(defaultValue = "-1") long epoch,

            @JsonProperty(value = "leo", defaultValue = "-1")
            long logEnd,

            @JsonProperty(value = "hw", defaultValue = "-1") long highWatermark)
            implements LoggedChange {}

    /**
     * The broker has truncated its log, or replaced it with a shorter one.
     *
     * @param logEnd the offset before the truncation, if it is known
     * @param recovery whether log recovery deleted a segment that it had failed to recover, and all later ones
     */
    record Truncated(
            int broker,
            long time,
            long truncatedTo,
            @JsonProperty("leo") OptionalLong logEnd,

            @OmittedIfEmpty boolean recovery)
            implements LoggedChange {}

    /** The start of a move between log directories, at which the broker created a future log. */
    record BegunMove(int broker, long time) implements LoggedChange {
        @JsonProperty
        boolean moveBegun() {
            return true;
        }
    }

    /** The end of a move between log directories, at which the running broker replaced its log with the future log. */
    @JsonPropertyOrder({"replica", "at", "moved"})
    record CompletedMove(
            int broker, long time, @JsonProperty("leo") long logEnd) implements LoggedChange {
        @JsonProperty
        boolean moved() {
            return true;
        }
    }

    /**
     * The leader has applied a state of the partition within its leader epoch.
     *
     * @param fromResponse whether the state came in an AlterPartition response, and not in a metadata record
     */
    record AppliedState(
            int broker,
            long time,
            @JsonProperty("applied") long partitionEpoch,
            @JsonProperty("hw") OptionalLong highWatermark,
            @OmittedIfEmpty boolean fromResponse)
            implements LoggedChange {}

    /** The broker has unloaded the coordinator of the partition, because another broker leads it in {@code epoch}. */
    record Resignation(
            int broker,
            long time,

            @JsonProperty("resigned-in") long epoch) implements LoggedChange {}
}
