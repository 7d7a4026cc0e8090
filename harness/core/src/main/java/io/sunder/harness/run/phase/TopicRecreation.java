package io.sunder.harness.run.phase;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.RunningTopics;
import io.sunder.harness.run.admin.AdminRequest;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.admin.ShareGroupStart;
import io.sunder.harness.run.observe.ObservedIncarnations;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.CurrentPartitions;
import io.sunder.workloads.client.PartitionNames;
import io.sunder.workloads.workload.RunningWorkload;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Deletes one topic and creates it again. Clients do not expose the topic id that an operation used. So each client
 * belongs to one incarnation: the old ones are closed before the topic is created, and the new ones start when no
 * running broker has the old one.
 */
final class TopicRecreation implements RunningTopics.Recreation {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(500);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** The parts of a run that a recreation affects. */
    record Run(TestBed bed, RunTopics topics, RunJournal journal, Observer observer, RunningWorkload workload) {}

    private final Run run;
    private final CurrentPartitions current;
    private final TopicSpec topic;
    private final Optional<ShareGroupStart> shareGroup;
    private final Uuid oldId;
    private boolean deleted;
    private boolean renamed;
    private Optional<Uuid> newId = Optional.empty();

    /** Throws {@link FaultException} if the cluster has no topic ids. */
    TopicRecreation(Run run, CurrentPartitions current, TopicSpec topic, Optional<ShareGroupStart> shareGroup) {
        this.shareGroup = shareGroup;
        this.run = run;
        this.current = current;
        this.topic = topic;
        this.oldId = run.topics.id(topic.name());
        if (oldId.equals(Uuid.ZERO_UUID)) {
            throw new FaultException("the cluster has no topic ids (KIP-516)");
        }
    }

    @Override
    public Uuid delete() {
        deleted = deleted || AdminRequest.send(() -> run.topics.delete(topic.name()));
        if (!deleted) {
            throw new AdminException("the topic " + topic.name() + " no longer has the id " + oldId);
        }
        return oldId;
    }

    @Override
    public Uuid create() {
        Deadline deadline = Deadline.after(TIMEOUT);
        if (!deadline.await(run.workload::closeClients, POLL_INTERVAL, "closing the clients")) {
            throw new FaultException("the clients of the deleted topic " + topic.name() + " cannot be closed");
        }
        shareGroup.ifPresent(group -> group.reset("earliest"));
        startNextIncarnation();
        Uuid id = newId.orElseGet(() -> AdminRequest.send(() -> run.topics.createAgain(topic, oldId)));
        newId = Optional.of(id);
        run.bed.mesh().registerTopicIds(Map.of(topic.name(), id.toString()));
        for (int broker : run.bed.brokers().numbers()) {
            if (!deadline.await(
                    () -> isDown(broker) || hasOnlyNewTopic(broker, id), POLL_INTERVAL, "creating a topic")) {
                throw new AdminException("broker-" + broker + " has not replaced the deleted topic " + topic.name());
            }
        }
        run.journal
                .incarnations()
                .settled(topic.name(), new ObservedIncarnations.Moment(run.journal.nextIndex(), run.journal.nanos()));
        run.observer.discardView();
        run.workload.reopenClients(topic.name());
        return id;
    }

    /** Precedes the creation. If the heal then fails, the final read must not take the new topic for the old one. */
    private void startNextIncarnation() {
        if (!renamed) {
            run.journal.incarnations().deleted(topic.name(), oldId);
            current.recreated(topic.name());
            renamed = true;
        }
    }

    /** A broker that starts later serves no request until it has caught up with the metadata log. */
    private boolean isDown(int broker) {
        NodeState state = run.bed.cluster().state(broker);
        return state == NodeState.STOPPED || state == NodeState.CRASHED;
    }

    /**
     * Fetches by topic id. A broker updates its metadata before its replicas, so this also detects a replica of the old
     * topic. A missing replica is left to the checks of the recovery.
     */
    private boolean hasOnlyNewTopic(int broker, Uuid id) {
        Map<TopicPartition, FetchRequest.PartitionData> partitions = new LinkedHashMap<>();
        topic.partitionNames()
                .forEach(name -> partitions.put(
                        PartitionNames.parse(name), new FetchRequest.PartitionData(id, 0, -1, 1, Optional.empty())));
        try (BrokerConnection connection = run.bed.brokers().connect(broker, REQUEST_TIMEOUT)) {
            var request = FetchRequest.Builder.forConsumer(ApiKeys.FETCH.latestVersion(), 0, 0, partitions);
            Set<Errors> errors =
                    connection.send(request, FetchResponse.class).errorCounts().keySet();
            return !errors.contains(Errors.UNKNOWN_TOPIC_ID) && !errors.contains(Errors.INCONSISTENT_TOPIC_ID);
        } catch (IOException e) {
            return false;
        }
    }
}
