package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.io.yaml.ConditionalSyntax;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.workload.ClientGroups;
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
public final class WorkloadParser {
    /** The workloads of the core, and then those of the extensions. The first is the default. */
    public static final List<Workload> ALL = Extensions.extend(
            "workload",
            Workload.all(),
            WorkloadProvider.class,
            provider -> List.of(provider.workload()),
            Workload::name);

    private static final String NAME = "name";

    /** The syntax of a workload. Its name selects the other keys. */
    static final Syntax SYNTAX = syntax();

    private WorkloadParser() {}

    private static Syntax syntax() {
        // If the name is unknown, the settings of every workload are accepted, to avoid follow-up errors.
        Syntax named = mapping(ALL);
        for (Workload workload : ALL) {
            Syntax own = new NamedSyntax("workload-" + workload.name(), mapping(List.of(workload)));
            named = new ConditionalSyntax(NAME, Optional.of(workload.name()), own, named);
        }
        return new ConditionalSyntax(NAME, Optional.empty(), named, mapping(ALL.subList(0, 1)));
    }

    private static MappingSyntax mapping(List<Workload> workloads) {
        Map<String, String> descriptions = new LinkedHashMap<>();
        ALL.forEach(workload -> descriptions.put(workload.name(), workload.description()));
        Syntax name = new NamedSyntax("workload-name", ScalarSyntax.described(descriptions, "is not a workload"));
        Map<String, KeySyntax> keys = new LinkedHashMap<>();
        keys.put(
                NAME,
                key(NAME, name, "The kind of workload.")
                        .orElse(ALL.get(0).name())
                        .withSynonyms("type", "kind"));
        workloads.stream()
                .flatMap(workload -> workload.settings().stream())
                .distinct()
                .forEach(setting -> keys.merge(
                        setting.key(),
                        SettingSyntax.of(setting, WorkloadSettings.of(workloads.get(0))),
                        (one, other) -> key(one.name(), Syntax.ANY, one.description())));
        MappingSyntax settings = MappingSyntax.of(List.copyOf(keys.values()));
        List<MappingSyntax> extended = workloads.stream()
                .flatMap(workload -> provider(workload).stream())
                .map(provider -> provider.syntax(settings))
                .toList();
        if (workloads.size() == 1) {
            return extended.isEmpty() ? settings : extended.get(0);
        }
        extended.stream()
                .flatMap(syntax -> syntax.keys().stream())
                .forEach(own -> keys.putIfAbsent(own.name(), key(own.name(), Syntax.ANY, own.description())));
        return MappingSyntax.of(List.copyOf(keys.values()));
    }

    /**
     * Returns the extension that provides a workload. Workloads are compared by name, because each simulation in a
     * worker loads the extensions again, while {@link #ALL} keeps the first instances.
     */
    private static Optional<WorkloadProvider> provider(Workload workload) {
        return Extensions.of(WorkloadProvider.class).stream()
                .filter(provider -> provider.workload().name().equals(workload.name()))
                .findFirst();
    }

    /** Returns the topics that a workload needs, without validating it. */
    static List<String> topicsOf(YamlValue workload) {
        return Extensions.of(WorkloadProvider.class).stream()
                .flatMap(provider -> provider.topicsOf(workload).stream())
                .toList();
    }

    /** Throws an error that names the missing extension of a workload. Its keys would otherwise all be unknown. */
    static void requireInstalled(YamlValue workload) {
        YamlValue name = workload.isMap() ? workload.map().get(NAME) : null;
        if (name != null && !name.isMap() && !name.isList()) {
            BundledExtensions.whyMissing(Term.WORKLOAD, name.text()).ifPresent(reason -> {
                throw name.error(reason);
            });
        }
    }

    /** Parses a value that has the {@link #SYNTAX}. {@code expected} is the scenario's expected verdict. */
    static WorkloadSettings parse(YamlValue value, Outcome expected) {
        Map<String, YamlValue> entries = value.map();
        WorkloadSettings settings = WorkloadSettings.of(ALL.stream()
                .filter(workload ->
                        !entries.containsKey(NAME) || entries.get(NAME).is(workload.name()))
                .findFirst()
                .orElseThrow());
        for (Setting<?> setting : settings.kind().settings()) {
            if (entries.containsKey(setting.key())) {
                settings = with(settings, setting, entries.get(setting.key()));
            }
        }
        Optional<WorkloadProvider> provider = provider(settings.kind());
        if (provider.isPresent()) {
            settings = provider.get()
                    .read(settings, mapping(List.of(settings.kind())).entries(value));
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
        ClientGroupsSyntax.requireClients(settings, entries.getOrDefault(Workload.CLIENT_GROUPS.key(), value));
        // Prevents a deliberate client error from being mistaken for a broker bug.
        if (settings.kind().mistake(settings).filter(Mistake::makesRunsInvalid).isPresent()
                && expected != Outcome.INVALID) {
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

        @Override
        public ClientGroups clientGroups() {
            return ClientGroupsSyntax.read(value);
        }
    }

    static Map<String, Object> entries(WorkloadSettings settings) {
        Map<String, Object> entries = YamlMapping.of(NAME, settings.kind().name());
        provider(settings.kind()).ifPresent(provider -> entries.putAll(provider.write(settings)));
        settings.entries()
                .forEach((key, value) ->
                        entries.put(key, value instanceof Duration duration ? DurationText.format(duration) : value));
        if (!settings.hasWrittenRate()) {
            entries.remove(Workload.RATE.key());
        }
        return entries;
    }
}
