package io.sunder.harness.broker;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * The values that a version of Apache Kafka accepts, from the resource of {@link KafkaDefinitions}. That describes the
 * default release, so nothing is known about a later or an unknown version.
 */
public final class KafkaValues {
    private static final Pattern MAJOR_MINOR = Pattern.compile("^([0-9]{1,4})\\.([0-9]{1,4})");

    /** The type of each topic setting and, after a tab, the values to choose from if it has such a list. */
    private static final Map<String, Optional<String>> TOPIC_TYPES = KafkaDefinitions.entries("topic-type");

    /** The highest stable level of {@code metadata.version} that each major and minor version has introduced. */
    private static final Map<String, Optional<String>> METADATA_LEVELS = KafkaDefinitions.entries("metadata-level");

    /** The level 3.3-IV0. */
    private static final int MIN_METADATA_LEVEL_OF_3 = 4;

    /** The level 3.3-IV3. */
    private static final int MIN_METADATA_LEVEL_OF_4 = 7;

    private final Optional<Integer> version;

    public KafkaValues(ApacheKafka kafka) {
        this.version = kafka.expectedVersion().flatMap(KafkaValues::majorMinor);
    }

    /** Returns a number that orders the releases. */
    private static Optional<Integer> majorMinor(String version) {
        Matcher parts = MAJOR_MINOR.matcher(version);
        return parts.find()
                ? Optional.of(Integer.parseInt(parts.group(1)) * 10_000 + Integer.parseInt(parts.group(2)))
                : Optional.empty();
    }

    /** Returns whether the version is known to precede a major and minor version, such as {@code 4.1}. */
    public boolean isOlderThan(String other) {
        return version.filter(own -> own < majorMinor(other).orElseThrow()).isPresent();
    }

    boolean isDescribed() {
        Integer described = majorMinor(ApacheKafka.DEFAULT_VERSION).orElseThrow();
        return version.filter(own -> own.compareTo(described) <= 0).isPresent();
    }

    /**
     * Returns Kafka's error if a value has the wrong type for a topic setting, or is none of its choices. Numeric
     * ranges are not checked, because they differ between versions.
     */
    public Optional<String> topicProblem(String name, String value) {
        Optional<String> definition = TOPIC_TYPES.getOrDefault(name, Optional.empty());
        if (definition.isEmpty() || !isDescribed()) {
            return Optional.empty();
        }
        String[] columns = definition.get().split("\t", 2);
        ConfigDef.Type type = ConfigDef.Type.valueOf(columns[0]);
        try {
            Object parsed = ConfigDef.parseType(name, value, type);
            if (columns.length > 1) {
                ConfigDef.Validator choices = ConfigDef.ValidString.in(columns[1].split(", ", -1));
                (parsed instanceof List<?> list ? list : List.of(parsed))
                        .forEach(each -> choices.ensureValid(name, each));
            }
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    /** Returns the lowest level of {@code metadata.version} with which a cluster starts. */
    public int minMetadataLevel() {
        return version.isEmpty() || isOlderThan("4.0") ? MIN_METADATA_LEVEL_OF_3 : MIN_METADATA_LEVEL_OF_4;
    }

    /**
     * Returns the highest level of {@code metadata.version} of a version that has only static quorums; otherwise empty.
     */
    public OptionalInt staticMetadataLevel() {
        return isOlderThan("3.9") ? maxMetadataLevel() : OptionalInt.empty();
    }

    /** Returns a name such as {@code 3.5-IV2} for a level from 3.3-IV0 on. */
    public static String metadataVersionName(int level) {
        int first = MIN_METADATA_LEVEL_OF_3;
        for (String release : METADATA_LEVELS.keySet().stream()
                .sorted(Comparator.comparing(name -> majorMinor(name).orElseThrow()))
                .toList()) {
            int last = Integer.parseInt(
                    METADATA_LEVELS.getOrDefault(release, Optional.empty()).orElseThrow());
            if (level <= last) {
                return release + "-IV" + (level - first);
            }
            first = Math.max(first, last + 1);
        }
        throw new IllegalArgumentException("no release has the metadata.version " + level);
    }

    /** Returns the level of a name such as {@code 3.5-IV2}, or the last level of a release such as {@code 3.5}. */
    public static Optional<Integer> metadataLevel(String name) {
        int last = new KafkaValues(new ApacheKafka.Release(ApacheKafka.DEFAULT_VERSION))
                .maxMetadataLevel()
                .orElseThrow();
        String release = name.replaceFirst("^(\\d+\\.\\d+)\\.\\d+$", "$1");
        return IntStream.rangeClosed(MIN_METADATA_LEVEL_OF_3, last)
                .filter(level -> metadataVersionName(level).equals(name)
                        || metadataVersionName(level).startsWith(release + "-"))
                .boxed()
                .reduce(Math::max);
    }

    /** Returns the highest stable level of {@code metadata.version}, if it is known. */
    public OptionalInt maxMetadataLevel() {
        return METADATA_LEVELS.entrySet().stream()
                .filter(release -> isDescribed() && !isOlderThan(release.getKey()))
                .mapToInt(release -> Integer.parseInt(release.getValue().orElseThrow()))
                .max();
    }
}
