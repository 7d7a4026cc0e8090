package io.sunder.harness.run.plan;

import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes {@code schedule.yaml}: the scenario with its effective settings, the actual replica assignment, and the times
 * and targets of the injected faults. A fault planned by role or trigger also keeps that form, which replays better
 * when elections go differently. {@link RecordedSchedule} reads the file.
 */
public final class ScheduleFile {
    private final Scenario planned;
    private final Map<String, Object> runEntries;

    /**
     * Captures the settings and the replica assignment.
     *
     * @param settings the run's settings, including generated random faults
     * @param replicas returns the replicas of a partition, with the initial leader first; a fault's effect depends on
     *     them
     */
    public ScheduleFile(RunSettings settings, Function<String, List<Integer>> replicas) {
        this.planned = settings.scenario()
                .inRun(settings.scenario().topics().stream()
                        .map(topic -> placed(topic, replicas))
                        .toList());
        this.runEntries = runEntries(settings);
    }

    /** Returns the topic with its actual replica assignment, or unchanged if that of any partition is unknown. */
    private static TopicSpec placed(TopicSpec topic, Function<String, List<Integer>> replicas) {
        List<List<Integer>> placed = topic.partitionNames()
                .map(replicas)
                .filter(ids -> ids.size() == topic.replicationFactor())
                .toList();
        return placed.size() == topic.partitions() ? topic.withReplicas(placed) : topic;
    }

    /** Returns the YAML text. {@code length} is the time limit that a replay needs; {@code bound} has the names. */
    public String text(List<InjectedFault> injected, Duration length, Map<String, List<Integer>> bound) {
        boolean hasSteps = planned.schedule().hasSteps();
        List<FaultSpec> withManual = new ArrayList<>(planned.faults());
        Map<String, FaultSpec> specsById =
                planned.faults().stream().collect(Collectors.toMap(FaultSpec::id, fault -> fault));
        List<Map<String, Object>> faults = new ArrayList<>();
        List<Map<String, Object>> notInjected = new ArrayList<>();
        for (InjectedFault fault : injected) {
            if (fault.fault().isPresent()) {
                FaultSpec spec = specsById.getOrDefault(fault.id(), manualSpec(fault, length));
                faults.add(entry(fault, spec, length, !hasSteps));
                if (!specsById.containsKey(fault.id())) {
                    withManual.add(concrete(fault, spec, length));
                }
            } else {
                notInjected.add(notInjectedEntry(fault));
            }
        }
        Map<String, Object> file = ScenarioWriter.entries(ScenarioSecrets.masked(planned));
        file.remove("nemesis");
        file.putAll(YamlMapping.of(
                "target",
                planned.target().toString(),
                "time-limit",
                length,
                "faults",
                faults,
                "not-injected",
                YamlMapping.unless(List.of(), notInjected),
                RecordedSchedule.BOUND_NODES,
                boundNodes(bound),
                "run",
                runEntries));
        if (hasSteps) {
            // The recorded faults do not include the final waits, so the time limit must end their workload.
            file.remove("after-last-heal");
            file.put(RecordedSchedule.STEPS, steps(withManual, length));
        }
        // A replay draws names of its own.
        return planned.workload().names().removeFrom(ScenarioWriter.yaml(file));
    }

    /** Returns the scenario's {@code nodes} with ids in place of roles, if a limit refers to any of them. */
    private Optional<Map<String, Object>> boundNodes(Map<String, List<Integer>> bound) {
        List<NamedSelector> names = planned.schedule().nodes();
        Map<String, Object> nodes = new LinkedHashMap<>();
        names.forEach(name -> nodes.put(
                name.name(),
                bound.containsKey(name.name())
                        ? bound.get(name.name())
                        : name.role().yaml()));
        return names.stream().anyMatch(planned.limits()::refersTo) ? Optional.of(nodes) : Optional.empty();
    }

    /** Returns the planned steps with these faults, and the keys that end their workload. */
    private Map<String, Object> steps(List<FaultSpec> faults, Duration length) {
        Duration time = planned.limits().time();
        Optional<Duration> limit =
                planned.endsWithSteps() ? Optional.empty() : Optional.of(Collections.max(List.of(time, length)));
        return YamlMapping.of(
                "time-limit", limit,
                "after-last-heal", planned.limits().afterLastHeal(),
                "faults",
                        planned.schedule()
                                .withFaults(faults.stream()
                                        .map(FaultSpec::withoutSecrets)
                                        .toList())
                                .yaml(limit.orElse(time)));
    }

    /** Returns a specification for a manually injected fault, scheduled at its actual injection time. */
    private static FaultSpec manualSpec(InjectedFault fault, Duration length) {
        return new FaultSpec(fault.id(), fault.started(), length, fault.fault().orElseThrow());
    }

    private static Map<String, Object> entry(
            InjectedFault fault, FaultSpec planned, Duration limit, boolean keepsPlan) {
        FaultSpec concrete = concrete(fault, planned, limit);
        Map<String, Object> entry =
                new LinkedHashMap<>(concrete.withoutSecrets().yaml(limit));
        if (keepsPlan
                && (planned.anchor() instanceof Anchor.On || !planned.fault().equals(concrete.fault()))) {
            FaultSpec original =
                    planned.withAnchor(planned.anchor().until(limit)).withOptional(concrete.optional());
            entry.put("planned", original.withoutSecrets().yaml(limit));
        }
        fault.trigger().ifPresent(seen -> entry.put("trigger", seen));
        entry.put("targets", fault.targets());
        fault.witness().ifPresent(message -> entry.put("witness", message));
        fault.problem().ifPresent(message -> entry.put("problem", message));
        return entry;
    }

