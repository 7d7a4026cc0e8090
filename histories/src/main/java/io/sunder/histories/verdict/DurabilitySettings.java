package io.sunder.histories.verdict;

import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effective settings that decide whether a record survives a failure. A list has several values, in ascending
 * order, if topics, producers or runs differ, or if a setting was changed. It is empty if the history does not say.
 *
 * @param smallestIsr the size of the smallest ISR with which a record was acknowledged, if one was observed
 * @param permittingLoss those that permit a loss at the injected faults, such as {@code acks=1}
 */
public record DurabilitySettings(
        List<Integer> replicationFactor,
        List<Integer> minInsyncReplicas,
        List<String> acks,
        List<Boolean> uncleanLeaderElection,
        Optional<Integer> smallestIsr,
        @OmittedIfEmpty List<String> permittingLoss) {
    /** The settings of a history that Sunder did not record. */
    public static final DurabilitySettings NONE =
            new DurabilitySettings(List.of(), List.of(), List.of(), List.of(), Optional.empty(), List.of());

    /** Returns the values of both, and the smaller ISR. */
    public DurabilitySettings plus(DurabilitySettings other) {
        return new DurabilitySettings(
                union(replicationFactor, other.replicationFactor),
                union(minInsyncReplicas, other.minInsyncReplicas),
                union(acks, other.acks),
                union(uncleanLeaderElection, other.uncleanLeaderElection),
                Stream.concat(smallestIsr.stream(), other.smallestIsr.stream()).reduce(Math::min),
                union(permittingLoss, other.permittingLoss));
    }

    private static <T extends Comparable<T>> List<T> union(List<T> some, List<T> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
    }

    /** Returns one line, unless the settings are unknown. */
    public Optional<String> describe() {
        return format(
                "replication factor %s, minimum ISR %s, acks=%s, unclean elections %s; smallest ISR at an acknowledgement: %s");
    }

    /** Returns a form of {@link #describe} for one row of a terminal. */
    public Optional<String> abbreviate() {
        return format("replicas %s, min ISR %s, acks=%s, unclean %s; smallest ISR at ack: %s");
    }

    private Optional<String> format(String pattern) {
        if (equals(NONE)) {
            return Optional.empty();
        }
        List<String> unclean = uncleanLeaderElection.stream()
                .map(enabled -> enabled ? "on" : "off")
                .toList();
        String isr = smallestIsr.map(String::valueOf).orElse("not observed");
        return Optional.of(pattern.formatted(
                listed(replicationFactor), listed(minInsyncReplicas), listed(acks), listed(unclean), isr));
    }

    private static String listed(List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(" or "));
    }
}
