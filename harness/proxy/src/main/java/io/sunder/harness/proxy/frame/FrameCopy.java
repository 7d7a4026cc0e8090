package io.sunder.harness.proxy.frame;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.NullableSchema;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;

/**
 * Copies a frame while it arrives, but lets the contents of its record batches pass. The copy is a frame that Kafka's
 * message classes parse. Each batch in it has only its header, except for control batches, those of the metadata log
 * and those of the formats before Kafka 0.11. After the batches, a field of records has its {@link #originalSize},
 * which Kafka's classes take for the start of an incomplete batch.
 *
 * <p>The copy follows the schema of the message, one step for each field. It ends early if the frame is malformed, so
 * that parsing it fails too.
 */
public final class FrameCopy {
    /** Limits the fields other than records. No message of a working cluster comes near it. */
    private static final int MAX_FIELD_BYTES = 64 << 20;

    /** The padded size of a rewritten length, which is reserved before the length is known. */
    private static final int VARINT_BYTES = 5;

    private static final int ATTRIBUTES_OFFSET = DefaultRecordBatch.CRC_OFFSET + Integer.BYTES;
    private static final int CONTROL_FLAG = 0x20;
    private static final ByteBuffer METADATA_NAME = StandardCharsets.UTF_8.encode(Topic.CLUSTER_METADATA_TOPIC_NAME);
    private static final Map<Type, Integer> FIXED_SIZES = Map.of(
            Type.BOOLEAN,
            1,
            Type.INT8,
            1,
            Type.INT16,
            2,
            Type.UINT16,
            2,
            Type.INT32,
            4,
            Type.UNSIGNED_INT32,
            4,
            Type.INT64,
            8,
            Type.FLOAT64,
            8,
            Type.UUID,
            16);
    private static final Set<Type> COMPACT_BYTES =
            Set.of(Type.COMPACT_STRING, Type.COMPACT_NULLABLE_STRING, Type.COMPACT_BYTES, Type.COMPACT_NULLABLE_BYTES);

    /** The remaining steps, the next one first. It runs once no bytes remain to be copied or skipped. */
    private final ArrayDeque<Runnable> steps = new ArrayDeque<>();

    private ByteBuffer copy = ByteBuffer.allocate(256);
    private int remainingBytes;
    private int bytesToCopy;
    private int bytesToSkip;
    private int batchBytes;
    private boolean inMetadataLog;

    /** Starts the copy of a frame, whose size excludes its prefix. Of an unknown version, only the head is copied. */
    FrameCopy(ApiKeys api, short version, boolean request, int size, NewerVersions newer) {
        remainingBytes = size;
        Optional<Type> body = newer.schema(api, version, request);
        if (body.isEmpty()) {
            copy(Math.min(size, FrameSplitter.HEAD_BYTES), () -> {});
        } else if (!hasRecords(api, request)) {
            copy(Math.min(size, MAX_FIELD_BYTES), () -> {});
        } else if (request) {
            steps.push(() -> value(body.get()));
            value(RequestHeaderData.SCHEMAS[api.requestHeaderVersion(version)]);
        } else {
            steps.push(() -> value(body.get()));
            value(ResponseHeaderData.SCHEMAS[api.responseHeaderVersion(version)]);
        }
        advance();
    }

    private static boolean hasRecords(ApiKeys api, boolean request) {
        return request ? api == ApiKeys.PRODUCE : api == ApiKeys.FETCH || api == ApiKeys.SHARE_FETCH;
    }

    /** Returns the size in bytes that the records of a copy had in their frame. */
    public static int originalSize(MemoryRecords records) {
        return records.sizeInBytes() == 0 ? 0 : records.buffer().getInt(records.sizeInBytes() - Integer.BYTES);
    }

    /** Handles the next bytes of the frame. */
    void add(ByteBuf chunk, int from, int length) {
        for (int at = from; at < from + length && bytesToCopy + bytesToSkip > 0; advance()) {
            int step = Math.min(from + length - at, bytesToCopy + bytesToSkip);
            if (bytesToCopy > 0) {
                reserve(step);
                chunk.getBytes(at, copy.array(), copy.position(), step);
                copy.position(copy.position() + step);
                bytesToCopy -= step;
            } else {
                bytesToSkip -= step;
            }
            at += step;
            remainingBytes -= step;
        }
    }

    /** Returns the copy, without a size prefix. */
    ByteBuffer finish() {
        return ByteBuffer.wrap(Arrays.copyOf(copy.array(), copy.position()));
    }

    private void advance() {
        while (bytesToCopy + bytesToSkip == 0 && !steps.isEmpty()) {
            steps.pop().run();
        }
    }

    private void reserve(int bytes) {
        if (copy.remaining() < bytes) {
            int capacity = Math.max(copy.position() + bytes, copy.capacity() + copy.capacity() / 2);
            copy = ByteBuffer.allocate(capacity).put(copy.flip());
        }
    }

    private void copy(int bytes, Runnable next) {
        if (bytes < 0 || bytes > remainingBytes || copy.position() - batchBytes > MAX_FIELD_BYTES - bytes) {
            steps.clear();
        } else {
            bytesToCopy = bytes;
            steps.push(next);
        }
    }

