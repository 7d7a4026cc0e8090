package io.sunder.workloads.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses a real producer. If a new Kafka release no longer spins, the first test fails and the brake can be removed. */
@Timeout(60)
class SenderBrakeTest {
    private final BlockingQueue<FakeBroker.Call> produces = new LinkedBlockingQueue<>();
    private FakeBroker broker;
    private KafkaProducer<byte[], byte[]> producer;

    @BeforeEach
    void open() throws IOException {
        broker = new FakeBroker(this::serve);
        producer = SenderBrake.install(
                new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers",
                                "localhost:" + broker.address().getPort()),
                        new ByteArraySerializer(),
                        new ByteArraySerializer()),
                PollRate.FULL.slowdown());
    }

    @AfterEach
    void close() throws IOException {
        producer.close(Duration.ZERO);
        broker.close();
    }

    @Test
    void pausesWhileARetryWaitsForAnEarlierOneAndLetsBothThrough() throws Exception {
        Future<RecordMetadata> first = send();
        FakeBroker.Call one = produces.take();
        Future<RecordMetadata> second = send();
        FakeBroker.Call two = produces.take();
        respond(one, Errors.NOT_ENOUGH_REPLICAS);
        respond(two, Errors.NOT_ENOUGH_REPLICAS);

        FakeBroker.Call retry = produces.take();
        await().atMost(Duration.ofSeconds(20)).until(() -> pauses() > 100);

        respond(retry, Errors.NONE);
        respond(produces.take(), Errors.NONE);
        first.get();
        second.get();
    }

    @Test
    void doesNotPauseAProducerThatGetsResponses() throws Exception {
        Future<RecordMetadata> connecting = send();
        respond(produces.take(), Errors.NONE);
        connecting.get();
        double before = pauses();
        for (int i = 0; i < 2 * SenderBrake.IDLE_POLLS; i++) {
            Future<RecordMetadata> sent = send();
            respond(produces.take(), Errors.NONE);
            sent.get();
        }
        assertEquals(before, pauses());
    }

    private Future<RecordMetadata> send() {
        return producer.send(new ProducerRecord<>("orders", new byte[] {1}));
    }

    private double pauses() {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("pauses-total"))
                .map(metric -> (double) metric.metricValue())
                .findFirst()
                .orElseThrow();
    }

    private static void respond(FakeBroker.Call produce, Errors error) throws IOException {
        var response = new ProduceResponseData();
        response.responses()
                .add(new ProduceResponseData.TopicProduceResponse()
                        .setName("orders")
                        .setPartitionResponses(List.of(
                                new ProduceResponseData.PartitionProduceResponse().setErrorCode(error.code()))));
        produce.respond(new ProduceResponse(response));
    }

    private void serve(FakeBroker.Call call) throws IOException {
        switch (call.header().apiKey()) {
            case API_VERSIONS -> {
                var versions = new ApiVersionsResponseData();
                // Later versions name topics by id.
                versions.apiKeys()
                        .add(ApiVersionsResponse.toApiVersion(ApiKeys.PRODUCE).setMaxVersion((short) 9));
                versions.apiKeys().add(ApiVersionsResponse.toApiVersion(ApiKeys.METADATA));
                versions.apiKeys().add(ApiVersionsResponse.toApiVersion(ApiKeys.INIT_PRODUCER_ID));
                call.respond(new ApiVersionsResponse(versions));
            }
            case METADATA -> {
                var cluster = new MetadataResponseData();
                cluster.brokers()
                        .add(new MetadataResponseData.MetadataResponseBroker()
                                .setHost("localhost")
                                .setPort(broker.address().getPort()));
                cluster.topics()
                        .add(new MetadataResponseData.MetadataResponseTopic()
                                .setName("orders")
                                .setPartitions(List.of(new MetadataResponseData.MetadataResponsePartition())));
                call.respond(new MetadataResponse(cluster, call.header().apiVersion()));
            }
            case INIT_PRODUCER_ID ->
                call.respond(new InitProducerIdResponse(new InitProducerIdResponseData().setProducerId(1)));
            default -> produces.add(call);
        }
    }
}
