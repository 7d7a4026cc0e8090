package io.sunder.harness.run.observe;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.metadata.MetadataLogFollower;
import io.sunder.harness.broker.metadata.MetadataLogFollower.Update;
import io.sunder.harness.broker.metadata.PartitionImage.Change;
import io.sunder.harness.broker.metadata.PartitionState;
import io.sunder.harness.broker.metadata.QuorumView;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.histories.history.event.QuorumEvent.CommittedVoterSet;
import io.sunder.histories.history.event.QuorumEvent.LeaderVoterSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.VotersRecord;

/**
 * Records the partition states that the controller has committed and, if there are several controllers, the voter sets.
 * Does nothing if Sunder cannot read the metadata log.
 */
public final class ControllerObserver implements AutoCloseable {
    /** The interval between polls. No change is missed, but the history shows it up to this much later. */
    public static final Duration INTERVAL = Duration.ofMillis(150);

    private final Optional<MetadataLogFollower> follower;
    private final boolean replicated;

    /** The topics that the polls have seen, by id. */
    private final Map<Uuid, String> topics = new LinkedHashMap<>();

    private boolean upToDate;

    /** The changes that no poll has read yet were committed after all events below this index. */
    private long readUntilEvent;

    public ControllerObserver(BrokerCluster cluster) {
        this.replicated = cluster.controllerAddresses().size() > 1;
        this.follower = cluster.target()
                .jvm()
                .map(target -> MetadataLogFollower.of(
                        cluster.controllerAddresses(), target.metadataDecoder(cluster.newerVersions())));
    }

    /** Returns the quorum as of the last poll; empty if Sunder cannot read the log. Does not wait for a poll. */
    public Optional<QuorumView> quorum() {
        return follower.map(MetadataLogFollower::quorum);
    }

    /** Returns the directory id and the endpoints of the current or former voter with this Kafka node id. */
    Optional<VotersRecord.Voter> voter(int kafkaId) {
        return follower.flatMap(log -> log.voter(kafkaId));
    }

    /** Reads the log up to now without recording it. Changes from before the run do not belong in its history. */
    public synchronized void skipToEnd() {
        follower.ifPresent(MetadataLogFollower::poll);
    }

    /** Records the changes since the last poll, and confirms the unchanged states of the watched topics. */
    public synchronized void poll(RunJournal journal, Predicate<String> watchedTopics, ContractObserver contracts) {
        long asOfEvent = journal.nextIndex();
        Optional<Update> polled = follower.flatMap(MetadataLogFollower::poll);
        follower.flatMap(MetadataLogFollower::failure).ifPresent(journal::lostEvidence);
        upToDate = polled.filter(Update::upToDate).isPresent();
        polled.ifPresent(update -> {
            events(update, asOfEvent, watchedTopics).forEach(reports -> journal.observed(Source.CONTROLLER, reports));
            update.states().forEach((partition, state) -> topics.putIfAbsent(state.topicId(), partition.topic()));
        });
        follower.ifPresent(log -> log.drainSettings().forEach(state -> contracts.committed(state, readUntilEvent)));
        readUntilEvent = upToDate ? asOfEvent : readUntilEvent;
        follower.filter(any -> replicated).ifPresent(log -> recordVoters(log, journal));
    }

    /** Returns the committed metadata, or empty unless the last poll has proven that it was up to date. */
    public synchronized Optional<CommittedTopics> committed() {
        return follower.filter(any -> upToDate).map(log -> CommittedTopics.of(log.partitions(), topics));
    }

    private static void recordVoters(MetadataLogFollower log, RunJournal journal) {
        log.drainVoterChanges()
                .forEach(change ->
                        journal.observed(new CommittedVoterSet(change.offset(), controllers(change.voters()))));
        log.describeLeader()
                .ifPresent(leader -> journal.observed(new LeaderVoterSet(
                        Node.controllerOf(leader.leader()), leader.epoch(), controllers(leader.voters()))));
    }

    private static List<Integer> controllers(List<Integer> kafkaIds) {
        return kafkaIds.stream().map(Node::controllerOf).toList();
    }

    /**
     * Returns the reports of each observer event for an update. A state that is new in this update has no
     * {@code as-of}, because it may have been committed after the poll started.
     */
    static List<Map<PartitionName, PartitionReport>> events(
            Update update, long asOfEvent, Predicate<String> watchedTopics) {
        List<Map<PartitionName, PartitionReport>> events = new ArrayList<>();
        Set<TopicPartition> changed = new HashSet<>();
        for (Change change : update.changes()) {
            if (watchedTopics.test(change.partition().topic())) {
                add(events, change.partition(), change.state(), OptionalLong.empty(), false);
                changed.add(change.partition());
            }
        }
        update.states().forEach((partition, state) -> {
            if (watchedTopics.test(partition.topic()) && !changed.contains(partition)) {
                if (update.afterGap()) {
                    add(events, partition, state, OptionalLong.empty(), true);
                } else if (update.upToDate()) {
                    add(events, partition, state, OptionalLong.of(asOfEvent), false);
                }
            }
        });
        return events;
    }

    /** Adds a state to the last event, or to a new one if that already has the partition. */
    private static void add(
            List<Map<PartitionName, PartitionReport>> events,
            TopicPartition partition,
            PartitionState state,
            OptionalLong asOf,
            boolean gap) {
        PartitionName name = PartitionName.of(partition.topic(), partition.partition());
        if (events.isEmpty() || events.getLast().containsKey(name)) {
            events.add(new LinkedHashMap<>());
        }
        Optional<String> id = Optional.of(state.topicId().toString());
        Leadership report = new Leadership(
                state.leader(), state.epoch(), state.isr(), Optional.of(state.elr()), id, Optional.empty(), asOf, gap);
        events.getLast().put(name, report);
    }

    @Override
    public void close() {
        follower.ifPresent(MetadataLogFollower::close);
    }
}
