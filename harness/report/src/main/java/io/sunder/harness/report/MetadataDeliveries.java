package io.sunder.harness.report;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the Fetch response from which a node learns of a change of the metadata: the first after which it has both the
 * record and a high watermark above it.
 */
final class MetadataDeliveries {
    /** The offsets of the metadata log from {@code fromOffset}, inclusive, to {@code toOffset}, exclusive. */
    record Committed(long fromOffset, long toOffset) {}

    private final NavigableMap<Long, MetadataChange> changes = new TreeMap<>();
    private final Map<String, Long> committedOffsets = new HashMap<>();

    void add(MetadataChange change) {
        if (!change.initial()) {
            changes.put(change.metadataOffset(), change);
        }
    }

    /** Returns the changes at those offsets. The trace lists a change after the first response that commits it. */
    Collection<MetadataChange> changes(Committed offsets) {
        return changes.subMap(offsets.fromOffset, offsets.toOffset).values();
    }

    /** Returns the offsets that are new to the receiver of a message, and remembers them once it has arrived. */
    Optional<Committed> commit(PairedMessage paired) {
        Optional<FetchApi.Position> position = paired.requestBody(FetchApi.Request.class)
                .flatMap(request -> request.partitions().stream().findFirst())
                .filter(first -> first.partition().equals(MetadataChange.LOG));
        if (position.isEmpty()
                || !(paired.message().body() instanceof FetchApi.Response response)
                || response.partitions().isEmpty()) {
            return Optional.empty();
        }
        FetchApi.Result result = response.partitions().get(0);
        long fetchOffset = position.get().fetchOffset();
        long endOffset = result.batches().stream()
                .mapToLong(batch -> batch.lastOffset() + 1)
                .max()
                .orElse(fetchOffset);
        String node = paired.message().to();
        // A node that lost its log fetches from below the offset that it knew to be committed.
        long from = Math.min(committedOffsets.getOrDefault(node, fetchOffset), fetchOffset);
        long to = Math.min(endOffset, result.highWatermark());
        boolean advances =
                to > from && result.divergingEndOffset() < 0 && result.error().equals(MessageBody.NO_ERROR);
        committedOffsets.put(node, advances && paired.hasArrived() ? to : from);
        return advances ? Optional.of(new Committed(from, to)) : Optional.empty();
    }
}
