package io.sunder.harness.hunt;

import io.sunder.harness.hunt.EpisodeLoad.Clients;
import io.sunder.harness.hunt.EpisodePlan.Strike;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * What a hunt is asked to do.
 *
 * @param target as {@code --target} takes it
 * @param properties node properties, over the hunt's own
 * @param faults patterns that are drawn beside the hunt's own, written as in {@code faults.txt}
 * @param budget after this time no episode begins
 * @param jobs how many clusters are up at a time
 * @param guided whether plans that reached something new are mutated; else all are drawn afresh, and coverage is not measured
 * @param known anomalies that are expected: they are listed, but are no findings
 * @param firstOnly whether it ends at the first violation, without shrinking it
 */
public record HuntSettings(
        String target,
        Map<String, String> properties,
        List<String> faults,
        Duration budget,
        int jobs,
        long seed,
        boolean guided,
        Set<AnomalyKind> known,
        boolean firstOnly,
        Path folder,
        Path corpus) {
    /** A pattern is filled so often, so that a mistake in one of its choices shows at once. */
    private static final int FILLINGS = 50;

    /**
     * Tries the patterns that were given, before anything is started.
     *
     * @throws IllegalArgumentException with a message for a person if one gives no fault, or a fault that the target can't take
     */
    public void requireFaults() {
        RandomGenerator random = Clock.system().chance(seed, 0);
        for (String pattern : faults) {
            Stream.generate(() -> FaultPatterns.filled(pattern, random))
                    .limit(FILLINGS)
                    .distinct()
                    .forEach(fault -> {
                        try {
                            new EpisodePlan(
                                            new EpisodeLoad(Clients.TRANSACTIONS, Set.of()),
                                            List.of(new Strike(0, 1_000, pattern, fault)))
                                    .scenario("orders", target, cluster(), seed);
                        } catch (ScenarioException e) {
                            // The place in a scenario that the user never saw would not help.
                            String problem = String.valueOf(e.getMessage())
                                    .replaceFirst("^\\S+ (scenario\\.faults\\[0]\\.)?", "");
                            throw new IllegalArgumentException("--fault '" + fault + "': " + problem, e);
                        }
                    });
        }
    }

    /** Three brokers in three racks that fail over within a second. Of each timeout, some faults are shorter and some longer. */
    public ClusterSettings cluster() {
        Map<String, String> all = new TreeMap<>(Map.of(
                "broker.session.timeout.ms",
                "900",
                "broker.heartbeat.interval.ms",
                "100",
                "replica.lag.time.max.ms",
                "1000",
                "replica.socket.timeout.ms",
                "2000",
                "log.segment.delete.delay.ms",
                "1000",
                "replica.fetch.wait.max.ms",
                "200",
                "replica.selector.class",
                "org.apache.kafka.common.replica.RackAwareReplicaSelector",
                "broker.rack@1",
                "a",
                "broker.rack@2",
                "b",
                "broker.rack@3",
                "c"));
        all.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", "200");
        all.putAll(properties);
        return new ClusterSettings(3, 1, all, Map.of());
    }
}
