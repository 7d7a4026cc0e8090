package io.sunder.harness.run.part;

import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Creates the topic of a workload's {@code idle-partitions}. Its followers keep fetching, so with a partition for each
 * broker, every link between brokers has traffic, and a fault on it has a witness.
 */
public final class IdlePartitions implements RunPart {
    private static final String TOPIC = "sunder-idle";

    @Override
    public List<Mismatch> validate(Scenario scenario, Capabilities cluster) {
        return scenario.startsNodes() || scenario.workload().get(Workload.IDLE_PARTITIONS) == 0
                ? List.of()
                : List.of(new Mismatch("its 'idle-partitions' needs a cluster that Sunder starts"));
    }

    @Override
    public void prepare(Scenario scenario, ClusterAdmin admin) throws InterruptedException {
        List<Integer> order = new ArrayList<>(admin.brokers().numbers());
        List<List<Integer>> replicas = new ArrayList<>();
        while (replicas.size() < scenario.workload().get(Workload.IDLE_PARTITIONS)) {
            replicas.add(List.copyOf(order));
            Collections.rotate(order, -1);
        }
        if (!replicas.isEmpty()) {
            var topic = new TopicSpec(TOPIC, replicas.size(), order.size(), replicas, Map.of());
            new RunTopics(admin.brokers()).ensureCreated(List.of(topic), false);
        }
    }
}
