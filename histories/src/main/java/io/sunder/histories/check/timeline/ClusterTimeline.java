package io.sunder.histories.check.timeline;

import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ApplicationObservation;
import io.sunder.histories.history.event.ClientError;
import io.sunder.histories.history.event.ContractEvent;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.NodeEvent;
import io.sunder.histories.history.event.ObserverEvent;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.histories.history.event.QuorumEvent;
import io.sunder.histories.history.event.RecoveryReport;
import io.sunder.histories.history.read.Event;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of the nemesis and the observer, and builds the timelines of the nodes and partitions from them.
 * The events are listed in {@code docs/contributing/contract/events.md}. Timelines are available once all events have
 * been added; they can then be read from several threads.
 */
public final class ClusterTimeline {
    /** The topic whose leaders are the group coordinators. */
    public static final String OFFSETS_TOPIC = "__consumer_offsets";

    /** The state of the cluster when the wait for recovery ended, and the index of the event that reports it. */
    public record Recovery(RecoveryReport report, long reportEvent) {}

    /** An offset below which no replica of a tiered partition had records on its disk, as of an event. */
    public record LocalStart(long offset, long event) {}

    /** A value from the history, with the index and time of its event. */
    public record Recorded<T>(T value, long event, long timeNanos) {}

    private final Faults faults = new Faults();
    private final EventBounds bounds = new EventBounds(faults);
    private final NodeIncarnations incarnations = new NodeIncarnations();
    private final ReplicaTimeline replicas = new ReplicaTimeline();
    private final Map<String, ObservedPartition> observed = new TreeMap<>();
    private final Map<String, PartitionTimeline> partitions = new ConcurrentHashMap<>();
    private final Map<String, LocalStart> localStarts = new TreeMap<>();
    private final SortedMap<Long, QuorumEvent> quorum = new TreeMap<>();
    private final Map<Long, ClientError> clientErrors = new TreeMap<>();
    private final Map<String, NavigableMap<Long, ContractEvent>> contractEvents = new TreeMap<>();
    private final List<Recorded<ApplicationObservation>> application = new ArrayList<>();
    private final List<Recovery> recoveries = new ArrayList<>();
    private final EventTimes times;
    private @Nullable NodeTimeline nodes;

    /** Creates an empty timeline. The caller adds each event to {@code times}. */
    public ClusterTimeline(EventTimes times) {
        this.times = times;
    }

    public void onHeader(HistoryHeader header) {
        bounds.onHeader(header);
    }

    /** Adds an event of the observer. */
    public void onObserved(Event event) {
        ObserverEvent value = event.observed();
        switch (value) {
            case PartitionReports reports -> onReports(reports, event);
            case NodeEvent node -> incarnations.add(node, event.index());
            case ClientError error -> clientErrors.put(event.index(), error);
            case RecoveryReport report -> recoveries.add(new Recovery(report, event.index()));
            case ObserverEvent.LocalStartOffsets starts ->
                starts.offsets()
                        .forEach((name, offset) -> localStarts.put(name.text(), new LocalStart(offset, event.index())));
            case QuorumEvent ofQuorum -> quorum.put(event.index(), ofQuorum);
            case ContractEvent ofContract ->
                contractEvents
                        .computeIfAbsent(ofContract.topic(), topic -> new TreeMap<>())
                        .put(event.index(), ofContract);
            case ApplicationObservation ofApplication ->
                application.add(new Recorded<>(ofApplication, event.index(), event.time()));
            case ObserverEvent.External _ -> {}
        }
    }

    /** Returns the fatal errors of the workload's Java clients, by event index. */
    public Map<Long, ClientError> clientErrors() {
        return Collections.unmodifiableMap(clientErrors);
    }

    private void onReports(PartitionReports all, Event event) {
        boolean ofController = all.source() == ObserverEvent.Source.CONTROLLER;
        for (Map.Entry<PartitionName, PartitionReport> entry : all.reports().entrySet()) {
            PartitionName name = entry.getKey();
            switch (entry.getValue()) {
                case PartitionReport.Gone _ -> observedPartition(name.text()).deleted(event.index());
                case Leadership state -> {
                    ObservedPartition partition = observedPartition(name.text());
                    Observation observation = bounds.observation(partition, state, ofController, event);
                    partition.add(observation, ofController);
                    if (name.topic().equals(OFFSETS_TOPIC)) {
                        faults.addPossibleCoordinators(observation.state());
                    }
                }
                case PartitionReport.Polled polled ->
                    replicas.add(name.text(), polled, event.index(), event.time(), bounds.asOf(polled, event.index()));
                case LoggedChange change ->
                    replicas.add(name.text(), change, event.index(), event.time(), EventIndex.NONE);
            }
        }
    }