    private void value(Type type) {
        Integer fixed = FIXED_SIZES.get(type);
        if (fixed != null) {
            copy(fixed, () -> {});
        } else if (type instanceof NullableSchema schema) {
            copy(1, () -> fields(schema.fields(), copy.get(copy.position() - 1) < 0 ? schema.numFields() : 0));
        } else if (type instanceof Schema schema) {
            fields(schema.fields(), 0);
        } else if (type instanceof ArrayOf || type instanceof CompactArrayOf) {
            Type element = type.arrayElementType().orElseThrow();
            length(type instanceof CompactArrayOf, count -> repeat(count, () -> value(element)));
        } else if (type instanceof TaggedFields) {
            varint(count -> repeat(count, () -> varint(tag -> varint(size -> copy(size, () -> {})))));
        } else if (type.equals(Type.STRING) || type.equals(Type.NULLABLE_STRING)) {
            copy(Short.BYTES, () -> copy(Math.max(0, copy.getShort(copy.position() - Short.BYTES)), () -> {}));
        } else if (COMPACT_BYTES.contains(type)) {
            length(true, size -> copy(Math.max(0, size), () -> {}));
        } else if (type.equals(Type.RECORDS) || type.equals(Type.NULLABLE_RECORDS)) {
            records(false);
        } else if (type.equals(Type.COMPACT_RECORDS) || type.equals(Type.COMPACT_NULLABLE_RECORDS)) {
            records(true);
        } else {
            steps.clear();
        }
    }

    private void fields(BoundField[] fields, int index) {
        if (index < fields.length) {
            int start = copy.position();
            steps.push(() -> {
                noteTopic(fields[index].def.name, start);
                fields(fields, index + 1);
            });
            value(fields[index].def.type);
        }
    }

    private void noteTopic(String field, int start) {
        if (field.equals("topic_id")) {
            inMetadataLog =
                    new Uuid(copy.getLong(start), copy.getLong(start + Long.BYTES)).equals(Uuid.METADATA_TOPIC_ID);
        } else if (field.equals("topic")) {
            int prefixBytes = copy.position() - start - METADATA_NAME.remaining();
            inMetadataLog = (prefixBytes == 1 || prefixBytes == Short.BYTES)
                    && copy.slice(start + prefixBytes, METADATA_NAME.remaining())
                            .equals(METADATA_NAME);
        }
    }

    private void repeat(int times, Runnable element) {
        if (times > 0) {
            steps.push(() -> repeat(times - 1, element));
            element.run();
        }
    }

    /** Copies the length of a string, an array or records, which is -1 for null. */
    private void length(boolean compact, IntConsumer next) {
        if (compact) {
            varint(value -> next.accept(value - 1));
        } else {
            copy(Integer.BYTES, () -> next.accept(copy.getInt(copy.position() - Integer.BYTES)));
        }
    }

    private void varint(IntConsumer next) {
        varint(0, 0, next);
    }

    private void varint(int lowBits, int shift, IntConsumer next) {
        copy(shift < Integer.SIZE ? 1 : -1, () -> {
            byte last = copy.get(copy.position() - 1);
            int value = lowBits | (last & 0x7f) << shift;
            if (last < 0) {
                varint(value, shift + 7, next);
            } else {
                next.accept(value);
            }
        });
    }

    private void records(boolean compact) {
        int lengthAt = copy.position();
        length(compact, size -> {
            if (size > remainingBytes) {
                steps.clear();
            } else if (size > 0) {
                reserve(VARINT_BYTES);
                int start = lengthAt + (compact ? VARINT_BYTES : Integer.BYTES);
                copy.position(start);
                steps.push(() -> endRecords(compact, lengthAt, start, size));
                batch(size);
            }
        });
    }

    private void endRecords(boolean compact, int lengthAt, int start, int originalSize) {
        reserve(Integer.BYTES);
        int size = copy.putInt(originalSize).position() - start;
        if (!compact) {
            copy.putInt(lengthAt, size);
            return;
        }
        for (int i = 0; i < VARINT_BYTES; i++) {
            copy.put(lengthAt + i, (byte) ((((size + 1) >>> (7 * i)) & 0x7f) | (i + 1 < VARINT_BYTES ? 0x80 : 0)));
        }
    }

    /** Copies the next batch in the rest of a field. A broker may end the field with an incomplete batch. */
    private void batch(int restBytes) {
        int start = copy.position();
        if (restBytes < Records.HEADER_SIZE_UP_TO_MAGIC) {
            bytesToSkip = restBytes;
            return;
        }
        copyOfBatch(Records.HEADER_SIZE_UP_TO_MAGIC, () -> {
            long size = (long) Records.LOG_OVERHEAD + copy.getInt(start + Records.SIZE_OFFSET);
            boolean current = copy.get(start + Records.MAGIC_OFFSET) >= RecordBatch.MAGIC_VALUE_V2;
            if (size > restBytes) {
                batchBytes -= copy.position() - start;
                copy.position(start);
                bytesToSkip = restBytes - Records.HEADER_SIZE_UP_TO_MAGIC;
            } else if (size < (current ? DefaultRecordBatch.RECORD_BATCH_OVERHEAD : Records.HEADER_SIZE_UP_TO_MAGIC)) {
                steps.clear();
            } else {
                steps.push(() -> batch(restBytes - (int) size));
                int keptBytes = current && !inMetadataLog ? DefaultRecordBatch.RECORD_BATCH_OVERHEAD : (int) size;
                copyOfBatch(keptBytes - Records.HEADER_SIZE_UP_TO_MAGIC, () -> contents(start, (int) size - keptBytes));
            }
        });
    }

    private void contents(int batchStart, int bytes) {
        if (bytes > 0 && (copy.getShort(batchStart + ATTRIBUTES_OFFSET) & CONTROL_FLAG) != 0) {
            copyOfBatch(bytes, () -> {});
        } else {
            copy.putInt(batchStart + Records.SIZE_OFFSET, copy.position() - batchStart - Records.LOG_OVERHEAD);
            bytesToSkip = bytes;
        }
    }

    private void copyOfBatch(int bytes, Runnable next) {
        batchBytes += bytes;
        bytesToCopy = bytes;
        steps.push(next);
    }
}
