package findings;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import kafka.cluster.DelayedOperations;
import kafka.cluster.Partition;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.partition.AlterPartitionListener;
import org.apache.kafka.server.partition.AlterPartitionManager;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpoints;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.LogReadInfo;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;

/**
 * One broker's replica of a partition: Kafka's own {@link Partition} and {@link LogManager}, on two log directories,
 * with {@code min.insync.replicas=2}. Nothing runs in the background. The test acts as the controller and the network.
 */
final class Broker {
    static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final long BROKER_EPOCH = 1;
    private static final long DEFAULT_REPLICA_LAG_MS = 30_000;

    /** An AlterPartition request that the controller has not answered. */
    record Proposal(LeaderAndIsr state, CompletableFuture<LeaderAndIsr> response) {
        void accept() {
            response.complete(state.withPartitionEpoch(state.partitionEpoch() + 1));
        }
    }

    final int id;
    final List<File> directories;
    final Queue<Proposal> proposals = new ArrayDeque<>();
    LogManager logs;
    private Partition partition;

    Broker(int id, Path parent) throws Exception {
        this.id = id;
        directories = List.of(parent.resolve(id + "a").toFile(), parent.resolve(id + "b").toFile());
        for (int index = 0; index < directories.size(); index++) {
            Files.writeString(
                    Files.createDirectory(directories.get(index).toPath()).resolve("meta.properties"),
                    "version=1\ncluster.id=test\nnode.id=" + id + "\ndirectory.id=" + directoryId(index));
        }
        start();
        logs.maybeUpdatePreferredLogDir(PARTITION, directories.get(0).getPath());
    }

    Uuid directoryId(int index) {
        return new Uuid(id, index);
    }

    void start() throws Exception {
        int hourMs = 3_600_000;
        logs = new LogManager(directories, List.of(), resource -> new Properties(), new LogConfig(Map.of("min.insync.replicas", 2)),
                new CleanerConfig(false), 1, hourMs, hourMs, hourMs, hourMs, hourMs, new ProducerStateManagerConfig(hourMs, false), hourMs,
                mock(Scheduler.class, RETURNS_MOCKS), new BrokerTopicStats(), new LogDirFailureChannel(2), Time.SYSTEM, false, hourMs, LogCleaner::new);
        logs.startup(Set.of(PARTITION.topic()));

        MetadataCache metadata = mock(MetadataCache.class);
        when(metadata.getAliveBrokerEpoch(anyInt())).thenReturn(Optional.of(BROKER_EPOCH));
        AlterPartitionManager controller = mock(AlterPartitionManager.class);
        when(controller.submit(any(), any())).thenAnswer(call -> {
            Proposal proposal = new Proposal(call.getArgument(1), new CompletableFuture<>());
            proposals.add(proposal);
            return proposal.response();
        });
        partition = new Partition(PARTITION, DEFAULT_REPLICA_LAG_MS, id, () -> BROKER_EPOCH, Time.SYSTEM, mock(AlterPartitionListener.class),
                mock(DelayedOperations.class), metadata, logs, controller, Option.apply(TOPIC_ID));
    }

    /** Returns the controller's state of a partition whose replicas are the brokers 1 to 4. */
    static PartitionRegistration state(int leader, int leaderEpoch, int partitionEpoch, int... isr) {
        return new PartitionRegistration.Builder()
                .setReplicas(new int[] {1, 2, 3, 4})
                .setDirectories(DirectoryId.unassignedArray(4))
                .setIsr(isr)
                .setLeader(leader)
                .setLeaderEpoch(leaderEpoch)
                .setPartitionEpoch(partitionEpoch)
                .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
                .build();
    }

    /** Delivers a metadata delta that ends with the state. */
    static void publish(PartitionRegistration state, Broker... receivers) {
        OffsetCheckpoints none = (directory, partition) -> Optional.empty();
        for (Broker broker : receivers) {
            if (state.leader == broker.id) {
                broker.partition.makeLeader(state, false, none, Option.apply(TOPIC_ID), Option.empty());
            } else {
                broker.partition.makeFollower(state, false, none, Option.apply(TOPIC_ID), Option.empty());
            }
        }
    }

    UnifiedLog log() {
        return logs.getLog(PARTITION, false).orElseThrow();
    }

    /** Appends a batch of one record with {@code acks=all}. It is acknowledged once the high watermark passes it. */
    void produce(String key, String value) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8(key), Utils.utf8(value)));
        partition.appendRecordsToLeader(batch, AppendOrigin.CLIENT, -1, RequestLocal.noCaching(), VerificationGuard.SENTINEL, (short) 0);
    }

    /** Sends one Fetch request, and appends one batch or truncates. Returns false if there was nothing to do. */
    boolean fetchOnce(Broker leader) {
        int epoch = partition.getLeaderEpoch();
        long end = log().logEndOffset();
        LogReadInfo response = leader.partition.fetchRecords(
                new FetchParams(id, BROKER_EPOCH, 0, 1, 1, FetchIsolation.LOG_END, Optional.empty()),
                new FetchRequest.PartitionData(TOPIC_ID, end, 0, 1, Optional.of(epoch), log().latestEpoch()),
                Time.SYSTEM.milliseconds(), 1, true, true);
        if (response.divergingEpoch().isPresent()) {
            partition.truncateTo(Math.min(end, response.divergingEpoch().get().endOffset()), false);
            return true;
        }
        partition.appendRecordsToFollowerOrFutureReplica(inMemory(response.fetchedData()), false, epoch);
        return log().logEndOffset() > end;
    }

    /** Fetches until the leader knows that this replica has reached its log end offset. */
    void catchUp(Broker leader) {
        for (int fetches = 0; fetchOnce(leader); fetches++) {
            if (fetches == 100) {
                throw new IllegalStateException("broker " + id + " has not caught up after 100 fetches");
            }
        }
    }

    static MemoryRecords inMemory(FetchDataInfo data) {
        ByteBuffer buffer = ByteBuffer.allocate(data.records.sizeInBytes());
        data.records.batches().forEach(batch -> batch.writeTo(buffer));
        return MemoryRecords.readableRecords(buffer.flip());
    }
}