    private ObservedPartition observedPartition(String name) {
        return observed.computeIfAbsent(name, ObservedPartition::new);
    }

    /** Returns a clause for each bound, such as {@code as-of}, that a recorded history lacks. */
    public List<String> missingBounds() {
        return bounds.missing();
    }

    public Faults faults() {
        return faults;
    }

    public NodeIncarnations incarnations() {
        return incarnations;
    }

    /** Returns the last report from after all heals, if the history has one. */
    public Optional<Recovery> recovery() {
        return recoveries.stream().filter(one -> one.report.outage().isEmpty()).reduce((earlier, later) -> later);
    }

    /** Returns the reports from during an outage, followed by {@link #recovery}. */
    public List<Recovery> recoveries() {
        return Stream.concat(
                        recoveries.stream().filter(one -> one.report.outage().isPresent()), recovery().stream())
                .toList();
    }

    /** Returns the last reported start of the local logs of each tiered partition. */
    public Map<String, LocalStart> localStarts() {
        return Collections.unmodifiableMap(localStarts);
    }

    /** Returns the events of the controller quorum and of the metadata workload, by event index. */
    public SortedMap<Long, QuorumEvent> quorum() {
        return Collections.unmodifiableSortedMap(quorum);
    }

    /** Returns the events about a topic's contract by index, or none unless it has changed. */
    public NavigableMap<Long, ContractEvent> contractEvents(String topic) {
        NavigableMap<Long, ContractEvent> events = contractEvents.getOrDefault(topic, Collections.emptyNavigableMap());
        return events.values().stream().anyMatch(ContractEvent.Changed.class::isInstance)
                ? Collections.unmodifiableNavigableMap(events)
                : Collections.emptyNavigableMap();
    }

    /** Returns the events of one type about the application under test, in their order. */
    public <T extends ApplicationObservation> List<Recorded<T>> application(Class<T> type) {
        return application.stream()
                .filter(one -> type.isInstance(one.value))
                .map(one -> new Recorded<>(type.cast(one.value), one.event, one.timeNanos))
                .toList();
    }

    public ReplicaTimeline replicas() {
        return replicas;
    }

    public synchronized NodeTimeline nodes() {
        if (nodes == null) {
            nodes = new NodeTimeline(faults.all(), incarnations, bounds::downtime);
        }
        return nodes;
    }

    /** Returns the timeline of a partition. If it was not observed, its only election is an unobserved one. */
    public PartitionTimeline partition(String name) {
        // Without any report, a timeline is quickly built, and not worth the memory.
        return observed.containsKey(name) || !replicas.inEventOrder(name).isEmpty()
                ? partitions.computeIfAbsent(name, this::timeline)
                : timeline(name);
    }

    private PartitionTimeline timeline(String name) {
        ObservedPartition reports = observed.getOrDefault(name, new ObservedPartition(name));
        return new PartitionTimeline(reports, bounds.isrKeptUntil(reports), replicas, nodes(), times);
    }

    /**
     * Returns whether the leader of any partition was removed from its ISR between two events. Without a fault, that
     * broker has missed its heartbeats, so the machine was overloaded and the cluster was not serving steadily.
     */
    public boolean wasLeaderFenced(long fromEvent, long toEvent) {
        return observed.keySet().stream()
                .flatMap(name -> partition(name).elections().stream())
                .filter(election -> election.wasObserved()
                        && election.earliestEvent() > fromEvent
                        && election.observedEvent() < toEvent)
                .anyMatch(election ->
                        election.afterOffline() || !election.after().isr().contains(election.from()));
    }

    /**
     * Returns whether, before an outage, only brokers that then stayed down were in the ISR of a partition. The others
     * may have been fenced, and a client that got its metadata at that time knows none of them (KIP-899).
     */
    public boolean mayHaveListedOnlyDownBrokers(String partition) {
        return recoveries.stream()
                .flatMap(recovery -> recovery.report.outage().stream())
                .anyMatch(down -> partition(partition).phases().stream()
                        .map(phase -> phase.state().isr())
                        .anyMatch(isr -> !isr.isEmpty() && down.containsAll(isr)));
    }

    /** Returns the names of all observed partitions. */
    public Set<String> partitions() {
        return Collections.unmodifiableSet(observed.keySet());
    }

    /** Returns the observed partitions of a topic, sorted by name. */
    public List<String> partitionsOf(String topic) {
        return observed.keySet().stream()
                .filter(name -> PartitionName.topicOf(name).equals(topic))
                .toList();
    }

    /**
     * Returns the partitions that were deleted or have a forked epoch. They must be checked even if no client used
     * them.
     */
    public List<String> anomalousPartitions() {
        return observed.entrySet().stream()
                .filter(entry -> !entry.getValue().forks().isEmpty()
                        || entry.getValue().deletedEvent().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }
}
