package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The violations of a partition until it has recovered. The first one that damages its state is the last that counts,
 * because later ones would be consequences. A low end offset, a low log start offset and a stall damage nothing.
 */
final class PartitionViolations {
    /** The maximum number of each harmless violation, and of the violations that a partition can recover from. */
    static final int MAX_REPETITIONS = 10;

    private final TracedPartition partition;
    /** By the first epoch of the leadership. */
    private final Map<Long, Anomaly> lowEndOffsets = new LinkedHashMap<>();
    /** These three are by the sequence number of the faulty step. */
    private final Map<Long, Anomaly> lowLogStarts = new LinkedHashMap<>();

    private final Map<Long, Anomaly> stalls = new LinkedHashMap<>();
    private final Map<Long, Anomaly> stallsIfUnavailable = new LinkedHashMap<>();
    private Optional<Anomaly> broken = Optional.empty();
    /** A violation before {@link #broken} that a deletion of records would explain. */
    private Optional<Anomaly> brokenUnlessDeleted = Optional.empty();

    PartitionViolations(TracedPartition partition) {
        this.partition = partition;
    }

    /** Returns the violation that has damaged the state, unless a deletion has explained it so far. */
    Optional<Anomaly> damage() {
        return brokenUnlessDeleted.filter(_ -> partition.keepsAllOffsets()).or(() -> broken);
    }

    void add(Anomaly found) {
        broken = broken.or(() -> Optional.of(found));
    }

    void addUnlessDeleted(Anomaly found) {
        if (broken.isEmpty() && brokenUnlessDeleted.isEmpty()) {
            brokenUnlessDeleted = Optional.of(found);
        }
    }

    void addLowEndOffset(LeaderTenure leadership, Anomaly found) {
        put(lowEndOffsets, leadership.firstEpoch(), found);
    }

    /** A leader that checks its high watermark too late returns a low offset only while it catches up, not before. */
    void onPossiblyLow(LeaderTenure leadership, long requestSequence, long offset) {
        lowEndOffsets.computeIfPresent(
                (long) leadership.firstEpoch(),
                (epoch, low) -> requestSequence > FaultySteps.sequence(low)
                                && offset <= low.offsets().orElseThrow().last()
                        ? low.withMechanism(Mechanism.HIGH_WATERMARK_STILL_BEHIND, "")
                        : low);
    }

    void addLowLogStart(Anomaly found) {
        put(lowLogStarts, FaultySteps.sequence(found), found);
    }

    void addStall(Anomaly found) {
        put(stalls, FaultySteps.sequence(found), found);
    }

    /** Adds a stall that counts only as the cause of an unavailability beyond the scenario's limit. */
    void addStallIfUnavailable(Anomaly found) {
        put(stallsIfUnavailable, FaultySteps.sequence(found), found);
    }

    private void put(Map<Long, Anomaly> harmless, long key, Anomaly found) {
        if (broken.isEmpty() && harmless.size() < MAX_REPETITIONS) {
            harmless.putIfAbsent(key, found);
        }
    }

    /** Returns the violations, given the partitions that have exceeded the scenario's limit on unavailability. */
    Stream<Anomaly> all(Set<String> unavailable) {
        Map<Long, Anomaly> allStalls = new LinkedHashMap<>(stalls);
        if (unavailable.contains(partition.name())) {
            allStalls.putAll(stallsIfUnavailable);
        }
        long endSequence = brokenUnlessDeleted
                .filter(_ -> partition.keepsAllOffsets())
                .map(FaultySteps::sequence)
                .orElse(Long.MAX_VALUE);
        Stream<Anomaly> harmless =
                Stream.of(lowEndOffsets, allStalls, lowLogStarts).flatMap(found -> found.values().stream());
        return Stream.concat(harmless.filter(found -> FaultySteps.sequence(found) <= endSequence), damage().stream());
    }
}
