package io.sunder.broker.log;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.ReplicaLog.Appended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A test fixture: a log directory with one log that tests can open, crash and shut down. */
final class Broker implements AutoCloseable {

    static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    static final Uuid TOPIC_ID = new Uuid(7, 11);
    static final MetaProperties META = new MetaProperties("cluster", 1, new Uuid(5, 6));

    final Path path;
    final LogConfig config;
    long nowMs = 1_000_000;
    LogDirectory directory;
    PartitionLog log;

    Broker(Path path, Map<String, String> settings, Defect... defects) {
        this.path = path;
        this.config = LogConfig.defaults()
                .overriddenBy(Map.of("retention.ms", "-1", "message.timestamp.after.max.ms", "9223372036854775807"))
                .overriddenBy(settings)
                .withBehaviour(Behaviour.of(List.of(defects)));
        start();
    }

    void start() {
        directory = LogDirectory.open(path, META, topic -> config, () -> nowMs);
        log = directory.getOrCreate(ORDERS, TOPIC_ID, config);
    }

    /** Simulates a process crash. All written data survives in the page cache. */
    void crash() {
        directory.abandon();
    }

    void restartAfterCrash() {
        crash();
        start();
    }

    void restart() {
        directory.close(42);
        start();
    }

    Appended lead(String... values) {
        return lead(Batches.plain(nowMs, values), 0);
    }

    Appended lead(MemoryRecords records, int epoch) {
        return log.appendAsLeader(new KafkaBatches(records), epoch);
    }

    void follow(MemoryRecords fetched) {
        log.appendAsFollower(new KafkaBatches(fetched));
    }

    /** Runs the operation as if the given time had elapsed. */
    void housekeepIn(long ms) {
        nowMs += ms;
        directory.housekeep();
        nowMs -= ms;
    }

    /** Runs the operation as if the given time had elapsed. */
    int retain(long highWatermark, long ms) {
        nowMs += ms;
        int deleted = log.enforceRetention(highWatermark);
        nowMs -= ms;
        return deleted;
    }

    List<String> contents() throws Exception {
        return Batches.contents(log, log.endOffset());
    }

    List<Path> files(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(log.directory())) {
            return files.filter(f -> f.getFileName().toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public void close() {
        directory.abandon();
    }
}
