package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Migrations;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.runs.YamlText;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A scenario file as its author wrote it, from which faults and settings can be removed. Immutable. */
public final class WrittenScenario {
    private static final String SOURCE = "scenario.yaml";
    private static final String FAULTS = "faults";
    private static final String RACKS = "racks";
    private static final String WORKLOAD = "workload";
    private static final Pattern RACK_ROLE = Pattern.compile("\\brack\\(([^()]+)\\)");

    /** The values in which a role is replaced. They have no character that would need their quotes. */
    private static final Pattern ROLES = Pattern.compile("[\\w .()>-]+");

    private static final Pattern AS_RUN = Pattern.compile("\\A(# as run by.*\n)+");

    /** The keys that set up the cluster and its clients. The others name the test, or say how to check it. */
    private static final Set<String> SETUP =
            Set.of("brokers", "controllers", RACKS, "defaults", "properties", "features", "security", "jvm", WORKLOAD);

    /** The keys of a fault's entry that say when and for how long, rather than what. */
    private static final Set<String> SCHEDULING =
            Set.of("id", "at", "after", "when", "within", "not-before", "until", "optional", "for", "restart-after");

    /** What removing a part can change. */
    enum PartKind {
        FAULT,
        /** The racks, a topic or the load. */
        SETUP,
        /** The brokers of a topic's partitions. */
        PLACEMENT,
        /** A setting on which Kafka's guarantees or its availability may depend. */
        KAFKA_SETTING
    }

    /** A fault, step or setting of the file. {@code label} is how the output names it. */
    record Part(String label, PartKind kind, YamlValue value) {}

    private final YamlText file;
    private final Scenario scenario;
    private final FaultReferences references;
    private final List<Part> parts = new ArrayList<>();
    private final List<Part> durations = new ArrayList<>();

    /** Reads a valid file without aliases. {@code concrete} has the time at which each fault was injected. */
    WrittenScenario(String text, Scenario concrete) {
        this.file = new YamlText(text);
        this.scenario = parse(text);
        this.references = new FaultReferences(entries(), scenario.schedule().entries(), new FaultTimes(concrete));
        for (int i = 0; i < entries().size(); i++) {
            parts.add(new Part(entryLabel(i), PartKind.FAULT, entries().get(i)));
        }
        file.root().map().forEach((key, value) -> {
            if (SETUP.contains(key)) {
                addSettings("", key, value);
            } else if (key.equals("topics")) {
                value.list().forEach(topic -> addTopic(topic, value.list().size() > 1));
            }
        });
        addDurations();
    }

    /**
     * Returns the file of a run, with the options of its command line written into it. Returns empty if Sunder
     * generated the scenario or any of its faults, or if the file cannot be edited to describe the run.
     *
     * @throws ScenarioException if the file needs the user's consent
     */
    public static Optional<WrittenScenario> of(SavedRun run, TrustPolicy trust) {
        RunDirectory directory = RunDirectory.of(run.directory());
        if (run.modified() || !run.omittedFaults().isEmpty() || !Files.isRegularFile(directory.scenario())) {
            return Optional.empty();
        }
        String saved = ScenarioFile.text(directory.scenario());
        String current = Migrations.scenario(directory.scenario().toString(), saved);
        Scenario requested = ScenarioFile.parse(directory.scenario().toString(), current);
        trust.require(directory.scenario().toString(), saved, Privileges.of(requested));
        String text = Files.isRegularFile(directory.written()) ? ScenarioFile.text(directory.written()) : current;
        return of(text, requested, run.schedule().concrete());
    }

