package io.sunder.broker.sim;

import io.sunder.broker.replica.ReplicaLog;
import io.sunder.broker.replica.ReplicaLog.ReplicaLogs;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The state of a broker that survives a restart: logs and checkpointed high watermarks. */
final class SimDisk implements ReplicaLogs {
    private final Map<TopicPartition, SimLog> logs = new HashMap<>();
    private final Map<TopicPartition, Long> highWatermarks = new HashMap<>();
    private long cleanEpoch = -1;

    @Override
    public ReplicaLog open(TopicPartition partition) {
        return log(partition);
    }

    SimLog log(TopicPartition partition) {
        return logs.computeIfAbsent(partition, id -> new SimLog());
    }

    @Override
    public long checkpointedHighWatermark(TopicPartition partition) {
        return highWatermarks.getOrDefault(partition, 0L);
    }

    void checkpoint(TopicPartition partition, long highWatermark) {
        highWatermarks.put(partition, highWatermark);
    }

    @Override
    public void delete(TopicPartition partition) {
        logs.remove(partition);
        highWatermarks.remove(partition);
    }

    void flush() {
        logs.values().forEach(SimLog::flush);
    }

    void loseUnflushed() {
        logs.values().forEach(SimLog::loseUnflushed);
    }

    void wipe() {
        logs.clear();
        highWatermarks.clear();
    }

    /** Returns and clears the broker epoch saved by a clean shutdown; -1 after any other stop. */
    long takeCleanEpoch() {
        long epoch = cleanEpoch;
        cleanEpoch = -1;
        return epoch;
    }

    void noteCleanShutdown(long brokerEpoch) {
        cleanEpoch = brokerEpoch;
    }
}
