package io.sunder.harness.run.recovery;

import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.observe.ClusterView;
import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.PartitionName;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether a cluster that lacks some replicas must still serve every client. */
public record Writability(Scenario scenario, Observer observer, RunTopics topics) {
    /**
     * Returns whether every partition of the scenario and of its coordinators has a leader and {@code
     * min.insync.replicas}. An internal topic that does not exist yet may need all brokers for its creation.
     */
    public boolean holds() throws InterruptedException {
        ClusterView view = observer.view();
        List<String> names = Stream.concat(
                        scenario.topics().stream().map(TopicSpec::name),
                        scenario.cluster().internalTopics(scenario.workload().kind()).stream())
                .toList();
        for (String topic : names) {
            List<PartitionView> partitions = view.partitions().keySet().stream()
                    .filter(name -> PartitionName.topicOf(name).equals(topic))
                    .flatMap(name -> view.partition(name).stream())
                    .toList();
            if (partitions.isEmpty() || !areWritable(topic, partitions)) {
                return false;
            }
        }
        return true;
    }

    private boolean areWritable(String topic, List<PartitionView> partitions) throws InterruptedException {
        int minIsr = Integer.parseInt(topics.configuration(topic).getOrDefault("min.insync.replicas", "1"));
        return partitions.stream()
                .allMatch(state -> state.leader().isPresent() && state.isr().size() >= minIsr);
    }
}
