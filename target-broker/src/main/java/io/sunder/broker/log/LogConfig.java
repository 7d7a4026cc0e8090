package io.sunder.broker.log;

import io.sunder.broker.defect.Behaviour;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
 * @param maxMessageBytes {@code max.message.bytes}: the largest batch that a leader accepts
 * @param timestampType {@code message.timestamp.type}
 * @param timestampBeforeMaxMs {@code message.timestamp.before.max.ms}
 * @param timestampAfterMaxMs {@code message.timestamp.after.max.ms}
 * @param flushMessages {@code flush.messages}: the number of records after which the log is fsynced
 * @param flushMs {@code flush.ms}: the time after which unflushed records are fsynced
 * @param fileDeleteDelayMs {@code file.delete.delay.ms}: the time between renaming a file and deleting it
 * @param producerExpirationMs {@code producer.id.expiration.ms}: the inactivity after which producer state is removed
 * @param behaviour the planted defects; normally none
 * @param settings all values in canonical form by topic-level name, as reported by {@code DescribeConfigs}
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
        Behaviour behaviour,
        Map<String, String> settings) {

    /** A topic-level setting, the broker-level setting that supplies its default, and Kafka's default. */
    private record Setting(String name, String brokerName, Object defaultValue) {}

    private static final List<Setting> SETTINGS = List.of(
            new Setting("segment.bytes", "log.segment.bytes", 1 << 30),
            new Setting("segment.ms", "log.roll.ms", TimeUnit.DAYS.toMillis(7)),
            new Setting("segment.index.bytes", "log.index.size.max.bytes", 10 << 20),
            new Setting("index.interval.bytes", "log.index.interval.bytes", 4096),
            new Setting("retention.bytes", "log.retention.bytes", -1),
            new Setting("retention.ms", "log.retention.ms", TimeUnit.DAYS.toMillis(7)),
            new Setting("cleanup.policy", "log.cleanup.policy", "delete"),
            new Setting("min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio", 0.5),
            new Setting("min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms", 0),
            new Setting("max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms", Long.MAX_VALUE),
            new Setting("delete.retention.ms", "log.cleaner.delete.retention.ms", 86_400_000),
            new Setting("compression.type", "compression.type", "producer"),
            new Setting("max.message.bytes", "message.max.bytes", 1_048_588),
            new Setting("message.timestamp.type", "log.message.timestamp.type", "CreateTime"),
            new Setting("message.timestamp.before.max.ms", "log.message.timestamp.before.max.ms", Long.MAX_VALUE),
            new Setting("message.timestamp.after.max.ms", "log.message.timestamp.after.max.ms", 3_600_000),
            new Setting("flush.messages", "log.flush.interval.messages", Long.MAX_VALUE),
            new Setting("flush.ms", "log.flush.interval.ms", Long.MAX_VALUE),
            new Setting("file.delete.delay.ms", "log.segment.delete.delay.ms", 60_000),
            new Setting("producer.id.expiration.ms", "producer.id.expiration.ms", 86_400_000));

    private static final LogConfig DEFAULTS = new Parser(Map.of()).parse(Behaviour.correct());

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
        for (Setting setting : SETTINGS) {
            if (brokerSettings.containsKey(setting.brokerName())) {
                topicSettings.put(setting.name(), brokerSettings.get(setting.brokerName()));
            }
        }
        return DEFAULTS.overriddenBy(topicSettings);
    }

    /** Returns whether {@link #ofBroker} reads the key. */
    public static boolean isBrokerLogSetting(String key) {
        return SETTINGS.stream().anyMatch(setting -> setting.brokerName().equals(key))
                || List.of("log.roll.hours", "log.retention.hours", "log.retention.minutes")
                        .contains(key);
    }

    private static void inMs(
            Map<String, String> from, String key, TimeUnit unit, String topicName, Map<String, String> to) {
        String text = from.getOrDefault(key, "").trim();
        if (!text.isEmpty()) {
            long value = parseLong(key, text);
            to.put(topicName, Long.toString(value < 0 ? -1 : unit.toMillis(value)));
        }
    }

    private static long parseLong(String key, String text) {
        try {
            return Long.parseLong(text.trim());
        } catch (NumberFormatException e) {
            throw new ConfigException(key, text, "expected an integer");
        }
    }

    /** Returns a copy with the given planted defects. */
    public LogConfig withBehaviour(Behaviour planted) {
        return new Parser(settings).parse(planted);
    }

    /**
     * Returns a copy with topic-level overrides such as {@code segment.bytes}. Unknown keys are ignored.
     *
     * @throws ConfigException if a value is malformed or out of range
     */
    public LogConfig overriddenBy(Map<String, String> topicSettings) {
        Map<String, String> merged = new LinkedHashMap<>(settings);
        merged.putAll(topicSettings);
        return new Parser(merged).parse(behaviour);
    }

    /** Validates topic-level settings, and rewrites each value in canonical form as it is parsed. */
    private static final class Parser {
        private final Map<String, String> values = new LinkedHashMap<>();

        Parser(Map<String, String> overrides) {
            for (Setting setting : SETTINGS) {
                String name = setting.name();
                values.put(name, overrides.getOrDefault(name, String.valueOf(setting.defaultValue())));
            }
        }

        LogConfig parse(Behaviour behaviour) {
            String compression = values.put("compression.type", "producer");
            if (!compression.trim().equals("producer")) {
                throw new ConfigException(
                        "compression.type", compression, "this broker does not recompress batches; expected producer");
            }
            return new LogConfig(
                    integer("segment.bytes", 61), // one batch header
                    number("segment.ms", 1),
                    integer("segment.index.bytes", 12), // one index entry
                    integer("index.interval.bytes", 0),
                    number("retention.bytes", -1),
                    number("retention.ms", -1),
                    cleanup(),
                    integer("max.message.bytes", 0),
                    timestampType("message.timestamp.type"),
                    number("message.timestamp.before.max.ms", 0),
                    number("message.timestamp.after.max.ms", 0),
                    number("flush.messages", 1),
                    number("flush.ms", 0),
                    number("file.delete.delay.ms", 0),
                    number("producer.id.expiration.ms", 1),
                    behaviour,
                    Collections.unmodifiableMap(values));
        }

        private Cleanup cleanup() {
            List<String> policy = List.of(
                    Objects.requireNonNull(values.get("cleanup.policy")).trim().split("\\s*,\\s*", -1));
            if (!List.of("delete", "compact", "").containsAll(policy)) {
                throw new ConfigException("cleanup.policy", policy, "expected delete, compact or both");
            }
            List<String> canonicalPolicy =
                    Stream.of("compact", "delete").filter(policy::contains).toList();
            values.put("cleanup.policy", String.join(",", canonicalPolicy));
            long minLagMs = number("min.compaction.lag.ms", 0);
            return new Cleanup(
                    policy.contains("delete"),
                    policy.contains("compact"),
                    ratio("min.cleanable.dirty.ratio"),
                    minLagMs,
                    number("max.compaction.lag.ms", Math.max(1, minLagMs)),
                    number("delete.retention.ms", 0));
        }

        private TimestampType timestampType(String key) {
            return Stream.of(TimestampType.CREATE_TIME, TimestampType.LOG_APPEND_TIME)
                    .filter(type -> type.name.equals(values.get(key)))
                    .findFirst()
                    .orElseThrow(
                            () -> new ConfigException(key, values.get(key), "expected CreateTime or LogAppendTime"));
        }

        private double ratio(String key) {
            double value = (Double) ConfigDef.parseType(key, values.get(key), ConfigDef.Type.DOUBLE);
            ConfigDef.Range.between(0, 1).ensureValid(key, value);
            values.put(key, Double.toString(value));
            return value;
        }

        private int integer(String key, int minimum) {
            long value = number(key, minimum);
            if (value > Integer.MAX_VALUE) {
                throw new ConfigException(key, value, "expected at most " + Integer.MAX_VALUE);
            }
            return (int) value;
        }

        private long number(String key, long minimum) {
            long value = parseLong(key, Objects.requireNonNull(values.get(key)));
            if (value < minimum) {
                throw new ConfigException(key, value, "expected at least " + minimum);
            }
            values.put(key, Long.toString(value));
            return value;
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
            long deleteRetentionMs) {}
}
