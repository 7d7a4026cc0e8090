package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The one invariant on progress: when the ISR shrinks, the leader commits what only the removed members had held back
 * (KAFKA-13091). No message proves that a leader will never do so. It is therefore a violation of its own only for a
 * {@link LoneLeader}. Otherwise it is checked against the scenario's limit on unavailability, and reported only as the
 * cause of that violation.
 */
final class StalledHighWatermark {
    /** An AlterPartition response that reached the leader while a write was waiting. */
    private record Change(TraceMessage response, int partitionEpoch, TraceMessage write, long highWatermark) {}

    private final TracedPartition partition;
    private Optional<TraceMessage> waitingWrite = Optional.empty();
    private Optional<Change> change = Optional.empty();

    StalledHighWatermark(TracedPartition partition) {
        this.partition = partition;
    }

    /** Records a Produce request with acks=all that reached its broker. */
    void onWrite(TraceMessage request) {
        waitingWrite = Optional.of(request);
    }

    /** Records any Produce response. */
    void onWriteCompleted(TraceMessage response) {
        waitingWrite = waitingWrite.filter(write -> write.sequence() != response.request());
        change = change.filter(pending -> pending.write.sequence() != response.request());
    }

    /** Records an AlterPartition response with the current state that reached the leader. */
    void onIsrChanged(LeaderTenure leadership, TraceMessage response) {
        change = waitingWrite
                .filter(write -> write.toNode() == leadership.leader().id())
                .map(write -> new Change(
                        response,
                        partition.partitionEpoch(),
                        write,
                        leadership.committed().offset()));
    }

    /** Returns whether a request came later after the change than the scenario's limit on unavailability. */
    boolean exceedsMaxUnavailable(TraceMessage request) {
        OptionalLong limitNanos = partition.run().maxUnavailableNanos();
        return limitNanos.isPresent()
                && change.filter(last -> request.timeNanos() - last.response.timeNanos() > limitNanos.getAsLong())
                        .isPresent();
    }

    /** Checks a high watermark that the leader reports after it has had enough time to raise it. */
    Optional<Anomaly> ofHighWatermark(
            LeaderTenure leadership, TraceMessage request, TraceMessage response, long offset) {
        return change.filter(last -> last.partitionEpoch == partition.partitionEpoch()
                        && last.response.toNode() == leadership.leader().id()
                        && offset <= last.highWatermark
                        && isCommittable(leadership, offset, response.eventsBefore()))
                .map(last -> FaultySteps.at(
                        last.response,
                        AnomalyKind.STALLED_HIGH_WATERMARK,
                        partition,
                        "broker " + response.from() + " did not raise the high watermark of " + partition.name()
                                + " when the ISR became " + leadership.isr() + ": a write was waiting, and "
                                + Extent.seconds(request.timeNanos() - last.response.timeNanos())
                                + " later it was still " + offset,
                        last.write.sequence(),
                        response.sequence()));
    }

    private boolean isCommittable(LeaderTenure leadership, long offset, long event) {
        return partition.run().alwaysCommitsWith(leadership.isr().size(), partition.name(), event)
                && leadership.isr().stream()
                        .allMatch(member -> member == leadership.leader().id()
                                || leadership.accepted(member).offset() > offset);
    }
}
