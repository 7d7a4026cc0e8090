package io.sunder.harness.run;

import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.nemesis.Anchor;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.nemesis.StruckFault;
import io.sunder.harness.run.RunSettings.Containers;
import io.sunder.harness.run.RunSettings.RuntimeKind;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.yaml.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes down what really was: the scenario with every setting in force, its replicas where they lay, and the faults that
 * struck, when and whom. Each fault that was planned in other words (a role, an event) tells those too, since they carry over
 * better to a run in which elections go another way. {@link RecordedSchedule} reads it back.
 */
public final class ScheduleFile {
    private static final Duration READY = Duration.ofSeconds(60);

    private final Scenario planned;
    private final Map<String, Object> told;

    /**
     * @param settings what was run, with the faults that chance drew
     * @param replicas where the cluster has put those of a partition, the first leader first: that decides what a fault on it means
     */
    ScheduleFile(RunSettings settings, Function<String, List<Integer>> replicas) {
        this.planned = settings.scenario()
                .withTopics(settings.scenario().topics().stream()
                        .map(topic -> placed(topic, replicas))
                        .toList())
                .withTarget(settings.cluster().target().toString());
        this.told = told(settings);
    }

    /** A topic with its replicas as they are; one of which not every partition is known stays as it is. */
    private static TopicSpec placed(TopicSpec topic, Function<String, List<Integer>> replicas) {
        List<List<Integer>> placed = topic.keys()
                .map(replicas)
                .filter(ids -> ids.size() == topic.replicationFactor())
                .toList();
        return placed.size() == topic.partitions() ? topic.withReplicas(placed) : topic;
    }

    /**
     * The YAML.
     *
     * @param length how long a run has to go on to be like this one
     */
    String text(List<StruckFault> struck, Duration length) {
        Scenario scenario = planned.withLimits(planned.limits().withTime(length));
        Map<String, FaultSpec> words =
                scenario.faults().stream().collect(Collectors.toMap(FaultSpec::id, fault -> fault));
        List<Map<String, Object>> faults = new ArrayList<>();
        List<Map<String, Object>> never = new ArrayList<>();
        for (StruckFault fault : struck) {
            if (fault.fault().isPresent()) {
                faults.add(entry(fault, words.getOrDefault(fault.id(), byHand(fault, length)), length));
            } else {
                never.add(neverStruck(fault));
            }
        }
        Map<String, Object> more = new LinkedHashMap<>();
        if (!never.isEmpty()) {
            more.put("never-struck", never);
        }
        more.put("run", told);
        return RecordedSchedule.text(scenario, faults, more);
    }

    /** One that nobody planned: as if it had been, for the time at which it struck. */
    private static FaultSpec byHand(StruckFault fault, Duration length) {
        return new FaultSpec(fault.id(), fault.began(), length, fault.fault().orElseThrow());
    }

    private static Map<String, Object> entry(StruckFault fault, FaultSpec planned, Duration limit) {
        FaultSpec concrete = concrete(fault, planned, limit);
        Map<String, Object> entry =
                new LinkedHashMap<>(concrete.withoutSecrets().yaml(limit));
        if (planned.anchor() instanceof Anchor.On || !planned.fault().equals(concrete.fault())) {
            Anchor anchor = planned.anchor().until(limit);
            FaultSpec words =
                    new FaultSpec(planned.id(), anchor, planned.lasts(), planned.fault(), concrete.optional());
            entry.put("planned", words.withoutSecrets().yaml(limit));
        }
        fault.trigger().ifPresent(seen -> entry.put("trigger", seen));
        entry.put("targets", fault.targets());
        fault.witness().ifPresent(words -> entry.put("witness", words));
        fault.problem().ifPresent(words -> entry.put("problem", words));
        return entry;
    }

    /** A fault without a witness had no effect: a replay may do without it. */
    private static FaultSpec concrete(StruckFault fault, FaultSpec planned, Duration limit) {
        if (planned.atStart()) {
            return new FaultSpec(
                    planned.id(),
                    planned.anchor(),
                    planned.lasts(),
                    planned.fault(),
                    planned.optional() || fault.witness().isEmpty());
        }
        Duration last = limit.minusMillis(1);
        Duration began = fault.began().compareTo(last) < 0 ? fault.began() : last;
        return new FaultSpec(
                fault.id(),
                new Anchor.At(began),
                fault.ended().map(end -> end.minus(fault.began())).orElse(planned.lasts()),
                fault.fault().orElse(planned.fault()),
                planned.optional() || fault.witness().isEmpty());
    }

    private static Map<String, Object> neverStruck(StruckFault fault) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("id", fault.id());
        entry.put("kind", fault.kind());
        entry.put("problem", fault.problem().orElse("the run ended before it began"));
        return entry;
    }

    /** What a run was told besides its scenario. */
    private static Map<String, Object> told(RunSettings settings) {
        Map<String, Object> entries = new LinkedHashMap<>();
        entries.put("runtime", settings.containers().runtime().name().toLowerCase(Locale.ROOT));
        entries.put("toxiproxy", settings.engine().inWords());
        entries.put("ready-timeout", DurationText.format(settings.readyTimeout()));
        ImageSettings images = settings.containers().images();
        images.kafka().ifPresent(name -> entries.put("kafka", name));
        images.targetBroker().ifPresent(name -> entries.put("target-broker", name));
        images.toxiproxy().ifPresent(name -> entries.put("toxiproxy-image", name));
        return entries;
    }

    /**
     * Settings for a run like the one that these entries are of.
     *
     * @param kept the entries of {@code run} in its {@code schedule.yaml}; what is missing has the values that {@code sunder run} takes
     * @param scenario what is to be run
     * @param text its YAML
     * @param store the folder of all runs
     * @throws RunException if an entry makes no sense
     */
    public static RunSettings like(Map<String, String> kept, Scenario scenario, String text, Path store) {
        Map<String, String> images = new LinkedHashMap<>();
        copy(kept, "kafka", images, "kafka");
        copy(kept, "target-broker", images, "target-broker");
        copy(kept, "toxiproxy-image", images, "toxiproxy");
        return new RunSettings(
                scenario,
                text,
                store,
                LinkEngine.of(kept.getOrDefault("toxiproxy", "fitting")),
                DurationText.parse(kept.getOrDefault("ready-timeout", "")).orElse(READY),
                new Containers(runtime(kept.getOrDefault("runtime", "process")), images(images, scenario)));
    }

    private static ImageSettings images(Map<String, String> named, Scenario scenario) {
        return ImageSettings.of(named, scenario.cluster().images(), Map.of());
    }

    private static void copy(Map<String, String> from, String key, Map<String, String> to, String name) {
        if (from.containsKey(key)) {
            to.put(name, from.get(key));
        }
    }

    private static RuntimeKind runtime(String word) {
        for (RuntimeKind kind : RuntimeKind.values()) {
            if (kind.name().toLowerCase(Locale.ROOT).equals(word)) {
                return kind;
            }
        }
        throw new RunException("the run's schedule names a runtime '" + word + "', which there is not");
    }
}
