package io.sunder.extension.bugs;

import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.TraceSearch;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.event.LoggedChange.AppliedState;
import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the offsets that a leader committed after it had forgotten a pending expansion of the ISR; see
 * {@code docs/findings/kafka-forgotten-expansion.md}. Only the server log shows when a leader applied a metadata
 * record, which can be long after its delivery.
 */
final class ForgottenExpansions {
    private static final int ACKS_ALL = -1;

    private final ReplicaTimeline replicas;
    private final Map<String, List<IsrReset>> resets = new HashMap<>();

    private UnaryOperator<String> historyName = UnaryOperator.identity();

    private ForgottenExpansions(ReplicaTimeline replicas) {
        this.replicas = replicas;
    }

    /** Reads a trace. A damaged trace proves nothing. */
    static ForgottenExpansions in(TraceFile trace, ReplicaTimeline replicas) {
        return TraceSearch.run(trace, () -> new ForgottenExpansions(replicas), ForgottenExpansions::accept);
    }

    /** Returns the offsets of a partition that leaders committed in this way. See {@link IsrReset#explanations}. */
    Stream<BugOccurrence> of(String partition, boolean fromProposal) {
        return resets.getOrDefault(partition, List.of()).stream()
                .flatMap(reset -> reset.explanations(partition, fromProposal));
    }

    private void accept(TraceSearch.Cursor cursor) {
        TraceEntry entry = cursor.entry();
        historyName = cursor::historyName;
        cursor.arrived().ifPresent(message -> onArrival(message, entry.timeNanos()));
        if (entry instanceof MetadataChange change && change.state() instanceof MetadataChange.Partition state) {
            resetsOf(state.partition()).forEach(reset -> reset.onState(state.partitionEpoch(), state.isr()));
        } else if (entry instanceof TraceMessage message && message.handling() != Handling.INJECTED) {
            onMessage(message, cursor.request(ProduceApi.Request.class));
        }
    }

    private void onMessage(TraceMessage message, Optional<ProduceApi.Request> write) {
        MessageBody body = message.body();
        if (body instanceof FetchApi.Response fetched) {
            forEach(fetched.partitions(), (reset, result) -> reset.onCommitted(message, result.highWatermark()));

        } else if (body instanceof ProduceApi.Response produced) {
            write.filter(produce -> produce.acks() == ACKS_ALL)
                    .ifPresent(produce -> onProduced(message, produce, produced));
        } else if (body instanceof AlterPartitionApi.Request alter) {
            forEach(alter.partitions(), (reset, proposal) -> reset.onProposal(message, proposal));
        } else if (body instanceof AlterPartitionApi.Response altered) {
            altered.partitions().stream()
                    .filter(state -> state.error().equals(MessageBody.NO_ERROR))
                    .forEach(state -> onAltered(state, message.eventsBefore()));
        }
    }

    private void onArrival(TraceMessage request, long nanos) {
        if (request.body() instanceof FetchApi.Request fetch && request.fromNode() >= 0) {
            forEach(fetch.partitions(), (reset, position) -> reset.onFetch(request, position, nanos));
        }
    }

    private void onProduced(TraceMessage response, ProduceApi.Request produce, ProduceApi.Response produced) {
        forEach(produced.partitions(), (reset, result) -> {
            long count = produce.partitions().stream()
                    .filter(records -> records.partition().equals(result.partition()))
                    .flatMap(records -> records.batches().stream())
                    .mapToLong(batch -> batch.lastOffset() - batch.baseOffset() + 1)
                    .sum();
            if (result.error().equals(MessageBody.NO_ERROR)) {
                reset.onCommitted(response, result.baseOffset() + count);
            }
        });
    }

    private void onAltered(AlterPartitionApi.Result state, long eventsBefore) {
        resetsOf(state.partition()).forEach(reset -> reset.onState(state.partitionEpoch(), state.isr()));
        String partition = historyName.apply(state.partition());
        replicas.changes(partition, AppliedState.class).stream()
                .filter(applied -> applied.broker() == state.leader())
                // Kafka ignores a record that is older than the leader's state. To apply one is another bug.
                .takeWhile(applied -> applied.partitionEpoch() <= state.partitionEpoch())
                .filter(applied -> applied.partitionEpoch() == state.partitionEpoch())
                .dropWhile(applied -> !applied.fromResponse())
                .filter(again -> !again.fromResponse())
                .forEach(again -> resets.computeIfAbsent(partition, _ -> new ArrayList<>())
                        .add(new IsrReset(state, eventsBefore, again)));
    }

    private <T extends MessageBody.Part> void forEach(List<T> parts, BiConsumer<IsrReset, T> action) {
        parts.forEach(part -> resetsOf(part.partition()).forEach(reset -> action.accept(reset, part)));
    }

    private List<IsrReset> resetsOf(String kafkaName) {
        return resets.getOrDefault(historyName.apply(kafkaName), List.of());
    }
}
