package io.sunder.extension.bugs;

import io.sunder.harness.diagnosis.evidence.TraceSearch;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody.Part;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the producers whose first batch a broker rejected as out of order, although that broker had only later batches
 * (KAFKA-15591). The final log does not show this if that broker was deposed, or if the first batch expired.
 */
final class SkippedFirstBatches {
    private static final String OUT_OF_ORDER = "OUT_OF_ORDER_SEQUENCE_NUMBER";

    private final Map<ReplicaId, ReceivedBatches> replicas = new HashMap<>();
    private final Set<BatchSequence> skipped = new HashSet<>();
    private boolean hasGap;

    /** The batches of one producer epoch in one partition, whose sequence numbers start at 0. */
    record BatchSequence(String partition, long producerId, int producerEpoch) {
        static BatchSequence of(Part part, TracedBatch batch) {
            return new BatchSequence(part.partition(), batch.producerId(), batch.producerEpoch());
        }
    }

    private record ReplicaId(int broker, String partition) {}

    /** The batches that one replica has received. */
    private static final class ReceivedBatches {
        /** The first batches in Produce requests without a response, unless later batches had preceded them. */
        private final List<BatchSequence> pendingFirst = new ArrayList<>();

        private final Map<BatchSequence, Long> firstOffsets = new HashMap<>();
        private final Set<BatchSequence> withLater = new HashSet<>();

        /** The sequences of which the replica had only later batches when the first one last arrived. */
        private final Set<BatchSequence> arrivedLate = new HashSet<>();

        void onFirstBatch(BatchSequence sequence) {
            if (hasOnlyLater(sequence)) {
                arrivedLate.add(sequence);
            } else {
                arrivedLate.remove(sequence);
                pendingFirst.add(sequence);
            }
        }

        /** A rejection is decided between the request and the response, which may wait for other partitions. */
        boolean explainsRejection(BatchSequence sequence) {
            return arrivedLate.contains(sequence) || hasOnlyLater(sequence);
        }

        private boolean hasOnlyLater(BatchSequence sequence) {
            return withLater.contains(sequence)
                    && !pendingFirst.contains(sequence)
                    && !firstOffsets.containsKey(sequence);
        }
    }

    private SkippedFirstBatches() {}

    /** Reads a trace up to its first gap. */
    static SkippedFirstBatches in(TraceFile trace) {
        return TraceSearch.run(trace, SkippedFirstBatches::new, SkippedFirstBatches::accept);
    }

    boolean contain(BatchSequence sequence) {
        return skipped.contains(sequence);
    }

    private void accept(TraceSearch.Cursor cursor) {
        TraceEntry entry = cursor.entry();
        hasGap |= entry instanceof TraceGap gap && gap.kind() != TraceGap.Kind.METADATA;
        if (hasGap || !(entry instanceof TraceMessage message)) {
            return;
        }
        if (message.body() instanceof FetchApi.Request fetch) {
            // A follower fetches at its log end offset, so it has truncated any later batch.
            fetch.partitions()
                    .forEach(position -> replica(message.fromNode(), position)
                            .firstOffsets
                            .values()
                            .removeIf(offset -> offset >= position.fetchOffset()));
        } else if (message.body() instanceof FetchApi.Response fetched) {
            fetched.partitions().forEach(part -> onFetched(replica(message.toNode(), part), part));
        } else if (message.body() instanceof ProduceApi.Request produce) {

            produce.partitions().forEach(part -> onProduce(replica(message.toNode(), part), part));
        } else if (message.body() instanceof ProduceApi.Response produced) {
            cursor.request(ProduceApi.Request.class)
                    .ifPresent(request -> produced.partitions().stream()
                            .filter(part -> !(message.isInjected(part.partition())
                                    && part.error().equals(OUT_OF_ORDER)))
                            .forEach(part -> onProduced(replica(message.fromNode(), part), request, part)));
        }
    }

    private ReceivedBatches replica(int broker, Part part) {
        return replicas.computeIfAbsent(new ReplicaId(broker, part.partition()), _ -> new ReceivedBatches());
    }

    private static void onFetched(ReceivedBatches replica, FetchApi.Result result) {
        for (TracedBatch batch : result.batches()) {
            if (batch.baseSequence() == 0) {
                replica.firstOffsets.put(BatchSequence.of(result, batch), batch.baseOffset());
            } else if (batch.baseSequence() > 0) {
                replica.withLater.add(BatchSequence.of(result, batch));
            }
        }
    }

    private static void onProduce(ReceivedBatches replica, ProduceApi.Records records) {
        for (TracedBatch batch : records.batches()) {
            if (batch.baseSequence() == 0) {
                replica.onFirstBatch(BatchSequence.of(records, batch));
            } else if (batch.baseSequence() > 0) {
                replica.withLater.add(BatchSequence.of(records, batch));
            }
        }
    }

    /** A response has a base offset if the batch was appended, even if it also has an error. */
    private void onProduced(ReceivedBatches replica, ProduceApi.Request request, ProduceApi.Result result) {
        // Another batch at that offset shows that the replica has never applied the Fetch response with the first.
        replica.firstOffsets.values().removeIf(offset -> offset == result.baseOffset());
        request.partitions().stream()
                .filter(records -> records.partition().equals(result.partition()))
                .flatMap(records -> records.batches().stream())
                .filter(batch -> batch.baseSequence() == 0)
                .map(batch -> BatchSequence.of(result, batch))
                .forEach(sequence -> {
                    replica.pendingFirst.remove(sequence);
                    if (result.baseOffset() >= 0) {
                        replica.firstOffsets.put(sequence, result.baseOffset());
                    } else if (result.error().equals(OUT_OF_ORDER) && replica.explainsRejection(sequence)) {
                        skipped.add(sequence);
                    }
                });
    }
}
