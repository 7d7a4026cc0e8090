package io.sunder.testkit.corpus;

import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Joins two scenarios with the same kind of workload, so that the faults of both hit the same partitions. */
final class ScenarioSequence {
    /** The time for the elections between the two parts. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final List<String> LIMITS = List.of(
            "after-last-heal",
            "recovery-limit",
            "min-acknowledged",
            "unavailable-limit",
            "max-unavailable",
            "max-send-latency",
            "max-follower-lag",
            "max-out-of-isr",
            "max-catch-up",
            "trace-limit-mb",
            "allow-missing-evidence",
            "unchecked-settings");

    private ScenarioSequence() {}

    /** Returns a scenario with the settings and topics that it lacks taken from another one. */
    static Scenario withSettingsOf(Scenario scenario, Scenario other) {
        Map<String, TopicSpec> topics = new LinkedHashMap<>();
        scenario.topics().forEach(topic -> topics.put(topic.name(), topic));
        other.topics()
                .forEach(topic -> topics.merge(
                        topic.name(), topic, (own, more) -> own.withConfig(union(own.config(), more.config()))));
        WorkloadSettings own = scenario.workload();
        WorkloadSettings more = other.workload();
        return scenario.inFull()
                .withTopics(List.copyOf(topics.values()))
                .with(
                        "controllers",
                        Math.max(
                                scenario.cluster().controllers(),
                                other.cluster().controllers()))
                .with(
                        "properties",
                        union(scenario.cluster().properties(), other.cluster().properties()))
                .withWorkload(new WorkloadSettings(own.kind(), union(own.values(), more.values()))
                        .with(Workload.PRODUCER, union(own.get(Workload.PRODUCER), more.get(Workload.PRODUCER))))
                .compile();
    }

    private static <K, V> Map<K, V> union(Map<K, V> preferred, Map<K, V> others) {
        Map<K, V> all = new LinkedHashMap<>(others);
        all.putAll(preferred);
        return all;
    }

    /**
     * Returns {@code base} with the faults of {@code first} and, after its time limit, those of {@code second}. The
     * initial leaders are elected in between. All faults are optional, since the first part can spoil the second.
     */
    static Scenario of(Scenario base, Scenario first, Scenario second) {
        Duration boundary = first.limits().time();
        Duration start = boundary.plus(PAUSE);
        List<FaultSpec> faults = new ArrayList<>();
        for (FaultSpec fault : first.faults()) {
            Duration remaining = boundary.minus(fault.anchor().earliestTime());
            faults.add(fault.lastsToTheEnd() ? fault.withDuration(remaining) : fault);
        }
        for (TopicSpec topic : base.topics()) {
            if (!topic.replicas().isEmpty()) {
                Selector leader = new Selector.ById(topic.replicas().get(0).get(0));
                faults.add(new FaultSpec(
                        "leader-of-" + topic.name(), boundary, PAUSE, new ElectFault(topic.name() + "-0", leader)));
            }
        }
        for (FaultSpec fault : second.faults()) {
            // Only default ids occur in both parts, and no fault waits for one of those.
            boolean taken = first.faults().stream().anyMatch(other -> other.id().equals(fault.id()));
            faults.add(new FaultSpec(
                    taken ? "second-" + fault.id() : fault.id(),
                    later(fault.anchor(), start),
                    fault.duration(),
                    fault.fault()));
        }
        Map<String, Object> limits = ScenarioWriter.entries(second);
        ScenarioDocument joined = base.inFull()
                .withFaults(
                        faults.stream().map(fault -> fault.withOptional(true)).toList(),
                        start.plus(second.limits().time()));
        for (String key : LIMITS) {
            joined = limits.containsKey(key) ? joined.with(key, limits.get(key)) : joined.without(key);
        }
        return joined.compile();
    }

    private static Anchor later(Anchor anchor, Duration by) {
        return anchor instanceof Anchor.On on
                ? new Anchor.On(
                        on.condition(),
                        on.notBefore().plus(by),
                        on.delay(),
                        on.within().plus(by))
                : new Anchor.At(anchor.earliestTime().plus(by));
    }
}
