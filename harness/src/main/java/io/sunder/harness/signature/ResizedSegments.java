package io.sunder.harness.signature;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.RecoveryReport.PartitionStatus;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Optional;
import java.util.Set;

/** Recognizes a follower that stalls after the segment size of its topic was changed. */
final class ResizedSegments {
    private ResizedSegments() {}

    /** Returns the signature of a violation that has no place in the partition, if it is such a stall. */
    static Optional<Signature> of(AnomalyKind kind, String partition, HistoryIndex history) {
        boolean followerStalled = kind == AnomalyKind.NO_PROGRESS
                && history.cluster().recoveries().stream()
                        .flatMap(recovery -> recovery.report().unrecovered().stream())
                        .anyMatch(status -> status.name().equals(partition) && hasStalledFollower(status));
        return followerStalled && wasResized(PartitionName.topicOf(TopicIncarnations.kafkaName(partition)), history)
                ? Optional.of(new Signature(kind, Set.of(Fact.FOLLOWER_STALLED_AFTER_SEGMENT_RESIZE)))
                : Optional.empty();
    }

    private static boolean wasResized(String topic, HistoryIndex history) {
        return history.faults().all().stream().anyMatch(fault -> fault.effects().on(topic, Effect.SEGMENT_RESIZE));
    }

    /** The follower is online, and lacks records of its leader. */
    private static boolean hasStalledFollower(PartitionStatus status) {
        long leaderEndOffset = status.replicas().stream()
                .filter(replica -> replica.node() == status.leader().orElse(-1))
                .mapToLong(replica -> replica.logEndOffset().orElse(0))
                .findFirst()
                .orElse(0);
        return status.replicas().stream()
                .anyMatch(replica ->
                        !replica.inSync() && replica.logEndOffset().orElse(Long.MAX_VALUE) < leaderEndOffset);
    }
}
