package io.sunder.histories.check.external;

import io.sunder.histories.check.anomaly.MissingRecords;
import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.index.ExternalLogs;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.check.index.ProducedBatch.Identity;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Consecutive acknowledged batches of one external client that differ from the final log in the same way. */
final class BatchRange {
    /** What has happened to the batches. */
    enum Difference {
        /** The log does not have them at their offsets. */
        MISSING,
        /** The log has them only at other offsets. Their client may have retried before it read the response. */
        MOVED,
        /** The commit of their transaction was acknowledged, but an abort marker follows them. */
        ABORTED,
        /** The log has them twice. */
        DUPLICATED
    }

    private final HistoryIndex history;
    private final ExternalLogs.Log log;
    private final Difference difference;
    private final Ruling ruling;
    private final long otherOffset;
    private final ProducedBatch first;
    private final Set<Long> heldFetches = new HashSet<>();
    private ProducedBatch last;
    private boolean fetched;

    /** Creates a range of one batch. The other offset is that of the abort marker or of the copy, and otherwise -1. */
    BatchRange(HistoryIndex history, ProducedBatch batch, Difference difference, Ruling ruling, long otherOffset) {
        this.history = history;
        this.log = history.externalLogs().log(batch.partition()).orElseThrow();
        this.difference = difference;
        this.ruling = ruling;
        this.otherOffset = otherOffset;
        this.first = batch;
        this.last = batch;
    }

    /** Appends this range to the earlier ones of its partition, or extends the last of them if it continues that. */
    void appendTo(List<BatchRange> ranges) {
        if (!ranges.isEmpty() && continues(ranges.get(ranges.size() - 1))) {
            ranges.get(ranges.size() - 1).last = last;
        } else {
            ranges.add(this);
        }
    }

    private boolean continues(BatchRange before) {
        return difference == before.difference
                && ruling.equals(before.ruling)
                && (otherOffset == before.otherOffset || !before.last.identity().isIdempotent())
                && first.client().equals(before.last.client())
                && first.acks() == before.last.acks()
                && first.broker() == before.last.broker()
                && first.baseOffset() == before.last.lastOffset() + 1;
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
        return batch.baseOffset() <= last.lastOffset()
                && batch.lastOffset() >= first.baseOffset()
                && log.at(batch.baseOffset())
                        .filter(stored -> Identity.of(stored).equals(Identity.of(batch)))
                        .isEmpty();
    }

    /** Returns the finding. {@code followed} is true if {@link #follow} has seen all messages of the run. */
    Anomaly anomaly(boolean followed) {
        OffsetRange offsets = new OffsetRange(first.baseOffset(), last.lastOffset());
        long count = offsets.last() - offsets.first() + 1;
        AnomalyKind kind = difference == Difference.DUPLICATED ? AnomalyKind.DUPLICATE : MissingRecords.kind(ruling);
        long written = first.acknowledgement().timeNanos();
        long detected = history.times().time(log.event());
        Extent extent = new Extent(
                first.partition(),
                count,
                List.of(offsets),
                written,
                last.acknowledgement().timeNanos(),
                detected,
                kind.isAcknowledgedLoss()
                        ? AnomalyLocations.causesOfLoss(
                                history, first.partition(), offsets, ruling, first.broker(), written, log.event())
                        : List.of());
        return Anomaly.of(
                        kind,
                        ruling,
                        first.partition(),
                        () -> explanation(offsets, followed),
                        Math.max(0, first.acknowledgement().eventsBefore() - 1),
                        log.event())
                .at(offsets.first(), offsets.last())
                .withContext(
                        first.firstAttempt().eventsBefore(),
                        last.acknowledgement().eventsBefore())
                .unprovenIf(difference == Difference.MOVED)
                .withExtent(extent);
    }

    private String explanation(OffsetRange offsets, boolean followed) {
        boolean one = offsets.first() == offsets.last();
        String them = one ? "it" : "them";
        String wrote =
                first.client() + " wrote " + (one ? "offset " : "offsets ") + offsets + " of " + first.partition();
        return wrote
                + switch (difference) {
                    case MISSING, MOVED ->
                        " with acks=" + first.acks().json() + "; broker " + first.broker() + " acknowledged " + them
                                + cause(them, followed) + "; the final log does not have " + them;
                    case ABORTED ->
                        " in a transaction whose commit was acknowledged, but the marker at offset " + otherOffset
                                + " aborts " + them;
                    case DUPLICATED ->
                        (first.identity().isIdempotent()
                                        ? " as an idempotent producer, but"
                                        : " without idempotence, and")
                                + " the log has the same batch also at offset " + otherOffset;
                };
    }

    /** Describes the crash or the election that ended the broker's leadership, if the history has one. */
    private String cause(String them, boolean followed) {
        long sentEvent = last.firstAttempt().eventsBefore();
        Optional<Election> election = history.cluster().partition(first.partition()).leaderChanges().stream()
                .filter(change -> change.from() == first.broker() && change.observedEvent() >= sentEvent)
                .findFirst();
        Optional<String> killed = history.cluster().nodes().faultsOn(first.broker(), Effect.CRASH).stream()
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
