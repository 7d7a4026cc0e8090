package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.workloads.workload.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A change of a configuration that may prevent a loss or a lasting outage. Each undoes one clause with which the
 * contract permits the damage; see {@code docs/explanation/contract.md}. It becomes advice only once a run has shown
 * that it works.
 *
 * @param text follows the word "with"
 * @param setting the name under which the user's files have the present value
 */
record Remedy(String text, String setting, Predicate<FailureRun> mayHelp, UnaryOperator<Configuration> change) {

    private static final int SOUND_COUNT = 3;
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final String FLUSH = "log.flush.interval.messages";
    private static final String OFFSETS_REPLICAS = "offsets.topic.replication.factor";

    private static final Remedy THREE_REPLICAS = of(
            "3 replicas, also for the offsets, and " + MIN_ISR + "=2",
            Configuration.FEW_REPLICAS,
            run -> (run.failure().has(Effect.DATA_LOSS) || (run.lost() == 0 && run.hasLastingWriteOutage()))
                    && any(run, topic -> topic.replicationFactor() < SOUND_COUNT),
            Remedy::withThreeReplicas);

    private static final Remedy THREE_CONTROLLERS = of(
            "three controllers",
            "",
            run -> (run.scenario().sparesOnlyMetadataLog() || (run.lost() == 0 && run.hasLastingWriteOutage()))
                    && scenario(run).cluster().controllers() < SOUND_COUNT,
            Remedy::withThreeControllers);

    /** The most specific first. */
    private static final List<Remedy> AGAINST_LOSS = List.of(
            new Remedy(
                    "persistent storage",
                    "",
                    run -> run.scenario().losesEphemeralDisk(),
                    Configuration::withPersistentStorage),
            of(
                    FLUSH + "=1, so that each write waits for an fsync",
                    FLUSH,
                    run -> run.failure().has(Effect.POWER_LOSS) && any(run, topic -> topic.flushMessages() > 1),
                    scenario -> everywhere(scenario, FLUSH, "flush.messages", "1")),
            THREE_REPLICAS,
            of("acks=all", "acks", run -> any(run, topic -> topic.acks() != Acks.ALL), Remedy::withAcksAll),
            of(
                    UNCLEAN + "=false",
                    UNCLEAN,
                    run -> run.lost() > 0 && any(run, Contract::uncleanLeaderElection),
                    scenario -> everywhere(scenario, UNCLEAN, UNCLEAN, "false")),
            minIsrOfTwo(run -> run.lost() > 0 && any(run, topic -> topic.minInsyncReplicas() < 2)),
            of(
                    "Kafka " + ApacheKafka.DEFAULT_VERSION + ", which has eligible leader replicas",
                    "",
                    run -> run.lost() > 0
                            && run.failure().has(Effect.DATA_LOSS)
                            && any(run, topic -> !topic.eligibleLeaderReplicas()),
                    scenario -> scenario.withTarget("kafka:" + ApacheKafka.DEFAULT_VERSION)
                            .withCluster(scenario.cluster().withoutFeatures())),
            THREE_CONTROLLERS);

    private static final List<Remedy> AGAINST_OUTAGE = List.of(
            THREE_REPLICAS,
            minIsrOfTwo(
                    run -> run.hasLastingWriteOutage() && any(run, topic -> topic.minInsyncReplicas() >= SOUND_COUNT)),
            of(
                    "a third zone",
                    "broker.rack",
                    run -> run.failure().selectors().anyMatch(Selector.ByRack.class::isInstance)
                            && Set.copyOf(Racks.of(scenario(run))).size() < SOUND_COUNT,
                    Remedy::withThreeZones),
            THREE_CONTROLLERS,
            of(
                    OFFSETS_REPLICAS + "=3",
                    OFFSETS_REPLICAS,
                    run -> hasFewOffsetReplicas(scenario(run)),
                    scenario -> everywhere(withThreeBrokers(scenario), OFFSETS_REPLICAS, "", "3")));

    private static Remedy minIsrOfTwo(Predicate<FailureRun> mayHelp) {
        return of(
                MIN_ISR + "=2 on all brokers and controllers",
                MIN_ISR,
                mayHelp,
                scenario -> everywhere(scenario, MIN_ISR, MIN_ISR, "2"));
    }

    private static Remedy of(
            String text, String setting, Predicate<FailureRun> mayHelp, UnaryOperator<Scenario> change) {
        return new Remedy(
                text, setting, mayHelp, configuration -> configuration.with(change.apply(configuration.scenario())));
    }

    /** Returns the next remedy for a run that has lost records, or was permitted to. */
    static Optional<Remedy> againstLoss(FailureRun run, List<Remedy> tried) {
        return first(AGAINST_LOSS, run, tried);
    }

