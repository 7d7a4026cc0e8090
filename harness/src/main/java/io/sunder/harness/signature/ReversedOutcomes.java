package io.sunder.harness.signature;

import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.trace.TransactionApi.Action;
import io.sunder.histories.trace.TransactionApi.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Finds the transactions for which two coordinators sent opposite markers, because the first had loaded records above the
 * high watermark that it later truncated. See {@code docs/kafka-uncommitted-outcome.md}.
 */
final class ReversedOutcomes {
    private final List<UncommittedLoad> loads;
    private final SharedEpochs sharedEpochs;

    /** The first marker of each producer's latest transaction, if it was sent after an uncommitted load. */
    private final Map<Long, Marker> doubtful = new HashMap<>();

    private final List<DoubtfulOutcome> outcomes = new ArrayList<>();

    /**
     * The outcome that a coordinator sent for a transaction after an uncommitted load.
     *
     * @param producerEpoch the epoch of its batches
     * @param eventsBefore the number of history events before its first marker
     * @param opposed whether the trace has the opposite marker. It lacks those that a broker sends to itself, which only
     *     the partition's log shows
     */
    record DoubtfulOutcome(long producerId, int producerEpoch, boolean commits, long eventsBefore, boolean opposed) {}

    /** The time from the election of a coordinator to the truncation of uncommitted records that it had loaded. */
    private record UncommittedLoad(int broker, long electedNanos, long truncatedNanos) {
        boolean precedes(TraceMessage message) {
            return message.fromNode() == broker
                    && electedNanos <= message.timeNanos()
                    && message.timeNanos() <= truncatedNanos;
        }
    }

    private record Marker(Step step, TraceMessage message) {
        DoubtfulOutcome outcome(int epoch, boolean opposed) {
            return new DoubtfulOutcome(
                    step.producerId(), epoch, step.action() == Action.COMMIT, message.eventsBefore(), opposed);
        }
    }

    private ReversedOutcomes(List<UncommittedLoad> loads, SharedEpochs sharedEpochs) {
        this.loads = loads;
        this.sharedEpochs = sharedEpochs;
    }

    /** Searches a trace, unless no coordinator has truncated what it had loaded. */
    static List<DoubtfulOutcome> in(TraceFile trace, ClusterTimeline cluster, Supplier<SharedEpochs> sharedEpochs) {
        List<UncommittedLoad> loads = cluster.partitionsOf(Topic.TRANSACTION_STATE_TOPIC_NAME).stream()
                .flatMap(name -> loads(cluster.partition(name).replicaReports()))
                .toList();
        if (loads.isEmpty()) {
            return List.of();
        }
        return TraceSearch.run(trace, () -> new ReversedOutcomes(loads, sharedEpochs.get()), ReversedOutcomes::accept)
                .outcomes;
    }

    /** A truncation below the high watermark has another cause. */
    private static Stream<UncommittedLoad> loads(List<ReplicaReport> reports) {
        return reports.stream()
                .filter(ReplicaReport::leads)
                .flatMap(elected -> nextTruncation(reports, elected)
                        .filter(truncation -> elected.highWatermark() <= truncation.truncatedTo()
                                && truncation.truncatedTo() < elected.logEnd())
                        .map(truncation -> new UncommittedLoad(elected.broker(), elected.time(), truncation.time()))
                        .stream());
    }

    private static Optional<ReplicaReport> nextTruncation(List<ReplicaReport> reports, ReplicaReport elected) {
        return reports.stream()
                .filter(report -> report.broker() == elected.broker()
                        && report.time() > elected.time()
                        && report.truncatedTo() >= 0)
                .findFirst();
    }

    private void accept(TraceEntry entry) {
        if (entry instanceof TraceMessage message && message.body() instanceof TransactionApi.Request request) {
            for (Step step : request.transactions()) {
                if (request.api().equals(ApiKeys.WRITE_TXN_MARKERS.name)) {
                    onMarker(new Marker(step, message));
                } else if (step.action() == Action.ADD
                        && sharedEpochs.contain(step.producerId(), step.producerEpoch())) {
                    // Only this request separates two transactions of one epoch.
                    doubtful.remove(step.producerId());
                }
            }
        }
    }

    private void onMarker(Marker marker) {
        long producerId = marker.step.producerId();
        Marker first = doubtful.get(producerId);
        if (first != null
                && first.step.action() != marker.step.action()
                && first.message.fromNode() != marker.message.fromNode()) {
            commonEpoch(first.step, marker.step).ifPresent(epoch -> outcomes.add(first.outcome(epoch, true)));
        }
        if ((first == null || first.step.producerEpoch() < marker.step.producerEpoch())
                && loads.stream().anyMatch(load -> load.precedes(marker.message))) {
            doubtful.put(producerId, marker);
            int epoch = marker.step.producerEpoch() - 1;
            // In a shared epoch, an opposite marker in a log may belong to the next transaction.
            if (!sharedEpochs.contain(producerId, epoch) && !sharedEpochs.contain(producerId, epoch + 1)) {
                outcomes.add(marker.outcome(epoch, false));
            }
        }
    }

    /**
     * Returns the epoch of the transaction that two markers end, if it is the same. In transaction version 2 both have the
     * next epoch. In version 1 only an abort by the coordinator has.
     */
    private Optional<Integer> commonEpoch(Step one, Step other) {
        int committed = (one.action() == Action.COMMIT ? one : other).producerEpoch();
        int aborted = (one.action() == Action.COMMIT ? other : one).producerEpoch();
        int epoch = sharedEpochs.contain(one.producerId(), committed) ? committed : committed - 1;
        return aborted == committed || aborted == epoch + 1 ? Optional.of(epoch) : Optional.empty();
    }
}
