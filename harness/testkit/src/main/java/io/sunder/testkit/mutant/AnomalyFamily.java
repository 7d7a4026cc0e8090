package io.sunder.testkit.mutant;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A family of anomalies that a mutant can cause. A mutant also changes the schedule, and so can lead to an unrelated
 * bug of Kafka that the same seed does not show without it. An anomaly of another family is therefore not a hit.
 */
enum AnomalyFamily {
    /** Committed records stay, and are the same on all replicas. */
    DURABILITY("premature-commit under-replicated-ack premature-isr-join ineligible-isr-join incomplete-leader"
            + " unsafe-truncation missed-truncation wrong-epoch-end lost-write vanished-read inconsistent-offsets"
            + " poll-skip int-poll-skip nonmonotonic-poll committed-truncation replica-divergence"
            + " incomplete-isr-member ack-below-min-isr commit-below-min-isr epoch-regression epoch-fork"
            + " dual-leadership log-start-regression"),
    /** A producer's records are written once, and in order. */
    IDEMPOTENCE("duplicate nonmonotonic-send int-nonmonotonic-send realtime-reorder"),
    /** End offsets cover what is committed, and do not decrease. */
    END_OFFSETS("premature-end-offset end-offset-regression stale-end-offset"),
    /** A transaction ends, and is visible completely or not at all. */
    ATOMICITY("G1a precommitted-read torn-txn lost-write poll-skip int-poll-skip unstable-end-offset"
            + " hanging-transaction"),
    /** A group continues at its committed offsets. */
    PROCESSING("lost-commit group-skip twice-processed lost-processing"),
    /** The producer and the consumer keep the promises of their Javadoc. */
    CLIENT("incomplete-flush revoked-read fatal-error"),
    /** All nodes follow one committed metadata log. A node that notices a conflict with its own log exits. */
    METADATA("lost-metadata stalled-metadata metadata-divergence misplaced-replica node-exit"),
    /** Everything advances after the last heal. */
    PROGRESS("no-progress stalled-move hanging-transaction forgotten-producer-id");

    private final String anomalies;

    AnomalyFamily(String anomalies) {
        this.anomalies = anomalies;
    }

    Set<AnomalyKind> anomalies() {
        return Stream.of(anomalies.split(" ", -1))
                .map(name -> AnomalyKind.named(name).orElseThrow())
                .collect(Collectors.toUnmodifiableSet());
    }
}
