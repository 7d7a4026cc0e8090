package io.sunder.harness.signature;

import io.sunder.harness.evidence.ReplicaDump;
import io.sunder.harness.evidence.ReplicaDump.DumpedBatch;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The offsets of a partition that a broker lost in a power failure, although its log continued after them; see
 * {@code docs/findings/kafka-segment-gap.md}. Compaction also leaves gaps, so an offset of a compacted log counts only
 * if the replicas that never lost data all have it.
 */
final class SegmentGaps {
    /**
     * The offsets between two consecutive batches.
     *
     * @param toOffset exclusive
     * @param faultEvent index of the event that injected the fault
     */
    private record Gap(long fromOffset, long toOffset, long faultEvent) {}

    private final List<Gap> gaps = new ArrayList<>();
    private final List<ReplicaDump> intactLogs = new ArrayList<>();
    private final boolean compacted;

    /** Finds the gaps in the dumps of a partition, which are given by broker. */
    SegmentGaps(HistoryIndex history, String partition, Map<Integer, ReplicaDump> dumps) {
        this.compacted = history.contract(partition).cleanupPolicy() == CleanupPolicy.COMPACT;
        List<ReplicaReport> roles = history.cluster().replicas().roles(partition);
        dumps.forEach((broker, dump) -> {
            List<RecordedFault> losses = history.cluster().nodes().faultsOn(broker, Effect.DATA_LOSS);
            if (losses.isEmpty()) {
                intactLogs.add(dump);
            }
            losses.forEach(fault -> roles.stream()
                    .filter(role -> role.broker() == broker
                            && role.time() > history.times().latestNanos(fault.beginIndex()))
                    .findFirst()
                    .ifPresent(restart -> addGaps(dump.batches(), restart.logEnd(), fault.beginIndex())));
        });
    }

    private void addGaps(List<DumpedBatch> batches, long recoveredEndOffset, long faultEvent) {
        for (int i = 1; i < batches.size(); i++) {
            DumpedBatch before = batches.get(i - 1);
            DumpedBatch after = batches.get(i);
            if (after.number() == before.number() + 1
                    && before.last() + 1 < after.first()
                    && after.first() <= recoveredEndOffset) {
                gaps.add(new Gap(before.last() + 1, after.first(), faultEvent));
            }
        }
    }

    /** Returns whether an offset was in a gap at an event. */
    boolean contain(long offset, long event) {
        return gaps.stream()
                        .anyMatch(gap -> gap.fromOffset <= offset && offset < gap.toOffset && gap.faultEvent < event)
                && (!compacted || isInAllIntactLogs(offset));
    }

    private boolean isInAllIntactLogs(long offset) {
        return !intactLogs.isEmpty()
                && intactLogs.stream()
                        .allMatch(log -> log.batches().stream()
                                .anyMatch(batch -> batch.first() <= offset && offset <= batch.last()));
    }
}
