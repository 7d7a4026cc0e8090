package io.sunder.extension.assess;

import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Looks up the settings of a scenario before it runs. What the scenario does not state has Kafka's default. */
record Settings(Scenario scenario) {

    static final String MIN_ISR = "min.insync.replicas";
    static final String UNCLEAN = "unclean.leader.election.enable";
    static final String OFFSETS_REPLICAS = "offsets.topic.replication.factor";
    static final String TRANSACTION_REPLICAS = "transaction.state.log.replication.factor";
    static final String TRANSACTION_MIN_ISR = "transaction.state.log.min.isr";

    /** The number of replicas, voters or zones with which one may fail. */
    static final int SOUND_COUNT = 3;

    /** Returns the values that the nodes state for a setting, or else its default. */
    List<String> ofNodes(String name) {
        List<String> stated = scenario.cluster().properties().entrySet().stream()
                .filter(property -> ClusterSpec.name(property.getKey()).equals(name))
                .map(property -> property.getValue().strip())
                .toList();
        return stated.isEmpty()
                ? KafkaDefinitions.BROKER.defaultOf(name).stream().toList()
                : stated;
    }

    long lowest(String name) {
        return numbers(name).min().orElseThrow();
    }

    long highest(String name) {
        return numbers(name).max().orElseThrow();
    }

    private LongStream numbers(String name) {
        return ofNodes(name).stream().mapToLong(Long::parseLong);
    }

    String ofProducer(String name) {
        return valueIn(scenario.workload().get(Workload.PRODUCER), name, KafkaDefinitions.PRODUCER);
    }

    /** Returns by how much a number of the producer exceeds its default; negative if it is lower. */
    long producerExcess(String name) {
        return Long.parseLong(ofProducer(name)) - Long.parseLong(valueIn(Map.of(), name, KafkaDefinitions.PRODUCER));
    }

    /** Returns by how much the highest value of the nodes exceeds the default; negative if it is lower. */
    long nodeExcess(String name) {
        return highest(name) - Long.parseLong(valueIn(Map.of(), name, KafkaDefinitions.BROKER));
    }

    private static String valueIn(Map<String, String> stated, String name, KafkaDefinitions known) {
        return stated.containsKey(name)
                ? stated.get(name).strip()
                : known.defaultOf(name).orElseThrow();
    }

    /** Returns whether the controllers share their processes with brokers. */
    boolean isCombined() {
        return Topology.isCombined(scenario.cluster().properties());
    }
}
