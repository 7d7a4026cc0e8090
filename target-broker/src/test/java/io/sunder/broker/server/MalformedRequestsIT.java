package io.sunder.broker.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.TargetBroker;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Attacks a broker process with the heap of a cluster node, which exits when it runs out of memory. */
@Tag("nodes")
@Timeout(600)
class MalformedRequestsIT {
    @TempDir
    private Path folder;

    private Process broker;
    private RawClient client;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        broker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TargetBroker.class.getName(),
                        "--port=0",
                        "--override=log.dirs=" + folder.resolve("data"))
                .redirectError(folder.resolve("broker.log").toFile())
                .start();
        BufferedReader output = broker.inputReader(StandardCharsets.UTF_8);
        client = new RawClient(output.readLine().split("=", 2)[1]);
        client.assertServes("t");
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        boolean alive = broker.isAlive();
        broker.destroyForcibly().waitFor();
        String log = Files.readString(folder.resolve("broker.log"));
        assertTrue(alive, "exit code " + broker.exitValue() + ": " + log.substring(Math.max(0, log.length() - 4000)));
    }

    @Test
    void incompleteFramesDoNotExhaustMemoryOrStarveOtherClients() throws IOException, InterruptedException {
        List<Socket> silent = new ArrayList<>();
        try {
            for (int sentBytes : List.of(0, 0, 0, 0, 0, 0, 99 << 20, 20 << 20, 5 << 20, 5 << 20, 5 << 20, 5 << 20)) {
                Socket socket = client.connect(RawClient.TIMEOUT);
                silent.add(socket);
                sendPartOfAFrame(socket, sentBytes);
            }
            assertEquals(
                    Errors.NONE,
                    client.produce(
                            "t", MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[900_000]))));
            client.assertServes("after");
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    private static void sendPartOfAFrame(Socket socket, int bytes) {
        try {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + bytes)
                            .putInt(100 << 20)
                            .array());
        } catch (IOException e) {
            assertTrue(bytes > 0, "the broker may only disconnect a client that uses memory: " + e);
        }
    }

    @Test
    void compressionBombsAreRejected() throws IOException, InterruptedException {
        for (CompressionType codec : CompressionType.values()) {
            SimpleRecord zeros = new SimpleRecord(new byte[codec == CompressionType.SNAPPY ? 18 << 20 : 100 << 20]);
            if (codec != CompressionType.NONE) {
                MemoryRecords bomb =
                        MemoryRecords.withRecords(Compression.of(codec).build(), zeros);
                assertTrue(bomb.sizeInBytes() < 1 << 20, codec + " must pass max.message.bytes");
                assertEquals(Errors.MESSAGE_TOO_LARGE, client.produce("t", bomb), codec.name);
            }
        }
        client.assertServes("after");
    }

    @Test
    void hugeArraysAreRejectedAndRepeatedNamesAreAnsweredOnce() throws IOException, InterruptedException {
        assertThrows(IOException.class, () -> client.send(metadata("a", 990_000), 9));
        client.create("wide", 200);
        client.assertServes("later");
        client.send(metadata("wide", 30_000), 9);
        var resource = new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName("wide")
                .setConfigurationKeys(null);
        client.send(new DescribeConfigsRequestData().setResources(Collections.nCopies(30_000, resource)), 1);
        client.assertServes("after");
    }

    private static MetadataRequestData metadata(String topic, int times) {
        return new MetadataRequestData()
                .setTopics(Collections.nCopies(times, new MetadataRequestTopic().setName(topic)));
    }

    @Test
    void oneRequestCannotCreateMorePartitionsThanTheBrokerSurvives() throws IOException, InterruptedException {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(30_000);
        for (int i = 0; i < 100; i++) {
            request.topics()
                    .add(new CreatableTopic()
                            .setName("t" + i)
                            .setNumPartitions(999)
                            .setReplicationFactor((short) 1));
        }
        assertEquals(96, client.send(request, 7).errorCounts().get(Errors.POLICY_VIOLATION));
        client.assertServes("after");
    }

    @Test
    void manyRandomRequestsDoNotStopTheBroker() throws IOException, InterruptedException {
        int requests = 10_000;
        int responses = new RequestFuzzer(client, Long.getLong("sunder.fuzz.seed", 2)).run(requests);
        assertTrue(responses > requests / 10, "only " + responses + " requests reached a handler");
    }
}
