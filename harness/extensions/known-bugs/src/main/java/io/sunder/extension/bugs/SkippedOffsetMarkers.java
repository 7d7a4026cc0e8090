package io.sunder.extension.bugs;

import io.sunder.harness.diagnosis.evidence.TraceSearch;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TransactionApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Finds the transactions whose marker never reached the offsets topic, so that the marker of a later transaction gave
 * their offsets the opposite outcome (KAFKA-20734). Only transaction version 2 shows this, by the epoch of that marker.
 * An explanation is the number of events before the end of such a transaction.
 */
final class SkippedOffsetMarkers {
    private final Set<String> leaderless = new HashSet<>();
    private final Map<ProducerEpoch, Map<String, Long>> sentOffsets = new HashMap<>();
    private final List<Ending> commits = new ArrayList<>();
    private final List<Ending> aborts = new ArrayList<>();
    private final List<Ending> withoutMarker = new ArrayList<>();
    private final Set<Ending> skipped = new HashSet<>();

    /** The partitions that had no leader while a transaction waited for its marker. */
    private final Map<Ending, Set<String>> outages = new HashMap<>();

    /** The number of events before the first TxnOffsetCommit request that no marker has followed, by producer id. */
    private final Map<Long, Long> openSince = new HashMap<>();

    private record ProducerEpoch(long producerId, int epoch) {}

    private record Ending(ProducerEpoch producer, boolean aborted, Map<String, Long> offsets, long eventsBefore) {}

    private SkippedOffsetMarkers() {}

    /** Reads a trace. A damaged trace proves nothing. */
    static SkippedOffsetMarkers in(TraceFile trace) {
        return TraceSearch.run(trace, SkippedOffsetMarkers::new, SkippedOffsetMarkers::accept);
    }

    /** Returns the number of events before a producer sent the offsets that still have no marker at the end. */
    Optional<Long> openSince(long producerId) {
        return Optional.ofNullable(openSince.get(producerId));
    }

    /** Explains a lost commit, if the last transaction that committed the partition's offset had no marker. */
    Optional<Long> ofLostCommit(Violation violation) {
        return commits.stream()
                .filter(commit -> commit.offsets.containsKey(violation.subject())
                        && commit.eventsBefore <= violation.firstEvent())
                .reduce((earlier, later) -> later)
                .filter(skipped::contains)
                .map(Ending::eventsBefore);
    }

    /**
     * Explains a record that was processed twice. Every commit beyond the record must have been dropped,
     * except for the last, which is that of the second transaction.
     */
    Optional<Long> ofTwiceProcessed(Violation violation) {
        List<Ending> beyond = commits.stream()
                .filter(commit -> commit.offsets.getOrDefault(violation.subject(), -1L) > violation.offset()
                        && commit.eventsBefore <= violation.lastEvent())
                .toList();
        return beyond.size() > 1 && skipped.containsAll(beyond.subList(0, beyond.size() - 1))
                ? Optional.of(beyond.get(0).eventsBefore)
                : Optional.empty();
    }

    /** Explains skipped records, if a later marker committed {@code offset} for an aborted transaction. */
    Optional<Long> ofLostProcessing(Violation violation, long offset) {
        return aborts.stream()
                .filter(abort ->
                        abort.offsets.getOrDefault(violation.subject(), -1L) == offset && skipped.contains(abort))
                .map(Ending::eventsBefore)
                .findFirst();
    }

    private void accept(TraceSearch.Cursor cursor) {
        TraceEntry entry = cursor.entry();
        if (entry instanceof MetadataChange change && change.state() instanceof MetadataChange.Partition state) {
            if (state.leader() < 0) {
                leaderless.add(state.partition());
                withoutMarker.forEach(ending -> outagesOf(ending).add(state.partition()));
            } else {
                leaderless.remove(state.partition());
            }
        } else if (entry instanceof TraceMessage message) {
            onMessage(message, cursor);
        }
    }

    private void onMessage(TraceMessage message, TraceSearch.Cursor cursor) {
        MessageBody body = message.body();
        if (body instanceof GroupApi.Request request && request.api().equals(ApiKeys.TXN_OFFSET_COMMIT.name)) {
            openSince.putIfAbsent(request.producerId(), message.eventsBefore());
            Map<String, Long> offsets = sentOffsets.computeIfAbsent(
                    new ProducerEpoch(request.producerId(), request.producerEpoch()), _ -> new HashMap<>());
            request.partitions().forEach(sent -> offsets.put(cursor.historyName(sent.partition()), sent.offset()));
        } else if (body instanceof TransactionApi.Request request
                && request.api().equals(ApiKeys.END_TXN.name)) {
            request.transactions().forEach(step -> onEnd(step, message.eventsBefore()));
        } else if (body instanceof TransactionApi.Response response) {
            cursor.request(TransactionApi.Request.class)
                    .filter(request -> request.api().equals(ApiKeys.WRITE_TXN_MARKERS.name))
                    .ifPresent(request -> response.partitions().forEach(result -> onMarker(request, result)));
        }
    }

    private void onEnd(TransactionApi.Step step, long eventsBefore) {
        ProducerEpoch producer = new ProducerEpoch(step.producerId(), step.producerEpoch());
        Map<String, Long> offsets = sentOffsets.remove(producer);
        if (offsets != null) {
            Ending ending = new Ending(producer, step.action() == TransactionApi.Action.ABORT, offsets, eventsBefore);
            (ending.aborted ? aborts : commits).add(ending);
            withoutMarker.add(ending);
            outagesOf(ending).addAll(leaderless);
        }
    }

    private void onMarker(TransactionApi.Request request, TransactionApi.Result result) {
        if (!result.error().equals(MessageBody.NO_ERROR)
                || !PartitionName.topicOf(result.partition()).equals(ClusterTimeline.OFFSETS_TOPIC)) {
            return;
        }
        openSince.remove(result.producerId());
        int epoch = request.transactions().stream()
                .filter(step -> step.producerId() == result.producerId())
                .mapToInt(TransactionApi.Step::producerEpoch)
                .min()
                .orElse(-1);
        boolean aborted = request.transactions().stream()
                .anyMatch(step -> step.producerId() == result.producerId()
                        && step.producerEpoch() == epoch
                        && step.action() == TransactionApi.Action.ABORT);
        // The coordinator ends a transaction that has timed out before the producer does.
        sentOffsets.keySet().removeIf(open -> open.producerId == result.producerId() && open.epoch < epoch);
        List<Ending> ended = withoutMarker.stream()
                .filter(ending -> ending.producer.producerId == result.producerId() && ending.producer.epoch <= epoch)
                .toList();
        withoutMarker.removeAll(ended);
        for (Ending ending : ended) {
            // A marker has the epoch after that of its transaction.
            if (aborted != ending.aborted
                    && epoch > ending.producer.epoch + 1
                    && outagesOf(ending).contains(result.partition())) {
                skipped.add(ending);
            }
        }
    }

    private Set<String> outagesOf(Ending ending) {
        return outages.computeIfAbsent(ending, _ -> new HashSet<>());
    }
}