    /** Like {@link #of(SavedRun, TrustPolicy)}, for a text, the scenario that was run, and its recorded schedule. */
    static Optional<WrittenScenario> of(String text, Scenario requested, Scenario concrete) {
        List<String> ids = requested.faults().stream().map(FaultSpec::id).toList();
        if (requested.nemesis().isPresent()
                || !concrete.faults().stream().map(FaultSpec::id).allMatch(ids::contains)
                || !requested.equals(requested.withoutSecrets())) {
            return Optional.empty();
        }
        try {
            YamlText file = new YamlText(AS_RUN.matcher(text).replaceFirst(""));
            String inFull = ScenarioWriter.text(parse(text));
            if (text.endsWith(inFull) || file.hasAlias()) {
                return Optional.empty();
            }
            String changed = file.withChanges(new YamlText(inFull), new YamlText(ScenarioWriter.text(requested)))
                    .text();
            return parse(changed).equals(requested)
                    ? Optional.of(new WrittenScenario(changed, concrete))
                    : Optional.empty();
        } catch (ScenarioException e) {
            return Optional.empty();
        }
    }

    static Scenario parse(String text) {
        return ScenarioFile.parse(SOURCE, text);
    }

    Scenario scenario() {
        return scenario;
    }

    /** Returns the faults and steps, and then the settings, each in the order of the file. */
    List<Part> parts() {
        return List.copyOf(parts);
    }

    /** Returns the durations of the faults and the waits, and the time limit, as far as they are written. */
    List<Part> durations() {
        return List.copyOf(durations);
    }

    private void addDurations() {
        for (Part entry : parts.subList(0, entries().size())) {
            Stream.of("for", "restart-after", "wait")
                    .flatMap(key -> entry.value.at(List.of(key)).filter(YamlText::isScalar).stream())
                    .forEach(time -> durations.add(new Part(entry.label, PartKind.FAULT, time)));
        }
        at("time-limit").ifPresent(limit -> durations.add(new Part("time-limit", PartKind.SETUP, limit)));
    }

