package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.NO_PROGRESS;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.TraceSearch;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.RecoveryReport.PartitionStatus;
import io.sunder.histories.history.event.RecoveryReport.ReplicaStatus;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes KAFKA-17375. */
final class ShrunkSegments implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "KAFKA-17375",
                "A follower stops fetching when a response exceeds a segment size that was lowered meanwhile.",
                "..4.4.0",
                NO_PROGRESS);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        String topic = PartitionName.topicOf(TopicIncarnations.kafkaName(violation.subject()));
        return run.history().faults().all().stream()
                .filter(resize -> violation.lastEvent() == EventIndex.NEVER
                        && resize.tookEffect()
                        && resize.effects().on(topic, Effect.SEGMENT_RESIZE))
                .flatMap(resize -> run.unrecovered(violation.subject()).flatMap(status -> {
                    List<ReplicaStatus> stalled = status.replicas().stream()
                            .filter(replica -> !replica.inSync())
                            .toList();
                    return stalled.stream()
                            .filter(any -> stalled.stream()
                                    .allMatch(follower -> isBehind(follower, status)
                                            && run.search(Deliveries.class, Deliveries::in)
                                                    .hasRefused(follower, status, resize)
                                            && !hadStalled(follower, resize, run.partition(status.name()))
                                            && !hasResumed(follower, resize, run.partition(status.name()))))
                            .map(follower ->
                                    BugOccurrence.at(violation, OptionalInt.of(follower.node()), resize.beginIndex()));
                }));
    }

    /** Returns whether a follower is online, and lacks records of its leader. */
    private static boolean isBehind(ReplicaStatus follower, PartitionStatus status) {
        return status.replicas().stream()
                .filter(replica -> replica.node() == status.leader().orElse(-1))
                .anyMatch(leader -> follower.logEndOffset().orElse(Long.MAX_VALUE)
                        < leader.logEndOffset().orElse(0));
    }

    /** Returns whether a follower had left the ISR before the resize, although no other fault had begun. */
    private static boolean hadStalled(ReplicaStatus follower, RecordedFault resize, ViolatedPartition partition) {
        return partition.timeline().phases().stream()
                        .filter(phase -> phase.observedEvent() < resize.beginIndex())
                        .reduce((earlier, later) -> later)
                        .filter(phase -> !phase.state().isr().contains(follower.node()))
                        .isPresent()
                && partition.history().faults().all().stream()
                        .noneMatch(other -> other.beginIndex() < resize.beginIndex());
    }

    /**
     * Returns whether a follower has restarted since the size was restored, or lacks only records that were sent since.
     */
    private static boolean hasResumed(ReplicaStatus follower, RecordedFault resize, ViolatedPartition partition) {
        Records records = partition.records();
        long restoredEvent = resize.endEventOrNever();
        long logEnd = follower.logEndOffset().orElse(0);
        int missing = records.firstBetween(logEnd, Long.MAX_VALUE, records::sent);
        return partition.history().cluster().incarnations().of(follower.node()).stream()
                        .anyMatch(start -> start.startedEvent() > restoredEvent)
                || (missing != Records.NONE && records.invoked(missing) > restoredEvent)
                || records.firstBetween(0, logEnd, row -> records.invoked(row) > restoredEvent) != Records.NONE;
    }

    /** The last Fetch response with records that each follower has received for each partition. */
    private static final class Deliveries {
        private record Replica(int node, String partition) {}

        /** {@code previousEvent} is the number of events before the previous response with records. */
        private record Delivery(long lastOffset, long eventsBefore, long previousEvent) {}

        private final Map<Replica, Delivery> latest = new HashMap<>();

        static Deliveries in(TraceFile trace) {
            return TraceSearch.run(trace, Deliveries::new, Deliveries::accept);
        }

        /**
         * Returns whether a follower has received records after a resize began, and has neither appended them nor
         * fetched them again since its end.
         */
        boolean hasRefused(ReplicaStatus follower, PartitionStatus status, RecordedFault resize) {
            Delivery last = latest.get(new Replica(follower.node(), status.name()));
            return last != null
                    && last.eventsBefore >= resize.beginIndex()
                    && last.previousEvent <= resize.endEventOrNever()
                    && last.lastOffset >= follower.logEndOffset().orElse(Long.MAX_VALUE);
        }

        private void accept(TraceSearch.Cursor cursor) {
            cursor.arrived().ifPresent(message -> onArrival(message, cursor));
        }

        private void onArrival(TraceMessage message, TraceSearch.Cursor cursor) {
            if (message.body() instanceof FetchApi.Response fetched) {
                for (FetchApi.Result result : fetched.partitions()) {
                    result.batches().stream()
                            .mapToLong(TracedBatch::lastOffset)
                            .max()
                            .ifPresent(offset -> latest.merge(
                                    new Replica(message.toNode(), cursor.historyName(result.partition())),
                                    new Delivery(offset, cursor.entry().eventsBefore(), EventIndex.NONE),
                                    (previous, next) ->
                                            new Delivery(offset, next.eventsBefore, previous.eventsBefore)));
                }
            }
        }
    }
}
