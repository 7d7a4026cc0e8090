package io.sunder.histories.history.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.histories.history.StrictJson.Minimum;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What the observer has learned about one partition. */
public sealed interface PartitionReport
        permits PartitionReport.Leadership, PartitionReport.Gone, PartitionReport.Polled, LoggedChange {
    /**
     * The metadata of the partition.
     *
     * @param leader -1 if there is none
     * @param epoch the leader epoch; -1 if the broker has none
     * @param elr the eligible leader replicas (KIP-966), which only the controller reports, as it does the topic id
     * @param reportedBy the brokers that had this state, unless it comes from the controller
     * @param gap whether the source may have had other states since its previous report
     */
    record Leadership(
            @Minimum(-1) int leader,
            @JsonProperty(defaultValue = "-1") @Minimum(-1) int epoch,
            @Minimum(0) List<Integer> isr,
            @Minimum(0) Optional<List<Integer>> elr,
            Optional<String> topicId,
            @Minimum(0) Optional<List<Integer>> reportedBy,
            @Minimum(0) OptionalLong asOf,
            @OmittedIfEmpty boolean gap)
            implements PartitionReport {
        public Leadership {
            leader = Math.max(-1, leader);
            isr = isr.stream().filter(id -> id >= 0).toList();
        }

        /** Returns a state that was current when it was recorded. */
        public static Leadership of(int leader, int epoch, List<Integer> isr) {
            return new Leadership(
                    leader,
                    epoch,
                    isr,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    OptionalLong.empty(),
                    false);
        }
    }

    /** The cluster reports that the partition does not exist. */
    record Gone() implements PartitionReport {
        @JsonProperty
        boolean exists() {
            return false;
        }
    }

    /** The response of a replica to the observer. All but the broker is absent if it has stopped responding. */
    record Polled(
            @JsonProperty("replica") @Minimum(0) int broker,
            @Minimum(-1) OptionalLong epoch,
            @JsonProperty("leo") @Minimum(-1) OptionalLong logEnd,
            @JsonProperty("hw") @Minimum(-1) OptionalLong highWatermark,
            @Minimum(0) OptionalLong asOf)
            implements PartitionReport {}
}
