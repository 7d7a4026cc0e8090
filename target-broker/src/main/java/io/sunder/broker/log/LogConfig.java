package io.sunder.broker.log;

import io.sunder.broker.defect.Behaviour;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.record.TimestampType;

/**
 * The settings of a partition's log, under the names of Kafka's topic configuration.
 *
 * @param segmentBytes {@code segment.bytes}: a segment is rolled before it exceeds this size
 * @param segmentMs {@code segment.ms}: a segment is rolled once its first record is older than this
 * @param segmentIndexBytes {@code segment.index.bytes}: a segment is rolled once an index file reaches this size
 * @param indexIntervalBytes {@code index.interval.bytes}: the approximate number of bytes between index entries
 * @param retentionBytes {@code retention.bytes}; -1 for no limit
 * @param retentionMs {@code retention.ms}; -1 for no limit
 * @param cleanup the cleanup policy and compaction settings
 * @param maxMessageBytes {@code max.message.bytes}: the largest batch that a leader accepts
 * @param timestampType {@code message.timestamp.type}
 * @param timestampBeforeMaxMs {@code message.timestamp.before.max.ms}
 * @param timestampAfterMaxMs {@code message.timestamp.after.max.ms}
 * @param flushMessages {@code flush.messages}: the number of records after which the log is fsynced
 * @param flushMs {@code flush.ms}: the time after which unflushed records are fsynced
 * @param fileDeleteDelayMs {@code file.delete.delay.ms}: the time between renaming a file and deleting it
 * @param producerExpirationMs {@code producer.id.expiration.ms}: the inactivity after which producer state is removed
 * @param behaviour the planted defects; normally none
 */
