package io.sunder.histories.check.external;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.index.ExternalLogs;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.check.index.ProducedBatch.Identity;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Consecutive batches of one client with the same anomaly, and the explanation of their finding. */
final class BatchRange {
    private final HistoryIndex history;
    private final ExternalLogs.Log log;
    private final BatchAnomaly anomaly;
    private final ProducedBatch first;
    private final Set<Long> heldFetches = new HashSet<>();
    private BatchAnomaly last;
    private boolean fetched;

    private BatchRange(HistoryIndex history, BatchAnomaly anomaly) {
        this.history = history;
        this.anomaly = anomaly;
        this.first = anomaly.batch();
        this.last = anomaly;
        this.log = history.externalLogs().log(first.partition()).orElseThrow();
    }

    /** Joins the anomalies that follow each other. */
    static List<BatchRange> of(HistoryIndex history, List<BatchAnomaly> anomalies) {
        List<BatchRange> ranges = new ArrayList<>();
        for (BatchAnomaly next : anomalies) {
            if (ranges.isEmpty() || !ranges.get(ranges.size() - 1).last.isContinuedBy(next)) {
                ranges.add(new BatchRange(history, next));
            }
            ranges.get(ranges.size() - 1).last = next;
        }
        return ranges;
    }

    /** Follows the trace, to find out whether the acknowledging broker passed any of the batches on to a follower. */
    void follow(TraceEntry entry) {
        if (entry instanceof MessageDelivery delivery) {
            fetched |= heldFetches.remove(delivery.message()) && delivery.delivered();
        } else if (entry instanceof TraceMessage message
                && message.body() instanceof FetchApi.Response response
                && message.sequence() > first.firstAttempt().sequence()
                && message.fromNode() == first.broker()
                && message.toNode() >= 0
                && response.partitions().stream()
                        .filter(part -> part.partition().equals(first.partition()))
                        .anyMatch(part -> part.batches().stream().anyMatch(this::mayBeMissingBatch))) {
            fetched |= message.handling() == TraceMessage.Handling.FORWARDED;
            heldFetches.add(message.sequence());
        }
    }

    private boolean mayBeMissingBatch(TracedBatch batch) {
        return batch.baseOffset() <= last.batch().lastOffset()
                && batch.lastOffset() >= first.baseOffset()
                && log.at(batch.baseOffset())
                        .filter(stored -> Identity.of(stored).equals(Identity.of(batch)))
                        .isEmpty();
    }

    /** Returns the finding. {@code followed} is true if {@link #follow} has seen all messages of the run. */
    Anomaly anomaly(boolean followed) {
        OffsetRange offsets = new OffsetRange(first.baseOffset(), last.batch().lastOffset());
        long count = offsets.last() - offsets.first() + 1;

        long written = first.acknowledgement().timeNanos();
        long detected = history.times().time(log.event());
        Extent extent = new Extent(
                first.partition(),
                count,
                List.of(offsets),
                written,
                last.batch().acknowledgement().timeNanos(),
                detected,
                anomaly.kind().isAcknowledgedLoss()
                        ? AnomalyLocations.causesOfLoss(history, first.partition(), offsets, written, detected)
                        : List.of());
        return Anomaly.of(
                        anomaly.kind(),
                        anomaly.ruling(),
                        first.partition(),
                        () -> explanation(offsets, followed),
                        Math.max(0, first.acknowledgement().eventsBefore() - 1),
                        log.event())
                .at(offsets.first(), offsets.last())
                .withContext(
                        first.firstAttempt().eventsBefore(),
                        last.batch().acknowledgement().eventsBefore())
                .withExtent(extent);
    }

    private String explanation(OffsetRange offsets, boolean followed) {
        boolean one = offsets.first() == offsets.last();
        String them = one ? "it" : "them";
        String wrote =
                first.client() + " wrote " + (one ? "offset " : "offsets ") + offsets + " of " + first.partition();
        return wrote
                + switch (anomaly.type()) {
                    case MISSING ->
                        " with acks=" + first.acks().json() + "; broker " + first.broker() + " acknowledged " + them
                                + cause(them, followed) + "; the final log does not have " + them;
                    case ABORTED ->
                        " in a transaction whose commit was acknowledged, but the marker at offset "
                                + anomaly.otherOffset() + " aborts " + them;
                    case DUPLICATED ->
                        (first.identity().isIdempotent()
                                        ? " as an idempotent producer, but"
                                        : " without idempotence, and")
                                + " the log has the same batch also at offset " + anomaly.otherOffset();
                };
    }

    /** Describes the crash or the election that ended the broker's leadership, if the history has one. */
    private String cause(String them, boolean followed) {
        long sentEvent = last.batch().firstAttempt().eventsBefore();
        Optional<Election> election = history.cluster().partition(first.partition()).leaderChanges().stream()
                .filter(change -> change.from() == first.broker() && change.observedEvent() >= sentEvent)
                .findFirst();
        Optional<String> killed = history.faults().all().stream()
                .filter(fault -> fault.effects().on(first.broker(), Effect.CRASH))
                .filter(fault -> fault.endEventOrNever() > sentEvent)
                .filter(fault -> election.filter(change -> change.observedEvent() < fault.beginIndex())
                        .isEmpty())
                .findFirst()
                .map(fault -> " and was killed at " + Extent.seconds(fault.beginTime()));
        String unfetched =
                (killed.isPresent() ? " before a follower had fetched " : ", but no follower fetched ") + them;
        return killed.orElse("")
                + (followed && !fetched ? unfetched : "")
                + election.map(change -> "; " + change.describe()).orElse("");
    }
}