    /** Returns the next remedy for a lasting outage; empty if the run has none. */
    static Optional<Remedy> againstOutage(FailureRun run, List<Remedy> tried) {
        return run.hasLastingOutage() ? first(AGAINST_OUTAGE, run, tried) : Optional.empty();
    }

    private static Optional<Remedy> first(List<Remedy> remedies, FailureRun run, List<Remedy> tried) {
        return remedies.stream()
                .filter(remedy -> !tried.contains(remedy) && remedy.mayHelp.test(run))
                .findFirst();
    }

    /** Returns a text such as {@code acks=all (producer.properties:4)}. */
    String describe(Configuration original) {
        return text
                + Optional.ofNullable(original.origins().get(setting))
                        .map(origin -> " (" + origin + ")")
                        .orElse("");
    }

    private static Scenario scenario(FailureRun run) {
        return run.scenario().configuration().scenario();
    }

    private static boolean any(FailureRun run, Predicate<Contract> test) {
        return run.damage().stream()
                .flatMap(damage -> damage.contracts().stream())
                .anyMatch(test);
    }

    private static boolean hasFewOffsetReplicas(Scenario scenario) {
        return scenario.cluster().brokers() < SOUND_COUNT
                || scenario.cluster().properties().entrySet().stream()
                        .anyMatch(
                                property -> ClusterSpec.name(property.getKey()).equals(OFFSETS_REPLICAS)
                                        && Set.of("1", "2").contains(property.getValue()));
    }

    /** Sets a property on all nodes, and removes the setting with which a topic overrides it. */
    private static Scenario everywhere(Scenario scenario, String property, String topicSetting, String value) {
        Map<String, String> properties = new HashMap<>(scenario.cluster().properties());
        properties.keySet().removeIf(key -> ClusterSpec.name(key).equals(property));
        properties.put(property, value);
        return scenario.withCluster(scenario.cluster().withProperties(properties))
                .withTopics(scenario.topics().stream()
                        .map(topic -> {
                            Map<String, String> config = new HashMap<>(topic.config());
                            config.remove(topicSetting);
                            return topic.withConfig(config);
                        })
                        .toList());
    }

    private static Scenario withAcksAll(Scenario scenario) {
        Map<String, String> producer = new HashMap<>(scenario.workload().get(Workload.PRODUCER));
        producer.put("acks", "all");
        return scenario.withWorkload(scenario.workload().with(Workload.PRODUCER, producer));
    }

    /** A new broker gets the settings of the first. If the brokers are in racks, it gets a new one. */
    private static Scenario withThreeBrokers(Scenario scenario) {
        Map<String, String> properties = new HashMap<>(scenario.cluster().properties());
        for (int id = scenario.cluster().brokers() + 1; id <= SOUND_COUNT; id++) {
            copySettings(properties, 1, id);
            properties.replace("broker.rack@" + id, "new-zone-" + id);
        }
        return scenario.withCluster(scenario.cluster()
                .withBrokers(Math.max(SOUND_COUNT, scenario.cluster().brokers()))
                .withProperties(properties));
    }

    private static void copySettings(Map<String, String> properties, int from, int to) {
        Map.copyOf(properties).forEach((key, value) -> {
            if (key.endsWith("@" + from)) {
                properties.put(ClusterSpec.name(key) + "@" + to, value);
            }
        });
    }

    /** With a minimum ISR of 2 on the nodes, the offsets topic needs the replicas too. */
    private static Scenario withThreeReplicas(Scenario scenario) {
        Scenario larger =
                everywhere(everywhere(withThreeBrokers(scenario), OFFSETS_REPLICAS, "", "3"), MIN_ISR, MIN_ISR, "2");
        return larger.withTopics(larger.topics().stream()
                .map(topic ->
                        topic.replicationFactor() < SOUND_COUNT ? topic.withReplicationFactor(SOUND_COUNT) : topic)
                .toList());
    }

    private static Scenario withThreeZones(Scenario scenario) {
        Scenario larger = withThreeBrokers(scenario);
        Map<String, String> racks = new HashMap<>();
        for (int id = 1; id <= larger.cluster().brokers(); id++) {
            racks.put("broker.rack@" + id, "zone-" + ((id - 1) % SOUND_COUNT + 1));
        }
        return larger.withProperties(racks);
    }

    private static Scenario withThreeControllers(Scenario scenario) {
        Scenario larger = FailureScenario.isCombined(scenario) ? withThreeBrokers(scenario) : scenario;
        Map<String, String> properties = new HashMap<>(larger.cluster().properties());
        for (int index = larger.cluster().controllers(); index < SOUND_COUNT; index++) {
            copySettings(properties, Node.FIRST_CONTROLLER, Node.FIRST_CONTROLLER + index);
        }
        return larger.withCluster(larger.cluster().withControllers(SOUND_COUNT).withProperties(properties));
    }
}
