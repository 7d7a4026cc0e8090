package io.sunder.harness.link.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.metadata.KafkaMetadataDecoder;
import io.sunder.harness.link.trace.TraceRecorder.MetadataLog;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.histories.trace.EntryText;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommittedMetadataTest {
    private static final Uuid ORDERS = new Uuid(7, 8);

    private final TopicNames names = new TopicNames();
    private final CommittedMetadata log = new CommittedMetadata(
            new MetadataLog(new KafkaMetadataDecoder(NewerVersions.NONE), MetadataLog.Visibility.COMMITTED), names);

    @BeforeEach
    void createTopic() {
        var partition = new PartitionRecord()
                .setTopicId(ORDERS)
                .setPartitionId(0)
                .setReplicas(List.of(1, 2, 3))
                .setIsr(List.of(1, 2, 3))
                .setLeader(1)
                .setLeaderEpoch(0)
                .setPartitionEpoch(0);
        fetched(0, 0, 2, 1, new TopicRecord().setName("orders").setTopicId(ORDERS), partition);
    }

    private static PartitionChangeRecord elect(int leader) {
        return new PartitionChangeRecord().setTopicId(ORDERS).setPartitionId(0).setLeader(leader);
    }

    /** Passes a response with at most one batch to the log, and returns the changes. */
    private List<String> fetched(long offset, int lastEpoch, long highWatermark, int epoch, ApiMessage... messages) {
        SimpleRecord[] records =
                Stream.of(messages).map(CommittedMetadataTest::record).toArray(SimpleRecord[]::new);
        var response = new PartitionData()
                .setHighWatermark(highWatermark)
                .setRecords(MemoryRecords.withRecords(offset, Compression.NONE, epoch, records));
        return describe(log.fetched(
                new CommittedMetadata.Exchange(
                        new FetchApi.Position(MetadataChange.LOG, offset, -1, lastEpoch, -1, 1), -1, -1),
                response));
    }

    private static SimpleRecord record(ApiMessage message) {
        ByteBuffer body = MessageUtil.toByteBufferAccessor(message, (short) 0).buffer();
        ByteBuffer value = ByteBuffer.allocate(3 + body.remaining());
        return new SimpleRecord(value.put((byte) 1)
                .put((byte) message.apiKey())
                .put((byte) 0)
                .put(body)
                .array());
    }

    private static List<String> describe(List<CommittedMetadata.Change> changes) {
        return changes.stream()
                .map(change -> new MetadataChange(0, 0, 0, change.offset(), false, change.state()))
                .map(change -> EntryText.of(change, Optional.empty()))
                .toList();
    }

    @Test
    void reportsAChangeOnceAndOnlyWhenItIsCommitted() {
        assertThat(fetched(2, 1, 2, 1, elect(2))).isEmpty();
        assertThat(fetched(3, 1, 3, 1))
                .containsExactly(
                        "orders-0: leader 2, ISR [1, 2, 3], leader epoch 1, partition epoch 1 (metadata offset 2)");
        assertThat(fetched(2, 1, 3, 1, elect(2))).isEmpty();
    }

    @Test
    void aReassignmentStaysInProgressUntilAChangeClearsIt() {
        var start = elect(1).setAddingReplicas(List.of(4)).setRemovingReplicas(List.of(3));
        var end = elect(1).setAddingReplicas(List.of()).setRemovingReplicas(List.of());

        assertThat(fetched(2, 1, 5, 1, start, elect(2), end))
                .map(change -> change.contains("adding [4], removing [3]"))
                .containsExactly(true, true, false);
    }

    @Test
    void commitsTheBatchOfTheLeadersLogAndNotTheLatestOneAtThatOffset() {
        fetched(2, 1, 2, 2, elect(3));
        fetched(2, 1, 2, 1, elect(2)); // from a deposed controller

        assertThat(fetched(3, 2, 3, 2)).singleElement().asString().contains("leader 3");
    }

    @Test
    void failsIfCommittedRecordsWereMissedOrReplaced() {
        assertThatThrownBy(() -> fetched(5, 1, 6, 1, elect(2))).hasMessageContaining("from offset 2");
        assertThatThrownBy(() -> fetched(0, 0, 1, 1, elect(2))).hasMessageContaining("was replaced");
    }

    @Test
    void followsBrokersAndOnlyTheSettingsOfReplication() {
        ConfigRecord config = new ConfigRecord().setResourceType(ConfigResource.Type.BROKER.id());

        fetched(
                2,
                1,
                7,
                1,
                new RegisterBrokerRecord().setBrokerId(2).setBrokerEpoch(2),
                new BrokerRegistrationChangeRecord()
                        .setBrokerId(2)
                        .setBrokerEpoch(2)
                        .setFenced((byte) -1),
                config.duplicate().setName("ssl.key.password").setValue("private"),
                config.duplicate().setName("min.insync.replicas").setValue("2"),
                new RemoveTopicRecord().setTopicId(ORDERS));

        assertThat(describe(log.snapshot()))
                .containsExactly(
                        "broker 2 is active, broker epoch 2 (metadata offset 3)",
                        "all brokers: min.insync.replicas=2 (metadata offset 5)");
        assertThat(names.of("", ORDERS, 0)).isEqualTo(ORDERS + "-0");
    }
}
