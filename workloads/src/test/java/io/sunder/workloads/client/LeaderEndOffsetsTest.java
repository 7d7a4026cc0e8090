package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class LeaderEndOffsetsTest {
    @Test
    void recordsTheResponseOfTheLatestLeader(@TempDir Path folder) throws IOException {
        WorkloadRecords records = ScriptedConsumer.records(1);
        try (RecordedRun run = new RecordedRun(folder);
                FakeBroker leader = broker(Errors.NONE, 5, 40);
                FakeBroker deposed = broker(Errors.NONE, 4, 70);
                FakeBroker follower = broker(Errors.NOT_LEADER_OR_FOLLOWER, 6, 90)) {
            List<BrokerEndpoint> brokers = Stream.of(leader, deposed, follower)
                    .map(broker -> BrokerEndpoint.plain(broker.address()))
                    .toList();
            new LeaderEndOffsets(brokers, IsolationLevel.READ_COMMITTED)
                    .request(new Recording(run.recorder(), records), records);

            JsonNode completion = run.events().get(1);
            assertEquals("{\"orders-0\":40}", completion.get("value").toString());
            assertEquals(
                    "{\"orders-0\":[[5,40]]}", completion.get("leader-epochs").toString());
        }
    }

    private static FakeBroker broker(Errors error, int epoch, long offset) throws IOException {
        ApiVersionsResponseData versions = new ApiVersionsResponseData();
        versions.apiKeys().add(ApiVersionsResponse.toApiVersion(ApiKeys.LIST_OFFSETS));
        var topic = ListOffsetsResponse.singletonListOffsetsTopicResponse(
                new TopicPartition("orders", 0), error, -1, offset, epoch);
        return new FakeBroker(call -> call.respond(
                call.header().apiKey() == ApiKeys.API_VERSIONS
                        ? new ApiVersionsResponse(versions)
                        : new ListOffsetsResponse(new ListOffsetsResponseData().setTopics(List.of(topic)))));
    }
}
