package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.io.yaml.ConditionalSyntax;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.workload.ApplicationWorkload;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Parses and writes the {@code workload} of a scenario. Each {@link Workload} defines its own settings. */
final class WorkloadParser {
    private static final String NAME = "name";

    /** The syntax of a workload. Its name selects the other keys. */
    static final Syntax SYNTAX = syntax();

    private WorkloadParser() {}

    private static Syntax syntax() {
        // If the name is unknown, the settings of every workload are accepted, to avoid follow-up errors.
        Syntax named = mapping(Workload.all());
        for (Workload workload : Workload.all()) {
            Syntax own = new NamedSyntax("workload-" + workload.name(), mapping(List.of(workload)));
            named = new ConditionalSyntax(NAME, Optional.of(workload.name()), own, named);
        }
        return new ConditionalSyntax(
                NAME, Optional.empty(), named, mapping(Workload.all().subList(0, 1)));
    }

    private static MappingSyntax mapping(List<Workload> workloads) {
        Map<String, String> descriptions = new LinkedHashMap<>();
        Workload.all().forEach(workload -> descriptions.put(workload.name(), workload.description()));
        Syntax name = new NamedSyntax("workload-name", ScalarSyntax.described(descriptions, "is not a workload"));
        Map<String, KeySyntax> keys = new LinkedHashMap<>();
        keys.put(
                NAME,
                key(NAME, name, "The kind of workload.")
                        .orElse(Workload.all().get(0).name())
                        .withSynonyms("type", "kind"));
        workloads.stream()
                .flatMap(workload -> workload.settings().stream())
                .distinct()
                .forEach(setting -> keys.merge(
                        setting.key(),
                        SettingSyntax.of(setting, WorkloadSettings.of(workloads.get(0))),
                        (one, other) -> key(one.name(), Syntax.ANY, one.description())));
        MappingSyntax settings = MappingSyntax.of(List.copyOf(keys.values()));
        if (workloads.stream().noneMatch(ApplicationWorkload.class::isInstance)) {
            return settings;
        }
        return workloads.size() == 1
                ? settings.and(ApplicationSyntax.KEYS).exactlyOne("writes", "results", "outputs")
                : settings.and(ApplicationSyntax.KEYS.stream()
                        .map(own -> key(own.name(), Syntax.ANY, own.description()))
                        .toList());
    }

    /** Parses a value that has the {@link #SYNTAX}. {@code expected} is the scenario's expected verdict. */
    static WorkloadSettings parse(YamlValue value, String expected) {
        Map<String, YamlValue> entries = value.map();
        WorkloadSettings settings = WorkloadSettings.of(Workload.all().stream()
                .filter(workload ->
                        !entries.containsKey(NAME) || entries.get(NAME).is(workload.name()))
                .findFirst()
                .orElseThrow());
        for (Setting<?> setting : settings.kind().settings()) {
            if (entries.containsKey(setting.key())) {
                settings = with(settings, setting, entries.get(setting.key()));
            }
        }
        if (settings.kind() instanceof ApplicationWorkload) {
            settings = settings.withApplication(
                    ApplicationParser.parse(mapping(List.of(settings.kind())).entries(value)));
        }
        if (!settings.get(Workload.PRODUCER_ACKS).isEmpty()
                && settings.get(Workload.PRODUCER).containsKey("acks")) {
            throw Objects.requireNonNull(entries.get(Workload.PRODUCER_ACKS.key()))
                    .error("conflicts with 'acks' in 'producer', which applies to all producers");
        }
        int maxRecordSize = settings.get(Workload.MAX_RECORD_SIZE);
        if (maxRecordSize > 0 && maxRecordSize < settings.get(Workload.RECORD_SIZE)) {
            throw Objects.requireNonNull(entries.get(Workload.MAX_RECORD_SIZE.key()))
                    .error("must be at least the record-size, " + settings.get(Workload.RECORD_SIZE));
        }
        requireConsistentMembers(settings, entries);
        // Prevents a deliberate client error from being mistaken for a broker bug.
        if (settings.kind().mistake(settings).filter(Mistake::makesRunsInvalid).isPresent()
                && !expected.equals("invalid")) {
            throw Objects.requireNonNull(entries.get("misbehave"))
                    .error("clients that misbehave on purpose make a run invalid; 'expect: invalid' was expected");
        }
        return settings;
    }

    private static void requireConsistentMembers(WorkloadSettings settings, Map<String, YamlValue> entries) {
        Map<String, String> consumer = settings.get(Workload.CONSUMER);
        if (!settings.get(GroupWorkload.PROTOCOLS).isEmpty() && consumer.containsKey("group.protocol")) {
            throw Objects.requireNonNull(entries.get(GroupWorkload.PROTOCOLS.key()))
                    .error("conflicts with 'group.protocol' in 'consumer', which applies to all members");
        }
        if (!ClientDefaults.autoCommits(consumer)) {
            return;
        }
        if (!(settings.kind() instanceof GroupWorkload)) {
            throw Objects.requireNonNull(entries.get(Workload.CONSUMER.key()))
                    .error("'enable.auto.commit' needs the workload group");
        }
        if (settings.get(GroupWorkload.COMMIT_METADATA) > 0
                || settings.kind().mistake(settings).isPresent()) {
            throw Objects.requireNonNull(entries.get(Workload.CONSUMER.key()))
                    .error(
                            "'enable.auto.commit' conflicts with 'commit-metadata' and 'misbehave', which need explicit commits");
        }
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
            return value.text();
        }

        @Override
        public Duration duration() {
            return value.duration();
        }

        @Override
        public String keyword(String kind, List<String> known) {
            return value.text();
        }

        @Override
        public List<String> keywords(String kind, List<String> known) {
            return value.list().stream().map(YamlValue::text).toList();
        }

        @Override
        public Map<String, String> producerProperties() {
            return value.strings();
        }

        @Override
        public Map<String, String> consumerProperties() {
            return value.strings();
        }
    }

    static Map<String, Object> entries(WorkloadSettings settings) {
        Map<String, Object> entries = YamlMapping.of(NAME, settings.kind().name());
        settings.application().map(ApplicationWriter::entries).ifPresent(entries::putAll);
        settings.entries()
                .forEach((key, value) ->
                        entries.put(key, value instanceof Duration duration ? DurationText.format(duration) : value));
        return entries;
    }
}