    /** Returns the fault with its actual time and targets. A fault without a witness becomes optional. */
    private static FaultSpec concrete(InjectedFault fault, FaultSpec planned, Duration limit) {
        boolean optional = planned.optional() || fault.witness().isEmpty();
        if (planned.atStart()) {
            return planned.withOptional(optional);
        }
        Duration last = limit.minusMillis(1);
        Duration start = fault.started().compareTo(last) < 0 ? fault.started() : last;
        Duration duration = fault.ended()
                .filter(end -> !planned.untilRecovered())
                .map(end -> end.minus(fault.started()))
                .orElse(planned.duration());
        return new FaultSpec(
                fault.id(),
                new Anchor.At(start),
                duration,
                fault.fault().orElseThrow(),
                optional,
                planned.untilRecovered());
    }

    private static Map<String, Object> notInjectedEntry(InjectedFault fault) {
        String problem = fault.problem().orElse("the run ended before it was injected");
        return YamlMapping.of("id", fault.id(), "kind", fault.kind(), "problem", problem);
    }

    /** Returns the run's settings other than the scenario. */
    private static Map<String, Object> runEntries(RunSettings settings) {
        ImageSettings images = settings.images();
        return YamlMapping.of(
                "format", RecordedSchedule.FORMAT.toString(),
                "runtime", settings.runtime().name(),
                "toxiproxy", settings.engine().text(),
                "ready-timeout", settings.readyTimeout(),
                "kafka", images.kafka(),
                "target-broker", images.targetBroker(),
                "toxiproxy-image", images.toxiproxy());
    }

    /**
     * Returns the settings for repeating a recorded run. The other parameters are those of {@link RunSettings}.
     *
     * @param recorded the entries of {@code run} in {@code schedule.yaml}; missing ones have their usual defaults
     * @throws RunException if an entry is invalid
     */
    public static RunSettings replaySettings(Map<String, String> recorded, Scenario scenario, Path store) {
        return new RunSettings(
                scenario,
                store,
                engine(recorded),
                DurationText.parse(recorded.getOrDefault("ready-timeout", ""))
                        .orElse(RunSettings.DEFAULT_READY_TIMEOUT),
                runtime(recorded),
                images(recorded, scenario, System.getenv()));
    }

    /**
     * Returns the entries of {@code run} with a user's choice. Another runtime than the run's has its default link
     * engine.
     */
    public static Map<String, String> overridden(Map<String, String> recorded, RuntimeChoice choice) {
        Map<String, String> entries = new LinkedHashMap<>(recorded);
        choice.runtime().filter(chosen -> !chosen.equals(runtime(recorded))).ifPresent(chosen -> {
            entries.put("runtime", chosen.name());
            entries.remove("toxiproxy");
        });
        choice.engine().ifPresent(engine -> entries.put("toxiproxy", engine.text()));
        choice.readyTimeout().ifPresent(timeout -> entries.put("ready-timeout", DurationText.format(timeout)));
        choice.images()
                .forEach((kind, image) -> entries.put(kind.equals("toxiproxy") ? "toxiproxy-image" : kind, image));
        return entries;
    }

    /** Returns whether the nodes of a recorded run came from a named image, other than that of this environment. */
    public static boolean hasNamedNodeImage(RecordedSchedule schedule) {
        ImageSettings used = images(schedule.run(), schedule.concrete(), System.getenv());
        ImageSettings usual = ImageSettings.of(System.getenv());
        return runtime(schedule.run()).mayUseImages()
                && !(used.kafka().equals(usual.kafka()) && used.targetBroker().equals(usual.targetBroker()));
    }

    /** Returns the privileges of any replay of a recorded run. */
    public static List<Privilege> privileges(RecordedSchedule schedule) {
        return Privileges.of(
                List.of(schedule.concrete(), schedule.planned()),
                engine(schedule.run()),
                images(schedule.run(), schedule.concrete(), Map.of()));
    }

    private static LinkEngine engine(Map<String, String> recorded) {
        String text = recorded.getOrDefault("toxiproxy", "auto");
        return LinkEngine.of(text)
                .orElseThrow(() -> new RunException("the run's schedule names an unknown engine '" + text + "'"));
    }

    private static ImageSettings images(
            Map<String, String> recorded, Scenario scenario, Map<String, String> environment) {
        Map<String, String> images = new LinkedHashMap<>();
        copy(recorded, "kafka", images, "kafka");
        copy(recorded, "target-broker", images, "target-broker");
        copy(recorded, "toxiproxy-image", images, "toxiproxy");
        return ImageSettings.of(images, scenario.cluster().images(), environment);
    }

    private static void copy(Map<String, String> from, String key, Map<String, String> to, String name) {
        if (from.containsKey(key)) {
            to.put(name, from.get(key));
        }
    }

    /** Returns the runtime among the entries of {@code run}, or throws {@link RunException} if it is unknown. */
    public static ClusterRuntime runtime(Map<String, String> recorded) {
        String name = recorded.getOrDefault("runtime", "process");
        try {
            return Runtimes.named(name);
        } catch (IllegalArgumentException e) {
            throw new RunException("the run's schedule names an unknown runtime '" + name + "'", e);
        }
    }
}
