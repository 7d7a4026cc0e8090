package io.sunder.harness.run.phase;

import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.RunningTopics;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.admin.ShareGroupStart;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.PartitionName;
import io.sunder.workloads.client.CurrentPartitions;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;

/** Passes the changes that faults make to the run's topics on to its clients and observers. */
final class ChangingTopics implements RunningTopics {
    private final List<String> planned;
    private final CurrentPartitions current;
    private final List<TopicSpec> specs;
    private final Optional<ShareGroupStart> shareGroup;
    private volatile Optional<TopicRecreation.Run> run = Optional.empty();

    ChangingTopics(Scenario scenario, ClusterAdmin admin) {
        WorkloadSettings workload = scenario.workload();
        boolean shares = workload.kind().coordinatorTopics().contains(Topic.SHARE_GROUP_STATE_TOPIC_NAME)
                && workload.get(Workload.CONSUMERS) > 0;
        this.shareGroup = shares ? Optional.of(new ShareGroupStart(admin, workload.group())) : Optional.empty();
        this.specs = scenario.topics();
        this.planned = scenario.plannedPartitions();
        List<String> absent = new ArrayList<>(planned);
        absent.removeAll(scenario.partitions());
        this.current = new CurrentPartitions(absent);
    }

    /** Lets faults recreate topics. The workload must be the only source of client operations. */
    void allowRecreation(TopicRecreation.Run parts) {
        run = Optional.of(parts);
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
                .filter(partition -> PartitionName.topicOf(partition).equals(topic))
                .toList();
    }

    @Override
    public int maxPartitions(String topic) {
        return planned(topic).size();
    }

    @Override
    public boolean isReadyToGrow() {
        return shareGroup.map(group -> group.isStored(partitions())).orElse(true);
    }

    @Override
    public void prepareToGrow() {
        shareGroup.ifPresent(group -> group.reset("latest"));
    }

    @Override
    public void grown(String topic, int count) {
        current.added(planned(topic).subList(0, count));
    }

    @Override
    public String historyName(String partition) {
        return current.historyName(partition);
    }

    @Override
    public Recreation recreation(String topic) {
        TopicSpec spec = specs.stream()
                .filter(one -> one.name().equals(topic))
                .findFirst()
                .orElseThrow();
        return new TopicRecreation(
                run.orElseThrow(
                        () -> new FaultException("the run has clients of its own, which Sunder cannot replace")),
                current,
                spec.withPartitions(partitions(topic).size()),
                shareGroup);
    }
}
