package io.sunder.harness.link.trace;

import io.sunder.histories.trace.TracedBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** Converts the fields that the messages of several APIs have. */
public final class MessageFields {
    private MessageFields() {}

    static String error(short code) {
        Errors error = Errors.forCode(code);
        return error.code() == code ? error.name() : "ERROR_" + code;
    }

    static String text(@Nullable String text) {
        return text == null ? "" : text;
    }

    /** Converts each partition of each topic. */
    static <T, P, R> List<R> flatten(
            Collection<T> topics, Function<T, Collection<P>> partitions, BiFunction<T, P, R> converter) {
        List<R> all = new ArrayList<>();
        for (T topic : topics) {
            for (P partition : partitions.apply(topic)) {
                all.add(converter.apply(topic, partition));
            }
        }
        return List.copyOf(all);
    }

    static MemoryRecords records(@Nullable BaseRecords records) {
        return records instanceof MemoryRecords present ? present : MemoryRecords.EMPTY;
    }

    /** Returns the headers of the complete batches. Only the record of a transaction marker is read. */
    public static List<TracedBatch> batches(@Nullable BaseRecords records) {
        List<TracedBatch> batches = new ArrayList<>();
        for (RecordBatch batch : records(records).batches()) {
            Integer count = batch.countOrNull();
            batches.add(new TracedBatch(
                    batch.baseOffset(),
                    batch.lastOffset(),
                    batch.partitionLeaderEpoch(),
                    batch.checksum(),
                    count == null ? -1 : count,
                    batch.producerId(),
                    batch.producerEpoch(),
                    batch.baseSequence(),
                    kind(batch)));
        }
        return List.copyOf(batches);
    }

    private static TracedBatch.Kind kind(RecordBatch batch) {
        if (!batch.isControlBatch()) {
            return batch.isTransactional() ? TracedBatch.Kind.TRANSACTIONAL : TracedBatch.Kind.DATA;
        }
        if (batch.isTransactional() && !batch.isCompressed()) {
            for (Record marker : batch) {
                ControlRecordType type = ControlRecordType.parse(marker.key());
                if (type == ControlRecordType.COMMIT || type == ControlRecordType.ABORT) {
                    return type == ControlRecordType.COMMIT ? TracedBatch.Kind.COMMIT : TracedBatch.Kind.ABORT;
                }
            }
        }
        return TracedBatch.Kind.CONTROL;
    }
}
