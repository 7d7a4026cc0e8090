package io.sunder.harness.link.trace;

import io.sunder.harness.broker.metadata.MetadataDecoder;
import io.sunder.harness.broker.metadata.PartitionImage;
import io.sunder.harness.link.trace.TraceRecorder.MetadataLog.Visibility;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Reconstructs the committed metadata log from the Fetch responses of the controllers (KIP-595).
 *
 * <p>A response can carry batches that an election later replaces, and its high watermark can cover batches that an
 * earlier response carried. An offset and an epoch identify a batch and the whole log before it. So each batch is kept
 * with the epoch of its predecessor, and the leader's log is found by walking back from where the response ends.
 */
final class CommittedMetadata {
    /** Stands for any epoch. The built-in broker has one controller, and sends no last fetched epoch. */
    private static final int ANY_EPOCH = -1;

    /**
     * A change, and the offset of its record.
     *
     * @param earliestSequence the entry of the trace after which a broker can have acted on it
     */
    record Change(long offset, MetadataChange.State state, long earliestSequence) {}

    /** A Fetch request for the log, and the sequence numbers of its two messages; -1 if one is not in the trace. */
    record Exchange(FetchApi.Position position, long requestSequence, long responseSequence) {}

    /** A batch, and the sequence number of the first response that had it. */
    private record Fetched(RecordBatch batch, int previousEpoch, long sequence) {}

    private final MetadataDecoder decoder;
    private final Visibility visibility;
    private final TopicNames names;
    private final PartitionImage image = PartitionImage.withBrokers(new Changes());
    private final List<Fetched> uncommitted = new ArrayList<>();
    /** The checksum of each committed batch, by base offset. */
    private final Map<Long, Long> checksums = new HashMap<>();
    /** The last change of each partition, broker and setting, in log order. */
    private final Map<List<?>, Change> latest = new LinkedHashMap<>();

    private final List<Change> changes = new ArrayList<>();
    private long committedOffset;
    private long recordOffset;
    private long recordSequence;

    /** The last request whose response has shown that no further record was committed. */
    private long upToDateSequence = -1;

    CommittedMetadata(TraceRecorder.MetadataLog log, TopicNames names) {
        this.decoder = log.decoder();
        this.visibility = log.visibility();
        this.names = names;
    }

    /** Forgets the sequence numbers of an earlier trace. */
    void startTrace() {
        uncommitted.replaceAll(kept -> new Fetched(kept.batch, kept.previousEpoch, -1));
        upToDateSequence = -1;
    }

    /** Returns a lower bound of the {@link Change#earliestSequence} of all later changes. */
    long earliestNextChange() {
        return earliestSequence(
                uncommitted.stream().mapToLong(Fetched::sequence).min().orElse(Long.MAX_VALUE));
    }

    private long earliestSequence(long carriedSequence) {
        return switch (visibility) {
            case COMMITTED -> Long.MAX_VALUE;
            case REPLICATED -> carriedSequence;
            case APPENDED -> Math.min(carriedSequence, upToDateSequence);
        };
    }

    /** Returns the changes that lead from an empty cluster to the current state. */
    List<Change> snapshot() {
        return List.copyOf(latest.values());
    }

    /**
     * Returns the changes that a response shows to be committed for the first time.
     *
     * @throws RuntimeException if committed records were missed, were replaced or cannot be decoded. This object must
     *     not be used afterwards
     */
    List<Change> fetched(Exchange exchange, PartitionData response) {
        if (response.errorCode() != Errors.NONE.code()
                || FetchResponse.isDivergingEpoch(response)
                || response.snapshotId().endOffset() >= 0) {
            return List.of();
        }
        long endOffset = exchange.position.fetchOffset();
        int epoch = exchange.position.lastFetchedEpoch();
        for (RecordBatch batch : MessageFields.records(response.records()).batches()) {
            keep(new Fetched(batch, epoch, exchange.responseSequence), response.highWatermark());
            endOffset = batch.nextOffset();
            epoch = batch.partitionLeaderEpoch();
        }
        changes.clear();
        if (Math.min(endOffset, response.highWatermark()) > committedOffset) {
            for (Fetched fetched : logUpTo(endOffset, epoch)) {
                if (fetched.batch.nextOffset() <= response.highWatermark()) {
                    recordSequence = earliestSequence(fetched.sequence);
                    apply(fetched.batch);
                }
            }
            uncommitted.removeIf(kept -> kept.batch().baseOffset() < committedOffset);
        }
        if (response.highWatermark() == committedOffset) {
            upToDateSequence = Math.max(upToDateSequence, exchange.requestSequence);
        }
        return List.copyOf(changes);
    }

    private void keep(Fetched fetched, long highWatermark) {
        RecordBatch batch = fetched.batch();
        if (batch.baseOffset() >= committedOffset) {
            if (find(batch.nextOffset(), batch.partitionLeaderEpoch()).isEmpty()) {
                uncommitted.add(fetched);
            }
        } else if (batch.nextOffset() <= highWatermark
                && checksums.getOrDefault(batch.baseOffset(), -1L) != batch.checksum()) {
            throw new IllegalStateException("the committed batch at offset " + batch.baseOffset() + " was replaced");
        }
    }

    private Optional<Fetched> find(long endOffset, int epoch) {
        for (int i = uncommitted.size() - 1; i >= 0; i--) {
            RecordBatch batch = uncommitted.get(i).batch();
            if (batch.nextOffset() == endOffset && (epoch == ANY_EPOCH || batch.partitionLeaderEpoch() == epoch)) {
                return Optional.of(uncommitted.get(i));
            }
        }
        return Optional.empty();
    }

    /** Returns the batches from the committed offset to a position. */
    private Deque<Fetched> logUpTo(long endOffset, int lastEpoch) {
        Deque<Fetched> log = new ArrayDeque<>();
        int epoch = lastEpoch;
        for (long offset = endOffset;
                offset > committedOffset;
                offset = log.getFirst().batch.baseOffset()) {
            Fetched previous = find(offset, epoch)
                    .filter(found -> found.batch().baseOffset() < found.batch().nextOffset())
                    .orElseThrow(() ->
                            new IllegalStateException("no response had the records from offset " + committedOffset));
            log.addFirst(previous);
            epoch = previous.previousEpoch();
        }
        return log;
    }

    private void apply(RecordBatch batch) {
        batch.ensureValid();
        if (!batch.isControlBatch()) {
            for (Record record : batch) {
                recordOffset = record.offset();
                decoder.apply(record.value(), image);
            }
        }
        checksums.put(batch.baseOffset(), batch.checksum());
        committedOffset = batch.nextOffset();
    }

    private final class Changes implements PartitionImage.Listener {
        @Override
        public void topicCreated(Uuid id, String name) {
            names.add(id, name);
        }

        @Override
        public void changed(MetadataChange.State state) {
            Change change = new Change(recordOffset, state, recordSequence);
            changes.add(change);
            switch (state) {
                case MetadataChange.Partition partition -> {
                    String name = partition.partition();
                    update(List.of(PartitionName.topicOf(name), name), change);
                }
                case MetadataChange.Config config ->
                    update(List.of(config.topic(), config.broker(), config.name()), change);
                case MetadataChange.Broker broker -> update(List.of("", broker.broker()), change);
                case MetadataChange.DeletedTopic deleted -> {
                    names.remove(deleted.topic());
                    latest.keySet().removeIf(key -> key.get(0).equals(deleted.topic()));
                }
            }
        }

        /** The first element of a key is the topic, if there is one. */
        private void update(List<?> key, Change change) {
            latest.remove(key);
            latest.put(key, change);
        }
    }
}
