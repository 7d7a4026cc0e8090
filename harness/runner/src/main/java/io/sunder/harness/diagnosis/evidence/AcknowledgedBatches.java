package io.sunder.harness.diagnosis.evidence;

import io.sunder.harness.cluster.evidence.ReplicaDump.EpochStart;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The batches of a partition as the Produce messages in a trace show them. If a partition has no follower, the cleaner
 * can remove a batch that was never fetched, such as an aborted one behind the last stable offset.
 */
public final class AcknowledgedBatches {
    private final String partition;
    private final List<Acknowledgement> acknowledgements = new ArrayList<>();

    private record Acknowledgement(TracedBatch sent, long baseOffset, int broker, long eventsBefore) {
        /** Returns the latest epoch that the broker can have led when it responded. */
        Optional<Long> epoch(List<Phase> phases) {
            return phases.stream()
                    .filter(phase -> phase.state().leader() == broker && phase.earliestEvent() <= eventsBefore)
                    .map(phase -> (long) phase.state().epoch())
                    .max(Long::compare);
        }

        TracedBatch appendedIn(long epoch) {
            return new TracedBatch(
                    baseOffset,
                    baseOffset + sent.lastOffset() - sent.baseOffset(),
                    Math.toIntExact(epoch),
                    sent.checksum(),
                    sent.records(),
                    sent.producerId(),
                    sent.producerEpoch(),
                    sent.baseSequence(),
                    sent.kind());
        }
    }

    public AcknowledgedBatches(String partition) {
        this.partition = partition;
    }

    public void accept(TraceMessage message, Optional<ProduceApi.Request> request) {
        if (message.body() instanceof ProduceApi.Response response) {
            request.stream()
                    .flatMap(produce -> produce.partitions().stream())
                    .filter(sent ->
                            sent.partition().equals(partition) && sent.batches().size() == 1)
                    .forEach(sent -> response.partitions().stream()
                            .filter(result -> result.partition().equals(partition)
                                    && result.error().equals(MessageBody.NO_ERROR))
                            .forEach(result -> acknowledgements.add(new Acknowledgement(
                                    sent.batches().get(0),
                                    result.baseOffset(),
                                    message.fromNode(),
                                    message.eventsBefore()))));
        }
    }

    /**
     * Returns the batches that belong to a log: those whose offset the log has in the leader epoch of their
     * acknowledgement. The others may have been truncated.
     *
     * @param epochs the log's leader epochs, in ascending order
     */
    public Stream<TracedBatch> within(List<EpochStart> epochs, List<Phase> phases) {
        return acknowledgements.stream()
                .flatMap(acknowledged -> acknowledged.epoch(phases).map(acknowledged::appendedIn).stream())
                .filter(batch -> epochs.stream()
                        .filter(start -> start.offset() <= batch.lastOffset())
                        .reduce((earlier, later) -> later)
                        .filter(start -> start.epoch() == batch.leaderEpoch() && start.offset() <= batch.baseOffset())
                        .isPresent());
    }
}
