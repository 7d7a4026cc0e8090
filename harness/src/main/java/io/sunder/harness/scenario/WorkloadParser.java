package io.sunder.harness.scenario;

import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses and writes the {@code workload} of a scenario. Each {@link Workload} defines its own settings. */
final class WorkloadParser {
    private static final String NAME = "name";

    private WorkloadParser() {}

    /** Parses a workload. {@code expected} is the scenario's expected verdict. */
    static WorkloadSettings parse(YamlValue value, String expected) {
        YamlValue name = value.map().get(NAME);
        WorkloadSettings settings =
                WorkloadSettings.of(name == null ? Workload.all().get(0) : workload(name));
        Set<String> known = new HashSet<>(Set.of(NAME));
        settings.kind().settings().forEach(setting -> known.add(setting.key()));
        Map<String, YamlValue> entries = value.map(known);
        for (Setting<?> setting : settings.kind().settings()) {
            if (entries.containsKey(setting.key())) {
                settings = with(settings, setting, entries.get(setting.key()));
            }
        }
        if (!settings.get(Workload.PRODUCER_ACKS).isEmpty()
                && settings.get(Workload.PRODUCER).containsKey("acks")) {
            throw entries.get(Workload.PRODUCER_ACKS.key())
                    .error("conflicts with 'acks' in 'producer', which applies to all producers");
        }
        // Prevents a deliberate client error from being mistaken for a broker bug.
        if (settings.kind().mistake(settings).filter(Mistake::makesRunsInvalid).isPresent()
                && !expected.equals("invalid")) {
            throw entries.get("misbehave")
                    .error("clients that misbehave on purpose make a run invalid; 'expect: invalid' was expected");
        }
        return settings;
    }

    private static Workload workload(YamlValue name) {
        return Workload.all().stream()
                .filter(workload -> workload.name().equals(name.text()))
                .findFirst()
                .orElseThrow(() -> name.error("unknown workload '" + name.text() + "'; "
                        + Suggestion.orAll(
                                name.text(),
                                Workload.all().stream().map(Workload::name).toList())));
    }

    private static <T> WorkloadSettings with(WorkloadSettings settings, Setting<T> setting, YamlValue value) {
        return settings.with(setting, setting.read(new Source(value)));
    }

    private record Source(YamlValue value) implements Setting.Source {
        @Override
        public int number(int min, int max) {
            return value.integer(min, max);
        }

        @Override
        public String text() {
            if (value.text().isBlank()) {
                throw value.error("must not be empty");
            }
            return value.text();
        }

        @Override
        public Duration duration() {
            return value.duration();
        }

        @Override
        public String keyword(String kind, List<String> known) {
            return keywordOf(value, kind, known);
        }

        private static String keywordOf(YamlValue value, String kind, List<String> known) {
            if (!known.contains(value.text())) {
                throw value.notOneOf(known, "is not a valid " + kind);
            }
            return value.text();
        }

        @Override
        public List<String> keywords(String kind, List<String> known, String example) {
            if (value.list().isEmpty()) {
                throw value.error("a list was expected, " + example);
            }
            return value.list().stream()
                    .map(item -> keywordOf(item, kind, known))
                    .toList();
        }

        @Override
        public Map<String, String> producerProperties() {
            return KafkaSettings.ofProducer(value);
        }

        @Override
        public Map<String, String> consumerProperties() {
            return KafkaSettings.ofConsumer(value);
        }
    }

    static Map<String, Object> entries(WorkloadSettings settings) {
        Map<String, Object> entries = YamlMapping.of(NAME, settings.kind().name());
        settings.entries()
                .forEach((key, value) ->
                        entries.put(key, value instanceof Duration duration ? DurationText.format(duration) : value));
        return entries;
    }
}
