package io.sunder.harness.run;

import io.sunder.harness.fault.RunningTopics;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.client.CurrentPartitions;
import io.sunder.workloads.client.PartitionNames;
import java.util.ArrayList;
import java.util.List;

/** Passes the changes that faults make to the run's topics on to its clients. */
final class ChangingTopics implements RunningTopics {
    private final List<String> planned;
    private final CurrentPartitions current;

    ChangingTopics(Scenario scenario) {
        this.planned = scenario.plannedPartitions();
        List<String> absent = new ArrayList<>(planned);
        absent.removeAll(scenario.partitions());
        this.current = new CurrentPartitions(absent);
    }

    /** Returns the state that the clients follow. */
    CurrentPartitions current() {
        return current;
    }

    /** Returns the partitions of all topics that exist now. */
    List<String> partitions() {
        return planned.stream().filter(current::exists).toList();
    }

    @Override
    public List<String> partitions(String topic) {
        return planned(topic).stream().filter(current::exists).toList();
    }

    private List<String> planned(String topic) {
        return planned.stream()
                .filter(partition -> PartitionNames.topic(partition).equals(topic))
                .toList();
    }

    @Override
    public int maxPartitions(String topic) {
        return planned(topic).size();
    }

    @Override
    public void grown(String topic, int count) {
        current.added(planned(topic).subList(0, count));
    }
}