public record LogConfig(
        int segmentBytes,
        long segmentMs,
        int segmentIndexBytes,
        int indexIntervalBytes,
        long retentionBytes,
        long retentionMs,
        Cleanup cleanup,
        int maxMessageBytes,
        TimestampType timestampType,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        long flushMessages,
        long flushMs,
        long fileDeleteDelayMs,
        long producerExpirationMs,
        Behaviour behaviour) {

    /** Maps each broker-level log setting to the topic setting for which it is the default. */
    private static final Map<String, String> BROKER_NAMES = Map.ofEntries(
            Map.entry("log.segment.bytes", "segment.bytes"),
            Map.entry("log.roll.ms", "segment.ms"),
            Map.entry("log.index.size.max.bytes", "segment.index.bytes"),
            Map.entry("log.index.interval.bytes", "index.interval.bytes"),
            Map.entry("log.retention.bytes", "retention.bytes"),
            Map.entry("log.retention.ms", "retention.ms"),
            Map.entry("log.cleanup.policy", "cleanup.policy"),
            Map.entry("log.cleaner.min.cleanable.ratio", "min.cleanable.dirty.ratio"),
            Map.entry("log.cleaner.min.compaction.lag.ms", "min.compaction.lag.ms"),
            Map.entry("log.cleaner.max.compaction.lag.ms", "max.compaction.lag.ms"),
            Map.entry("log.cleaner.delete.retention.ms", "delete.retention.ms"),
            Map.entry("compression.type", "compression.type"),
            Map.entry("message.max.bytes", "max.message.bytes"),
            Map.entry("log.message.timestamp.type", "message.timestamp.type"),
            Map.entry("log.message.timestamp.before.max.ms", "message.timestamp.before.max.ms"),
            Map.entry("log.message.timestamp.after.max.ms", "message.timestamp.after.max.ms"),
            Map.entry("log.flush.interval.messages", "flush.messages"),
            Map.entry("log.flush.interval.ms", "flush.ms"),
            Map.entry("log.segment.delete.delay.ms", "file.delete.delay.ms"),
            Map.entry("producer.id.expiration.ms", "producer.id.expiration.ms"));

    private static final LogConfig DEFAULTS = new LogConfig(
            1 << 30,
            7L * 24 * 3600 * 1000,
            10 << 20,
            4096,
            -1,
            7L * 24 * 3600 * 1000,
            new Cleanup(true, false, 0.5, 0, Long.MAX_VALUE, 86_400_000),
            1_048_588,
            TimestampType.CREATE_TIME,
            Long.MAX_VALUE,
            3_600_000,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            60_000,
            86_400_000,
            Behaviour.correct());

    /** Validates the ranges; a segment must hold at least one batch header and an index at least one entry. */
    public LogConfig {
        atLeast("segment.bytes", segmentBytes, 61);
        atLeast("segment.ms", segmentMs, 1);
        atLeast("segment.index.bytes", segmentIndexBytes, 12);
        atLeast("index.interval.bytes", indexIntervalBytes, 0);
        atLeast("retention.bytes", retentionBytes, -1);
        atLeast("retention.ms", retentionMs, -1);
        atLeast("max.message.bytes", maxMessageBytes, 0);
        atLeast("message.timestamp.before.max.ms", timestampBeforeMaxMs, 0);
        atLeast("message.timestamp.after.max.ms", timestampAfterMaxMs, 0);
        atLeast("flush.messages", flushMessages, 1);
        atLeast("flush.ms", flushMs, 0);
        atLeast("file.delete.delay.ms", fileDeleteDelayMs, 0);
        atLeast("producer.id.expiration.ms", producerExpirationMs, 1);
        if (timestampType == TimestampType.NO_TIMESTAMP_TYPE) {
            throw new ConfigException("message.timestamp.type", timestampType, "expected CreateTime or LogAppendTime");
        }
    }

    /** Returns Kafka's defaults, with no defects. */
    public static LogConfig defaults() {
        return DEFAULTS;
    }

    /**
     * Returns Kafka's defaults, overridden by a broker's settings. As in Kafka, milliseconds take precedence over
     * minutes, and minutes over hours. Keys that do not configure logs are ignored.
     *
     * @throws ConfigException if a value is malformed or out of range
     */
    public static LogConfig ofBroker(Map<String, String> brokerSettings) {
        Map<String, String> topicSettings = new LinkedHashMap<>();
        inMs(brokerSettings, "log.roll.hours", TimeUnit.HOURS, "segment.ms", topicSettings);
        inMs(brokerSettings, "log.retention.hours", TimeUnit.HOURS, "retention.ms", topicSettings);
        inMs(brokerSettings, "log.retention.minutes", TimeUnit.MINUTES, "retention.ms", topicSettings);
        brokerSettings.forEach((key, value) -> {
            String topicName = BROKER_NAMES.getOrDefault(key, "");
            if (!topicName.isEmpty()) {
                topicSettings.put(topicName, value);
            }
        });
        return DEFAULTS.overriddenBy(topicSettings);
    }

    /** Returns whether {@link #ofBroker} reads the key. */
    public static boolean isBrokerLogSetting(String key) {
        return BROKER_NAMES.containsKey(key)
                || key.equals("log.roll.hours")
                || key.equals("log.retention.hours")
                || key.equals("log.retention.minutes");
    }

    private static void inMs(
            Map<String, String> from, String key, TimeUnit unit, String topicName, Map<String, String> to) {
        String text = from.getOrDefault(key, "").trim();
        if (text.isEmpty()) {
            return;
        }
        try {
            long value = Long.parseLong(text);
            to.put(topicName, Long.toString(value < 0 ? -1 : unit.toMillis(value)));
        } catch (NumberFormatException e) {
            throw new ConfigException(key, text, "expected an integer");
        }
    }

    /** Returns a copy with the given planted defects. */
    public LogConfig withBehaviour(Behaviour planted) {
        return read(toMap(), planted);
    }

    /**
     * Returns a copy with topic-level overrides such as {@code segment.bytes}. Unknown keys are ignored.
     *
     * @throws ConfigException if a value is malformed or out of range
     */
    public LogConfig overriddenBy(Map<String, String> topicSettings) {
        Map<String, String> merged = new LinkedHashMap<>(toMap());
        merged.putAll(topicSettings);
        return read(merged, behaviour);
    }

    /** Returns the settings under their topic-level names, as reported by {@code DescribeConfigs}. */
    public Map<String, String> toMap() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("segment.bytes", Integer.toString(segmentBytes));
        settings.put("segment.ms", Long.toString(segmentMs));
        settings.put("segment.index.bytes", Integer.toString(segmentIndexBytes));
        settings.put("index.interval.bytes", Integer.toString(indexIntervalBytes));
        settings.put("retention.bytes", Long.toString(retentionBytes));
        settings.put("retention.ms", Long.toString(retentionMs));
        cleanup.putInto(settings);
        settings.put("compression.type", "producer");
        settings.put("max.message.bytes", Integer.toString(maxMessageBytes));
        settings.put("message.timestamp.type", timestampType.name);
        settings.put("message.timestamp.before.max.ms", Long.toString(timestampBeforeMaxMs));
        settings.put("message.timestamp.after.max.ms", Long.toString(timestampAfterMaxMs));
        settings.put("flush.messages", Long.toString(flushMessages));
        settings.put("flush.ms", Long.toString(flushMs));
        settings.put("file.delete.delay.ms", Long.toString(fileDeleteDelayMs));
        settings.put("producer.id.expiration.ms", Long.toString(producerExpirationMs));
        return settings;
    }

    private static LogConfig read(Map<String, String> settings, Behaviour behaviour) {
        if (!settings.get("compression.type").trim().equals("producer")) {
            throw new ConfigException(
                    "compression.type",
                    settings.get("compression.type"),
                    "this broker does not recompress batches; expected producer");
        }
        return new LogConfig(
                integer(settings, "segment.bytes"),
                number(settings, "segment.ms"),
                integer(settings, "segment.index.bytes"),
                integer(settings, "index.interval.bytes"),
                number(settings, "retention.bytes"),
                number(settings, "retention.ms"),
                Cleanup.read(settings),
                integer(settings, "max.message.bytes"),
                timestampType(settings),
                number(settings, "message.timestamp.before.max.ms"),
                number(settings, "message.timestamp.after.max.ms"),
                number(settings, "flush.messages"),
                number(settings, "flush.ms"),
                number(settings, "file.delete.delay.ms"),
                number(settings, "producer.id.expiration.ms"),
                behaviour);
    }

    private static TimestampType timestampType(Map<String, String> settings) {
        String name = settings.get("message.timestamp.type");
        for (TimestampType type : TimestampType.values()) {
            if (type.name.equals(name)) {
                return type;
            }
        }
        throw new ConfigException("message.timestamp.type", name, "expected CreateTime or LogAppendTime");
    }

    private static int integer(Map<String, String> settings, String key) {
        long value = number(settings, key);
        if (value > Integer.MAX_VALUE || value < Integer.MIN_VALUE) {
            throw new ConfigException(key, value, "expected at most " + Integer.MAX_VALUE);
        }
        return (int) value;
    }

    private static long number(Map<String, String> settings, String key) {
        String text = settings.get(key);
        try {
            return Long.parseLong(text.trim());
        } catch (NumberFormatException e) {
            throw new ConfigException(key, text, "expected an integer");
        }
    }

    private static void atLeast(String key, long value, long minimum) {
        if (value < minimum) {
            throw new ConfigException(key, value, "expected at least " + minimum);
        }
    }

    /**
     * The cleanup policy and compaction settings.
     *
     * @param deletes whether {@code cleanup.policy} includes "delete", which deletes old segments
     * @param compacts whether {@code cleanup.policy} includes "compact", which removes the older records of a key
     * @param minDirtyRatio {@code min.cleanable.dirty.ratio}: the uncompacted fraction that triggers compaction
     * @param minLagMs {@code min.compaction.lag.ms}: newer records are not compacted
     * @param maxLagMs {@code max.compaction.lag.ms}: older records are compacted regardless of the ratio
     * @param deleteRetentionMs {@code delete.retention.ms}: how long a tombstone is kept after its first compaction
     */
    public record Cleanup(
            boolean deletes,
            boolean compacts,
            double minDirtyRatio,
            long minLagMs,
            long maxLagMs,
            long deleteRetentionMs) {
        /** Validates the ranges. */
        public Cleanup {
            ConfigDef.Range.between(0, 1).ensureValid("min.cleanable.dirty.ratio", minDirtyRatio);
            atLeast("min.compaction.lag.ms", minLagMs, 0);
            atLeast("max.compaction.lag.ms", maxLagMs, Math.max(1, minLagMs));
            atLeast("delete.retention.ms", deleteRetentionMs, 0);
        }

        private static Cleanup read(Map<String, String> settings) {
            List<String> policy = List.of(settings.get("cleanup.policy").trim().split("\\s*,\\s*", -1));
            if (!List.of("delete", "compact", "").containsAll(policy)) {
                throw new ConfigException("cleanup.policy", policy, "expected delete, compact or both");
            }
            String ratio = "min.cleanable.dirty.ratio";
            return new Cleanup(
                    policy.contains("delete"),
                    policy.contains("compact"),
                    (Double) ConfigDef.parseType(ratio, settings.get(ratio), ConfigDef.Type.DOUBLE),
                    number(settings, "min.compaction.lag.ms"),
                    number(settings, "max.compaction.lag.ms"),
                    number(settings, "delete.retention.ms"));
        }

        private void putInto(Map<String, String> settings) {
            settings.put(
                    "cleanup.policy",
                    (compacts ? "compact" : "") + (compacts && deletes ? "," : "") + (deletes ? "delete" : ""));
            settings.put("min.cleanable.dirty.ratio", Double.toString(minDirtyRatio));
            settings.put("min.compaction.lag.ms", Long.toString(minLagMs));
            settings.put("max.compaction.lag.ms", Long.toString(maxLagMs));
            settings.put("delete.retention.ms", Long.toString(deleteRetentionMs));
        }
    }
}
