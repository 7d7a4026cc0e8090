package io.sunder.harness.broker.metadata;

import java.util.List;
import java.util.OptionalInt;

/**
 * The controller quorum as of a poll of the metadata log. Ids are Kafka's node ids.
 *
 * @param leader the controller of the latest epoch that responded as the leader, if any did
 * @param voters the committed voter set, in ascending order
 * @param confirmed whether a majority of the voters confirmed the leader, and its committed records were all read
 */
public record QuorumView(OptionalInt leader, List<Integer> voters, boolean confirmed) {
    public QuorumView {
        voters = List.copyOf(voters);
    }
}
