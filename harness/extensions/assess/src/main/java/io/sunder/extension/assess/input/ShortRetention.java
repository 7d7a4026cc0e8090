package io.sunder.extension.assess.input;

import io.sunder.harness.broker.InheritedSetting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;

/** Notes a retention that may delete records before a consumer has recovered. No run lasts long enough to show that. */
final class ShortRetention {

    private static final long MAX_SHORT_MS = Duration.ofHours(1).toMillis();

    /** Less than one segment of Kafka's default size. */
    private static final long MAX_SHORT_BYTES = (1L << 30) - 1;

    private static final Map<String, Long> MS_PER_UNIT =
            Map.of("log.retention.minutes", 60_000L, "log.retention.hours", 3_600_000L);

    private ShortRetention() {}

    /** Notes the short limits of a topic on one broker. */
    static void note(Map<String, DeclaredSetting> topic, Map<String, DeclaredSetting> broker, Notes notes) {
        boolean deletes = find("log.cleanup.policy", topic, broker)
                .map(policy -> policy.getValue().value().contains("delete"))
                .orElse(true);
        if (deletes) {
            find("log.retention.ms", topic, broker).ifPresent(limit -> note(limit, MAX_SHORT_MS, notes));
            find("log.retention.bytes", topic, broker).ifPresent(limit -> note(limit, MAX_SHORT_BYTES, notes));
        }
    }

    private static void note(Map.Entry<String, DeclaredSetting> limit, long maxShort, Notes notes) {
        long value = NumberUtils.toLong(limit.getValue().value(), -1);
        if (value >= 0 && value <= maxShort / MS_PER_UNIT.getOrDefault(limit.getKey(), 1L)) {
            notes.untested(
                    "the short " + limit.getKey() + " at " + limit.getValue().origin()
                            + ", which may delete records before they are consumed;"
                            + " raise it or, if you accept that, assess a copy without it");
        }
    }

    /** Returns the setting that is in force for a topic, given the name of its default on the brokers. */
    private static Optional<Map.Entry<String, DeclaredSetting>> find(
            String property, Map<String, DeclaredSetting> topic, Map<String, DeclaredSetting> broker) {
        InheritedSetting setting = InheritedSetting.from(property).orElseThrow();
        return Stream.concat(entries(List.of(setting.name()), topic), entries(setting.properties(), broker))
                .findFirst();
    }

    private static Stream<Map.Entry<String, DeclaredSetting>> entries(
            List<String> names, Map<String, DeclaredSetting> settings) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(settings.get(name)).map(value -> Map.entry(name, value)));
    }
}
