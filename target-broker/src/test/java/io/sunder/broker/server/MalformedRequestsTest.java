package io.sunder.broker.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Attacks a broker in this JVM. {@link MalformedRequestsIT} has the attacks that need a small heap. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MalformedRequestsTest {
    private final EmbeddedBroker broker = EmbeddedBroker.start(Map.of("node.id", "1", "ssl.key.password", "hunter2"));
    private final RawClient client = new RawClient(broker.bootstrapServers());

    @BeforeAll
    void createTopic() throws InterruptedException {
        client.assertServes("t");
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    /** Returns a batch with a valid header and CRC that claims one record, followed by any bytes. */
    static MemoryRecords batch(CompressionType codec, byte[] payload) {
        ByteBuffer header = MemoryRecords.withRecords(Compression.of(codec).build(), new SimpleRecord(new byte[1]))
                .buffer()
                .limit(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        ByteBuffer batch = ByteBuffer.allocate(header.remaining() + payload.length)
                .put(header)
                .put(payload)
                .flip();
        RequestFuzzer.updateCrc(batch.putInt(Long.BYTES, batch.limit() - Long.BYTES - Integer.BYTES));
        return MemoryRecords.readableRecords(batch);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a chunk of 1 GiB          | SNAPPY | 82534e41505059000000000100000001400000007878           | INVALID_RECORD
            a negative chunk          | SNAPPY | 82534e41505059000000000100000001ffffffff7878           | INVALID_RECORD
            a chunk that claims 2 GiB | SNAPPY | 82534e4150505900000000010000000100000006f0ffffff0700   | MESSAGE_TOO_LARGE
            a block that claims 2 GiB | SNAPPY | f0ffffff0700                                           | MESSAGE_TOO_LARGE
            a record of 2 GiB         | SNAPPY | 0510e0ffffff0f                                         | MESSAGE_TOO_LARGE
            a cut header              | GZIP   | 1f8b08                                                 | INVALID_RECORD
            a block of 2 GiB          | LZ4    | 04224d18604082ffffff7f                                 | INVALID_RECORD
            a window of terabytes     | ZSTD   | 28b52ffd00f8010000                                     | INVALID_RECORD
            """)
    void aBadCompressionHeaderIsRejected(String name, CompressionType codec, String payload, Errors expected)
            throws IOException {
        assertEquals(expected, client.produce("t", batch(codec, HexFormat.of().parseHex(payload))), name);
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void aValidBatchOfManyBlocksIsAccepted(CompressionType codec) throws IOException {
        SimpleRecord record = new SimpleRecord(new byte[300_000]);
        assertEquals(
                Errors.NONE,
                client.produce(
                        "t", MemoryRecords.withRecords(Compression.of(codec).build(), record, record)));
    }

    @Test
    void twoBillionPartitionsAreRefused() throws IOException {
        assertEquals(
                Errors.POLICY_VIOLATION.code(),
                client.create("huge", Integer.MAX_VALUE).errorCode());
    }

    @Test
    void noClientCanReadAPassword() throws IOException {
        var resource = new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName("1")
                .setConfigurationKeys(List.of("ssl.key.password"));
        var response = (DescribeConfigsResponse)
                client.send(new DescribeConfigsRequestData().setResources(List.of(resource)), 4);
        assertNull(response.data().results().get(0).configs().get(0).value());
    }

    @Test
    void randomRequestsDoNotStopTheBroker() throws IOException, InterruptedException {
        try (EmbeddedBroker victim = EmbeddedBroker.start(Map.of())) {
            assertTrue(new RequestFuzzer(new RawClient(victim.bootstrapServers()), 1).run(300) > 0);
        }
    }
}