    /** Returns these parts, and those that cannot remain without them. */
    Set<Part> withDependents(Set<Part> removed) {
        Set<String> paths =
                removed.stream().map(part -> part.value.path()).collect(Collectors.toCollection(HashSet::new));
        paths.addAll(references.dependentSteps(paths));
        Optional<YamlValue> workload = at(WORKLOAD, "name");
        if (at(RACKS).filter(racks -> paths.contains(racks.path())).isPresent()) {
            workload.filter(name -> name.is("follower-read")).ifPresent(name -> paths.add(name.path()));
        }
        if (workload.filter(name -> paths.contains(name.path())).isPresent()) {
            at(WORKLOAD).orElseThrow().map().forEach((key, value) -> {
                if (Workload.byDefault().settings().stream()
                        .noneMatch(setting -> setting.key().equals(key))) {
                    paths.add(value.path());
                }
            });
        }
        return parts.stream()
                .filter(part -> paths.stream().anyMatch(path -> isAtOrInside(part.value, path)))
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether a value has a path, or lies inside the list item with that path. Other prefixes do not count:
     * keys may contain dots, so {@code a.b} need not lie inside {@code a}.
     */
    static boolean isAtOrInside(YamlValue value, String path) {
        return value.path().equals(path) || (path.endsWith("]") && value.path().startsWith(path));
    }

    /**
     * Returns the file without some parts, and without an expected verdict, which was about the whole file.
     *
     * @param times new values for some of the {@link #durations}
     * @throws ScenarioException if the file cannot do without them
     */
    String without(Set<Part> removed, Map<Part, Duration> times, long seed) {
        YamlText edited = file;
        for (Map.Entry<Part, Duration> time : times.entrySet()) {
            edited = edited.replace(time.getKey().value, DurationText.format(time.getValue()));
        }
        Set<String> paths = removed.stream().map(part -> part.value.path()).collect(Collectors.toSet());
        if (at(RACKS).filter(racks -> paths.contains(racks.path())).isPresent()) {
            // The number of brokers may be among the removed parts.
            Set<Part> others = removed.stream()
                    .filter(part ->
                            !part.value.path().equals(at(RACKS).orElseThrow().path()))
                    .collect(Collectors.toSet());
            edited = withBrokersForRacks(edited, Racks.of(parse(without(others, times, seed))));
        }
        edited = references.adjust(edited, paths);
        List<YamlValue> values = YamlText.inside(file.root()).toList();
        // The last is removed first, so that the others keep their paths.
        for (int i = values.size() - 1; i >= 0; i--) {
            edited = paths.contains(values.get(i).path()) ? edited.without(values.get(i)) : edited;
        }
        List<YamlValue> ifUnused = new ArrayList<>(at("expect").stream().toList());
        at("nodes").ifPresent(names -> ifUnused.addAll(names.map().values()));
        for (YamlValue value : ifUnused) {
            edited = isValid(edited.without(value)) ? edited.without(value) : edited;
        }
        return (seed == scenario.seed() ? edited : edited.with(edited.root(), "seed", Long.toString(seed))).text();
    }

    private static boolean isValid(YamlText edited) {
        try {
            parse(edited.text());
            return true;
        } catch (ScenarioException e) {
            return false;
        }
    }

    /** Replaces each role {@code rack(NAME)} with the ids of the brokers in that rack. */
    private YamlText withBrokersForRacks(YamlText original, List<String> racks) {
        YamlText edited = original;
        List<YamlValue> roles = Stream.concat(at(FAULTS).stream(), at("nodes").stream())
                .flatMap(YamlText::inside)
                .filter(value ->
                        YamlText.isScalar(value) && ROLES.matcher(value.text()).matches())
                .filter(value -> RACK_ROLE.matcher(value.text()).find())
                .toList();
        for (int i = roles.size() - 1; i >= 0; i--) {
            YamlValue role = roles.get(i);
            String brokers = RACK_ROLE.matcher(role.text()).replaceAll(rack -> {
                List<String> ids = IntStream.rangeClosed(1, racks.size())
                        .filter(id -> racks.get(id - 1).equals(rack.group(1)))
                        .mapToObj(Integer::toString)
                        .toList();
                return ids.size() == 1 || file.isInBrackets(role) ? String.join(", ", ids) : ids.toString();
            });
            edited = edited.replace(role, brokers);
        }
        return edited;
    }

    private void addTopic(YamlValue topic, boolean isOneOfSeveral) {
        String label = "topic " + topic.at(List.of("name")).orElseThrow().text();
        if (isOneOfSeveral) {
            parts.add(new Part(label, PartKind.SETUP, topic));
        }
        topic.map().forEach((key, value) -> {
            if (key.equals("replicas")) {
                parts.add(new Part(label(label + " " + key, value), PartKind.PLACEMENT, value));
            } else if (!key.equals("name")) {
                addSettings(label + " ", key, value);
            }
        });
    }

    private void addSettings(String prefix, String key, YamlValue value) {
        if (value.isMap()) {
            value.map().forEach((name, inner) -> addSettings(prefix + key + " ", name, inner));
        } else {
            boolean isSetup = key.equals(RACKS) || prefix.equals(WORKLOAD + " ");
            parts.add(new Part(label(prefix + key, value), isSetup ? PartKind.SETUP : PartKind.KAFKA_SETTING, value));
        }
    }

    private String entryLabel(int index) {
        YamlValue entry = entries().get(index);
        String action = entry.map().keySet().stream()
                .filter(key -> !SCHEDULING.contains(key))
                .findFirst()
                .orElseThrow();
        String noun = scenario.schedule().entries().get(index).isStep() ? "step " : "fault ";
        return entry.at(List.of("id"))
                .map(id -> noun + id.text() + " (" + action + ")")
                .orElseGet(() -> noun + (index + 1) + " ("
                        + label(action, entry.at(List.of(action)).orElseThrow()) + ")");
    }

    private String label(String key, YamlValue value) {
        return key + ": " + file.source(value).replaceAll("\\s+", " ");
    }

    private List<YamlValue> entries() {
        return at(FAULTS).map(YamlValue::list).orElse(List.of());
    }

    private Optional<YamlValue> at(String... keys) {
        return file.root().at(List.of(keys));
    }
}
