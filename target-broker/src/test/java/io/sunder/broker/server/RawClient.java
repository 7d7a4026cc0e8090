package io.sunder.broker.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** Sends frames that no real client would send. Each request uses a new connection. */
record RawClient(String address) {
    /** Creating thousands of partitions syncs the disk several times for each. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    Socket connect(Duration timeout) throws IOException {
        Socket socket = new Socket(Utils.getHost(address), Utils.getPort(address));
        socket.setSoTimeout((int) timeout.toMillis());
        socket.setTcpNoDelay(true);
        return socket;
    }

    static void write(Socket socket, ByteBuffer frame) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                        .putInt(frame.remaining())
                        .put(frame)
                        .array());
    }

    AbstractResponse send(ApiMessage body, int version) throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, "raw", 1);
        try (Socket socket = connect(TIMEOUT)) {
            write(socket, RequestUtils.serialize(header.data(), header.headerVersion(), body, (short) version));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
        }
    }

    CreatableTopicResult create(String topic, int partitions) throws IOException {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(30_000);
        request.topics()
                .add(new CreatableTopic()
                        .setName(topic)
                        .setNumPartitions(partitions)
                        .setReplicationFactor((short) 1));
        return ((CreateTopicsResponse) send(request, 7)).data().topics().find(topic);
    }

    Errors produce(String topic, MemoryRecords records) throws IOException {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(records))));
        return send(request, 9).errorCounts().keySet().iterator().next();
    }

    /** Asserts that the broker creates a topic and appends to it, and returns the topic's id. */
    Uuid assertServes(String newTopic) throws InterruptedException {
        try {
            CreatableTopicResult created = create(newTopic, 1);
            assertEquals(Errors.NONE, Errors.forCode(created.errorCode()));
            long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
            Errors error;
            do {
                TimeUnit.MILLISECONDS.sleep(10);
                error = produce(newTopic, MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])));
            } while (error != Errors.NONE && System.nanoTime() - deadlineNanos < 0);
            assertEquals(Errors.NONE, error);
            return created.topicId();
        } catch (IOException e) {
            throw new UncheckedIOException("the broker no longer serves requests", e);
        }
    }
}
