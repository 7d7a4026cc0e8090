package io.sunder.harness.campaign.shrink;

import io.sunder.harness.io.yaml.YamlLayout;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The faults, steps and settings of a scenario's document, which can be removed from it. Immutable. */
final class ScenarioParts {
    private static final String FAULTS = "faults";
    private static final String RACKS = "racks";
    private static final String WORKLOAD = "workload";
    private static final String WORKLOAD_NAME = "workload.name";

    /** Only locates the programs of an application, so it is no part. */
    private static final String DIRECTORY = "workload.directory";

    private static final Pattern RACK_ROLE = Pattern.compile("\\brack\\(([^()]+)\\)");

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
    record Part(String label, PartKind kind, YamlValue value) {
        String path() {
            return ScenarioDocument.pathOf(value);
        }

        /**
         * Returns whether this has a path, or lies inside the list item with that path. Other prefixes do not count:
         * keys may contain dots, so {@code a.b} need not lie inside {@code a}.
         */
        boolean isAtOrInside(String other) {
            return path().equals(other) || (other.endsWith("]") && path().startsWith(other));
        }
    }

    private final ScenarioDocument file;
    private final Scenario scenario;
    private final FaultReferences references;
    private final List<Part> parts = new ArrayList<>();
    private final List<Part> durations = new ArrayList<>();

    ScenarioParts(Scenario original, FaultTimes times) {
        this.scenario = withRepetitionsWrittenOut(original);
        this.file = scenario.document();
        this.references = new FaultReferences(scenario, times);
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

    /** Gives each injection of a repeated fault an entry, so that it can be removed by itself. */
    private static Scenario withRepetitionsWrittenOut(Scenario scenario) {
        ScenarioDocument document = scenario.document();
        boolean repeats = document.at(FAULTS).map(YamlValue::list).orElse(List.of()).stream()
                .anyMatch(entry -> entry.map().containsKey("repeat"));
        return repeats
                ? document.withSchedule(scenario.schedule(), scenario.limits().time())
                        .compile()
                : scenario;
    }

    /** Returns the faults and steps, and then the settings, each in the order of the file. */
    List<Part> parts() {
        return List.copyOf(parts);
    }

    /** Returns the faults and steps. */
    List<Part> faults() {
        return parts().subList(0, entries().size());
    }

    /** Returns the durations of the faults and the waits, and the time limit, as far as they are written. */
    List<Part> durations() {
        return List.copyOf(durations);
    }

    private void addDurations() {
        for (Part entry : faults()) {
            Stream.of("for", "restart-after", "wait")
                    .flatMap(key -> entry.value.at(List.of(key)).filter(YamlValue::isScalar).stream())
                    .forEach(time -> durations.add(new Part(entry.label, PartKind.FAULT, time)));
        }
        file.at("time-limit").ifPresent(limit -> durations.add(new Part("time-limit", PartKind.SETUP, limit)));
    }

    /** Returns these parts, and those that cannot remain without them. */
    Set<Part> withDependents(Collection<Part> removed) {
        Set<String> paths = removed.stream().map(Part::path).collect(Collectors.toCollection(HashSet::new));
        paths.addAll(references.dependentSteps(paths));
        if (paths.contains(RACKS)
                && file.at(WORKLOAD_NAME)
                        .filter(name -> name.is("follower-read"))
                        .isPresent()) {
            paths.add(WORKLOAD_NAME);
        }
        if (paths.contains(WORKLOAD_NAME)) {
            Set<String> keys =
                    new HashSet<>(file.at(WORKLOAD).orElseThrow().map().keySet());
            Workload.byDefault().settings().forEach(setting -> keys.remove(setting.key()));
            keys.forEach(key -> paths.add(WORKLOAD + "." + key));
        }
        return parts.stream()
                .filter(part -> paths.stream().anyMatch(part::isAtOrInside))
                .collect(Collectors.toSet());
    }

    /** Like {@link #without(Collection, Map)}, with the same durations. */
    ScenarioDocument without(Collection<Part> removed) {
        return without(removed, Map.of());
    }

    /**
     * Returns the document without some parts and their {@linkplain #withDependents dependents}, and without an
     * expected verdict, which was about the whole file. It may be invalid.
     *
     * @param times new values for some of the {@link #durations}
     */
    ScenarioDocument without(Collection<Part> removed, Map<Part, Duration> times) {
        Set<String> paths = withDependents(removed).stream().map(Part::path).collect(Collectors.toSet());
        ScenarioDocument edited = file;
        for (Map.Entry<Part, Duration> time : times.entrySet()) {
            edited = edited.with(time.getKey().path(), time.getValue());
        }
        edited = references.adjust(edited, paths);
        // The last is removed first, so that the others keep their paths.
        for (Part part : parts.reversed()) {
            edited = (paths.contains(part.path()) && !part.path().equals(RACKS)) ? edited.without(part.path()) : edited;
        }
        edited = paths.contains(WORKLOAD_NAME) ? edited.without(DIRECTORY) : edited;
        if (paths.contains(RACKS)) {
            edited = withBrokersForRacks(edited).without(RACKS);
        }
        for (YamlValue value : Stream.concat(
                        file.at("expect").stream(),
                        file.at("nodes").stream().flatMap(names -> names.children().stream()))
                .toList()) {
            ScenarioDocument smaller = edited.without(ScenarioDocument.pathOf(value));
            edited = smaller.compileIfValid().isPresent() ? smaller : edited;
        }
        return edited;
    }

    /** Replaces each role {@code rack(NAME)} with the ids of the brokers in that rack. */
    private static ScenarioDocument withBrokersForRacks(ScenarioDocument original) {
        List<String> racks = original.compileIfValid().map(Racks::of).orElse(List.of());
        ScenarioDocument edited = original;
        // The last comes first, because a role in a list may become several items.
        for (YamlValue role : original.scalars(FAULTS, "nodes").reversed()) {
            Matcher rack = RACK_ROLE.matcher(role.text());
            String path = ScenarioDocument.pathOf(role);
            if (rack.matches() && brokersIn(rack.group(1), racks).size() > 1) {
                edited = withItems(edited, path, brokersIn(rack.group(1), racks));
            } else {
                edited = edited.with(path, rack.replaceAll(one -> String.join(", ", brokersIn(one.group(1), racks))));
            }
        }
        return edited;
    }

    private static List<String> brokersIn(String rack, List<String> racks) {
        return IntStream.rangeClosed(1, racks.size())
                .filter(id -> racks.get(id - 1).equals(rack))
                .mapToObj(Integer::toString)
                .toList();
    }

    /** Replaces a word with a list, or an item of a list with several. */
    private static ScenarioDocument withItems(ScenarioDocument document, String path, List<String> items) {
        String list = path.replaceFirst("\\[\\d+]$", "");
        return document.with(
                list,
                document.at(list).orElseThrow().oneOrList().stream()
                        .flatMap(item ->
                                ScenarioDocument.pathOf(item).equals(path) ? items.stream() : Stream.of(item.text()))
                        .toList());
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
        } else if (!ScenarioDocument.pathOf(value).equals(DIRECTORY)) {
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

    private static String label(String key, YamlValue value) {
        return key + ": " + YamlLayout.inline(value);
    }

    private List<YamlValue> entries() {
        return file.at(FAULTS).map(YamlValue::list).orElse(List.of());
    }
}
