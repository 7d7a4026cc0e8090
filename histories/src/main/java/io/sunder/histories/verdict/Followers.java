package io.sunder.histories.verdict;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How the followers fared in the observed partitions, other than those of Kafka's internal topics.
 *
 * @param brokers one result for each broker that was a follower, by id
 * @param disturbed one result for each partition in which a follower was disturbed, by partition and id
 * @param belowMinIsr the total time for which an ISR was smaller than its minimum, for the partitions that have any
 * @param missing the evidence that the figures lack, as clauses
 * @param suspendedMs for how long Sunder was suspended; so much of a figure may not be the cluster's doing
 */
public record Followers(
        List<FollowerResult> brokers,
        List<FollowerResult> disturbed,
        Map<String, TimeBounds> belowMinIsr,
        List<String> missing,
        long suspendedMs) {
    /** The result of a history that shows no follower. */
    public static final Followers NONE = new Followers(List.of(), List.of(), Map.of(), List.of(), 0);

    public Followers {
        brokers = List.copyOf(brokers);
        disturbed = List.copyOf(disturbed);
        belowMinIsr = Collections.unmodifiableMap(new TreeMap<>(belowMinIsr));
        missing = List.copyOf(missing);
    }

    /** Returns the result of a broker in all partitions, unless it never was a follower. */
    public Optional<FollowerResult> broker(int id) {
        return brokers.stream().filter(result -> result.broker() == id).findFirst();
    }
}
