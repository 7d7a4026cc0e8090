package io.sunder.broker.server;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.internals.Crc32C;

/**
 * Sends random requests of every API and version that a broker advertises. The requests follow Kafka's schemas, with
 * extreme values and the names of existing topics, so that they reach the handlers. Some are then damaged.
 */
final class RequestFuzzer {
    private static final int CRC_OFFSET = 17;
    private static final int ATTRIBUTES_OFFSET = 21;
    private static final int ROUND_SIZE = 200;

    /** A request may legitimately wait, for example for records or for a rebalance. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(20);

    private final RawClient client;
    private final SplittableRandom random;
    private final long seed;
    private String topic = "";
    private Uuid topicId = Uuid.ZERO_UUID;

    RequestFuzzer(RawClient client, long seed) {
        this.client = client;
        this.seed = seed;
        this.random = new SplittableRandom(seed);
    }

    /**
     * Sends the requests, checks that the broker still serves after each round, and returns the number of responses.
     */
    int run(int requests) throws IOException, InterruptedException {
        List<ApiVersion> apis = List.copyOf(((ApiVersionsResponse) client.send(new ApiVersionsRequestData(), 0))
                .data()
                .apiKeys());
        int responses = 0;
        for (int number = 0; number < requests; number++) {
            if (number % ROUND_SIZE == 0) {
                topic = "fuzz-" + seed + "-" + number;
                topicId = client.assertServes(topic);
            }
            responses += send(request(apis.get(random.nextInt(8) == 0 ? 0 : random.nextInt(apis.size())))) ? 1 : 0;
        }
        client.assertServes("fuzz-" + seed + "-end");
        return responses;
    }

    private boolean send(ByteBuffer frame) throws IOException {
        Socket socket = client.connect(RESPONSE_TIMEOUT);
        try (socket) {
            RawClient.write(socket, frame);
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    private ByteBuffer request(ApiVersion supported) {
        ApiKeys api = ApiKeys.forId(supported.apiKey());
        short version = (short) random.nextInt(supported.minVersion(), supported.maxVersion() + 1);
        Struct body = struct(api.messageType.requestSchemas()[version]);
        RequestHeader header = new RequestHeader(api, version, "fuzz", 1);
        ByteBuffer frame = ByteBuffer.allocate(header.size() + body.sizeOf());
        frame.putShort(api.id).putShort(version).putInt(1).putShort((short) 4).put(new byte[] {'f', 'u', 'z', 'z'});
        body.writeTo(frame.position(header.size()));
        if (random.nextInt(4) == 0) {
            damage(frame, 2 * Short.BYTES);
        }
        return frame.flip();
    }

    private void damage(ByteBuffer bytes, int from) {
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            bytes.put(
                    random.nextInt(from, bytes.limit()),
                    oneOf(0, 0x7f, 0x80, 0xff, random.nextInt()).byteValue());
        }
    }

    private Struct struct(Schema schema) {
        Struct struct = new Struct(schema);
        Stream.of(schema.fields()).forEach(field -> struct.set(field, value(field.def.type)));
        return struct;
    }

    private Object value(Type type) {
        if (type instanceof Schema schema) {
            return struct(schema);
        } else if (type instanceof TaggedFields) {
            return new TreeMap<Integer, Object>();
        } else if (type.isArray()) {
            return Stream.generate(() -> value(type.arrayElementType().orElseThrow()))
                    .limit(oneOf(0, 1, 1, 1, 2, 3))
                    .toArray();
        }
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", "")) {
            case "BOOLEAN" -> random.nextBoolean();
            case "INT8" -> oneOf(0, 1, 2, 2, 4, -1, 127).byteValue();
            case "INT16" -> oneOf(0, 1, 1, -1, -1, 32_767, -32_768).shortValue();
            case "UINT16" -> oneOf(0, 65_535);
            case "INT32" -> oneOf(0, 0, 0, 1, -1, -1, 10_000, Integer.MAX_VALUE, Integer.MIN_VALUE);
            case "INT64" -> oneOf(0L, 1L, -1L, -2L, -3L, Long.MAX_VALUE, Long.MIN_VALUE);
            case "FLOAT64" -> oneOf(0.0, Double.NaN);
            case "UUID" -> oneOf(topicId, topicId, Uuid.ZERO_UUID, Uuid.METADATA_TOPIC_ID);
            case "STRING" -> text();
            case "BYTES" -> ByteBuffer.wrap(new byte[] {0, 0, 0x7f, -1, -1, -1}, 0, random.nextInt(7));
            case "RECORDS" -> batch();
            default -> throw new AssertionError("unknown type " + type);
        };
    }

    private String text() {
        return random.nextBoolean()
                ? topic
                : oneOf(
                        "",
                        "1",
                        "-1",
                        "..",
                        "a/../b",
                        "\0",
                        "x".repeat(300),
                        "consumer",
                        "__consumer_offsets",
                        "__cluster_metadata",
                        "segment.bytes",
                        "retention.ms",
                        "cleanup.policy",
                        "compact");
    }

    private MemoryRecords batch() {
        SimpleRecord record = new SimpleRecord(new byte[3], new byte[random.nextInt(200)]);
        MemoryRecords records = MemoryRecords.withRecords(
                Compression.of(oneOf(CompressionType.values())).build(), record, record);
        if (random.nextBoolean()) {
            damage(records.buffer(), oneOf(0, ATTRIBUTES_OFFSET, DefaultRecordBatch.RECORD_BATCH_OVERHEAD));
            updateCrc(records.buffer());
        }
        return records;
    }

    /** Makes the CRC of a changed batch valid, so that the broker reads its records. */
    static void updateCrc(ByteBuffer batch) {
        batch.putInt(CRC_OFFSET, (int) Crc32C.compute(batch, ATTRIBUTES_OFFSET, batch.limit() - ATTRIBUTES_OFFSET));
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
