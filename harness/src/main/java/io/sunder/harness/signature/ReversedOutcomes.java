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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Finds the transactions for which two coordinators sent opposite markers, because the first had loaded records above the
 * high watermark that it later truncated. See {@code docs/findings/kafka-uncommitted-outcome.md}.
 */
final class ReversedOutcomes {
    private final List<UncommittedLoad> loads;
    private final SharedEpochs sharedEpochs;

    /** The first marker of each producer's latest transaction, if it was sent after an uncommitted load. */
    private final Map<Long, Marker> doubtful = new HashMap<>();

    private final Set<SentOutcome> sent = new HashSet<>();
    private final List<DoubtfulOutcome> outcomes = new ArrayList<>();

    /**
     * The outcome that a coordinator sent for a transaction after an uncommitted load.
     *
     * @param producerEpoch the epoch of its batches
     * @param eventsBefore the number of history events before its first marker, or before the truncation if that is earlier
     * @param opposed whether the trace has the opposite marker. It lacks those that a broker sends to itself, which only
     *     the partition's log shows
     */
    record DoubtfulOutcome(long producerId, int producerEpoch, boolean commits, long eventsBefore, boolean opposed) {}

    /**
     * The time from the election of a coordinator to the truncation of uncommitted records that it had loaded.
     *
     * @param idleUntilNanos from the truncation up to this time, the broker coordinated no transactions
     */
    private record UncommittedLoad(
            int broker, long electedNanos, long truncatedNanos, long truncatedEvent, long idleUntilNanos) {
        /** A marker can wait behind an unanswered request until its sender has resigned. */
        boolean hasQueued(TraceMessage message) {
            return message.fromNode() == broker
                    && truncatedNanos < message.timeNanos()
                    && message.timeNanos() < idleUntilNanos;
        }

        boolean precedes(TraceMessage message) {
            return message.fromNode() == broker
                    && electedNanos <= message.timeNanos()
                    && message.timeNanos() <= truncatedNanos;
        }
    }

    private record SentOutcome(long producerId, int markerEpoch, boolean commits) {}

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
        List<List<ReplicaReport>> partitions = cluster.partitionsOf(Topic.TRANSACTION_STATE_TOPIC_NAME).stream()
                .map(name -> cluster.partition(name).replicaReports())
                .toList();
        List<UncommittedLoad> loads = partitions.stream()
                .flatMap(reports -> loads(reports, partitions))
                .toList();
        if (loads.isEmpty()) {
            return List.of();
        }
        return TraceSearch.run(trace, () -> new ReversedOutcomes(loads, sharedEpochs.get()), ReversedOutcomes::accept)
                .outcomes;
    }

    /** A truncation below the high watermark has another cause. */
    private static Stream<UncommittedLoad> loads(List<ReplicaReport> reports, List<List<ReplicaReport>> partitions) {
        return reports.stream()
                .filter(ReplicaReport::leads)
                .flatMap(elected -> nextTruncation(reports, elected)
                        .filter(truncation -> elected.highWatermark() <= truncation.truncatedTo()
                                && truncation.truncatedTo() < elected.logEnd())
                        .map(truncation -> new UncommittedLoad(
                                elected.broker(),
                                elected.time(),
                                truncation.time(),
                                truncation.event(),
                                idleUntil(partitions, truncation)))
                        .stream());
    }

    /** Returns the start of the broker's first leadership of any partition that had not ended at a truncation. */
    private static long idleUntil(List<List<ReplicaReport>> partitions, ReplicaReport truncation) {
        long until = Long.MAX_VALUE;
        for (List<ReplicaReport> reports : partitions) {
            List<ReplicaReport> roles = reports.stream()
                    .filter(report -> report.broker() == truncation.broker()
                            && !report.role().isEmpty())
                    .toList();
            for (int i = 0; i < roles.size(); i++) {
                boolean ended = i + 1 < roles.size() && roles.get(i + 1).time() <= truncation.time();
                if (roles.get(i).leads() && !ended) {
                    until = Math.min(until, roles.get(i).time());
                }
            }
        }
        return until;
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
        loads.stream().filter(load -> load.hasQueued(marker.message)).forEach(load -> onQueuedMarker(marker, load));
        sent.add(new SentOutcome(producerId, marker.step.producerEpoch(), marker.step.action() == Action.COMMIT));
    }

    /** The opposite marker may have been sent already. Only an epoch of its own then identifies the transaction. */
    private void onQueuedMarker(Marker marker, UncommittedLoad load) {
        long producerId = marker.step.producerId();
        int epoch = marker.step.producerEpoch() - 1;
        if (!sharedEpochs.contain(producerId, epoch) && !sharedEpochs.contain(producerId, epoch + 1)) {
            boolean commits = marker.step.action() == Action.COMMIT;
            boolean opposed = sent.contains(new SentOutcome(producerId, epoch + 1, !commits));
            long eventsBefore = Math.min(marker.message.eventsBefore(), load.truncatedEvent);
            outcomes.add(new DoubtfulOutcome(producerId, epoch, commits, eventsBefore, opposed));
            doubtful.putIfAbsent(producerId, marker);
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
