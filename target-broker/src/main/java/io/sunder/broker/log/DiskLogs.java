package io.sunder.broker.log;

import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.ReplicaLog;
import io.sunder.broker.replica.ReplicaLog.ReplicaLogs;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The on-disk logs of a broker, with topic ids and settings taken from the metadata. */
public final class DiskLogs implements ReplicaLogs {
    private static final Logger LOG = LoggerFactory.getLogger(DiskLogs.class);

    private final LogDirectory directory;
    private final LogConfig defaults;
    private final Supplier<MetadataImage> image;
    private final Map<String, Map<String, String>> seenSettings = new HashMap<>();

    /** Creates the logs of a directory. {@code image} supplies the metadata and is called on the core thread. */
    public DiskLogs(LogDirectory directory, LogConfig defaults, Supplier<MetadataImage> image) {
        this.directory = directory;
        this.defaults = defaults;
        this.image = image;
    }

    @Override
    public ReplicaLog open(TopicPartition partition) {
        Uuid topicId = Optional.ofNullable(image.get().topics().get(partition.topic()))
                .orElseThrow(() -> new UnknownTopicIdException("unknown topic id for topic " + partition.topic()));
        Uuid storedId = directory.log(partition).map(PartitionLog::topicId).orElse(topicId);
        if (!storedId.equals(topicId)) {
            LOG.info("Deleting the log of {}: it belongs to the previous topic id {}", partition, storedId);
            directory.delete(partition);
        }
        LogConfig config = configOf(partition.topic());
        PartitionLog log = directory.getOrCreate(partition, topicId, config);
        log.reconfigure(config);
        return log;
    }

    @Override
    public long checkpointedHighWatermark(TopicPartition partition) {
        return directory.checkpointedHighWatermarks().getOrDefault(partition, 0L);
    }

    @Override
    public void delete(TopicPartition partition) {
        directory.delete(partition);
    }

    /** Reconfigures the logs of topics whose settings have changed. */
    public void settingsChanged() {
        for (PartitionLog log : directory.logs()) {
            String topic = log.topicPartition().topic();
            Map<String, String> current = image.get().settings("topic:" + topic);
            if (!current.equals(seenSettings.getOrDefault(topic, Map.of()))) {
                log.reconfigure(configOf(topic));
            }
        }
        seenSettings.clear();
        image.get().topics().keySet().forEach(topic -> {
            Map<String, String> current = image.get().settings("topic:" + topic);
            if (!current.isEmpty()) {
                seenSettings.put(topic, current);
            }
        });
    }

    /** Applies the topic's overrides. Invalid ones, which the controller normally rejects, are ignored. */
    private LogConfig configOf(String topic) {
        try {
            return defaults.overriddenBy(image.get().settings("topic:" + topic));
        } catch (ConfigException e) {
            LOG.error("Ignoring the invalid settings of topic {}: {}", topic, e.getMessage());
            return defaults;
        }
    }
}
