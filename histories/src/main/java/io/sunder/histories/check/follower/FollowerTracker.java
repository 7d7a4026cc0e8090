package io.sunder.histories.check.follower;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations;
import io.sunder.histories.check.timeline.NodeIncarnations.Incarnation;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.TimeBounds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Derives the {@link Followers} of a history. It receives the entries of the trace, and merges them by time with the
 * observer's reports and the faults. Without a trace, those alone give wider bounds.
 */
public final class FollowerTracker implements Consumer<TraceEntry> {
    /** Something that the history shows at a time. */
    private record Step(long nanos, LongConsumer action) {}

    private final HistoryIndex history;
    private final Map<String, FollowedPartition> partitions = new TreeMap<>();

    /** The partitions by the names in the trace, which does not tell the incarnations of a topic apart. */
    private final Map<String, FollowedPartition> current = new HashMap<>();

    private final Map<String, Integer> incarnations = new HashMap<>();
    private final Set<Integer> brokers = new HashSet<>();
    private final FollowerFetches fetches = new FollowerFetches(current::get);
    private final ProducedRecords produced = new ProducedRecords(current::get);
    private final List<Step> steps = new ArrayList<>();
    private final List<RecordedFault> controllerStops;
    private int nextStep;
    private long nowNanos;
    private Optional<String> traceEnd = Optional.empty();
    private boolean hasController = true;

    /**
     * Prepares to follow those of some partitions that the observer has reported.
     *
     * @param listeners gives the listener of a partition's replica on a broker
     * @param sampleNanos further times at which the listeners need the lag
     */
    public FollowerTracker(
            HistoryIndex history,
            Collection<String> names,
            BiFunction<String, Integer, ReplicaListener> listeners,
            List<Long> sampleNanos) {
        this.history = history;
        NodeIncarnations nodes = history.cluster().incarnations();
        controllerStops = history.cluster().nodes().faults().stream()
                .filter(fault -> nodes.controllers().stream()
                        .anyMatch(
                                id -> fault.effects().on(id, Effect.CRASH, Effect.SHUTDOWN, Effect.EXIT, Effect.PAUSE)))
                .toList();
        names.stream().filter(history.cluster().partitions()::contains).forEach(name -> add(name, listeners));
        current.putAll(partitions);
        brokers.forEach(broker -> addExits(nodes.of(broker)));
        List<RecordedFault> active = new ArrayList<>();
        for (RecordedFault fault : history.cluster().nodes().faults()) {
            PartitionStep change =
                    (partition, nanos) -> partition.faultChanged(fault, active, nodes.controllers(), nanos);
            at(fault.beginTime(), _ -> active.add(fault));
            inAll(fault.beginTime(), change);
            for (int broker : brokers) {
                if (fault.effects().on(broker, Effect.DATA_LOSS, Effect.CORRUPTION)) {
                    inAll(
                            fault.witnessTime().orElse(fault.beginTime()),
                            (partition, nanos) -> partition.damaged(broker, nanos));
                }
            }
            fault.endTime().ifPresent(end -> {
                at(end, _ -> active.remove(fault));
                inAll(end, change);
            });
        }
        sampleNanos.forEach(time -> inAll(time, FollowedPartition::measure));
        steps.sort(Comparator.comparingLong(Step::nanos));
    }

    private interface PartitionStep {
        void take(FollowedPartition partition, long nanos);
    }

    private void at(long nanos, LongConsumer action) {
        steps.add(new Step(Math.max(0, nanos), action));
    }

    private void inAll(long time, PartitionStep step) {
        at(time, nanos -> partitions.values().forEach(partition -> step.take(partition, nanos)));
    }

    private void add(String name, BiFunction<String, Integer, ReplicaListener> listeners) {
        PartitionTimeline timeline = history.cluster().partition(name);
        List<Phase> phases = timeline.phases();
        boolean mayLoseStart = history.contract(name).retention() == Contract.RecordRetention.LIMITED
                || history.faults().deletedBefore(name, EventIndex.NEVER) > 0;
        FollowedPartition partition = new FollowedPartition(
                name, mayLoseStart, timeline.replicas(), reassigned(timeline), broker -> listeners.apply(name, broker));
        partitions.put(name, partition);
        brokers.addAll(timeline.replicas());
        long began = 0;
        long confirmed = 0;
        for (Phase phase : phases) {
            began = Math.max(began, phase.beganNanos());
            long event = phase.observedEvent();
            int minIsr = history.contracts(name).weakestBetween(event, event).effectiveMinIsr();
            long earliest = earliestNanos(confirmed, began);
            at(began, nanos -> partition.observed(phase, minIsr, earliest, nanos));
            confirmed = Math.max(confirmed, history.times().earliestNanos(phase.confirmedEvent()));
            hasController &= phase.isCurrent();
        }
        for (ReplicaReport report : timeline.replicaReports()) {
            if (report.logEnd() >= 0 && report.truncatedTo() == ReplicaTimeline.ABSENT) {
                long from = report.isPolled() ? history.times().earliestNanos(report.asOfEvent()) : report.time();
                at(report.time(), nanos -> partition.reported(report, Math.max(0, from), nanos, isTraced()));
            }
        }
        history.faults()
                .topicDeletion(name)
                .ifPresent(fault -> at(fault.beginTime(), nanos -> partition.end(nanos, true)));
    }

    /** If a partition was reassigned, returns the replicas that are not in both its first and its last ISR. */
    private static Optional<Set<Integer>> reassigned(PartitionTimeline timeline) {
        List<Phase> phases = timeline.phases();
        if (phases.isEmpty() || !timeline.mayHaveBeenReassigned(EventIndex.NONE, EventIndex.NEVER)) {
            return Optional.empty();
        }
        Set<Integer> changed = new HashSet<>(timeline.replicas());
        changed.removeIf(
                id -> phases.getFirst().hasInIsr(id) && phases.getLast().hasInIsr(id));
        return Optional.of(changed);
    }

    /** A change that a controller has committed just before it stopped is seen only when the quorum is back. */
    private long earliestNanos(long confirmedNanos, long seenNanos) {
        return controllerStops.stream()
                .filter(fault -> fault.activeBetween(confirmedNanos, seenNanos))
                .mapToLong(fault -> Math.max(confirmedNanos, fault.beginTime()))
                .reduce(seenNanos, Math::min);
    }

    private void addExits(List<Incarnation> processes) {
        for (int i = 0; i < processes.size(); i++) {
            Incarnation process = processes.get(i);
            long restart = i + 1 < processes.size()
                    ? history.times().time(processes.get(i + 1).startedEvent())
                    : Long.MAX_VALUE;
            if (process.exitedEvent() != EventIndex.NEVER) {
                inAll(
                        history.times().time(process.exitedEvent()),
                        (partition, nanos) -> partition.exited(process.node(), restart, nanos));
            }
        }
    }

    private boolean isTraced() {
        return fetches.any() && traceEnd.isEmpty();
    }

    private void advance(long nanos) {
        nowNanos = Math.max(nowNanos, nanos);
        while (nextStep < steps.size() && steps.get(nextStep).nanos <= nanos) {
            Step step = steps.get(nextStep++);
            step.action.accept(step.nanos);
        }
    }

    @Override
    public void accept(TraceEntry entry) {
        if (traceEnd.isPresent() || entry.eventsBefore() > history.summary().events()) {
            return;
        }
        // The state before the run comes first, because it says which replicas are assigned.
        if (!(entry instanceof MetadataChange change && change.initial())) {
            advance(entry.timeNanos());
        }
        switch (entry) {
            case TraceMessage message -> onMessage(message);
            case MetadataChange change -> onMetadata(change.state());
            case MessageDelivery delivery -> {
                fetches.delivered(delivery);
                produced.delivered(delivery);
            }
            case TraceGap gap -> {
                if (brokers.contains(TraceMessage.node(gap.from())) && brokers.contains(TraceMessage.node(gap.to()))) {
                    endTrace(gap.describe());
                } else if (gap.kind() == TraceGap.Kind.METADATA) {
                    partitions.values().forEach(partition -> partition.assignmentUnknown(nowNanos));
                }
            }
        }
    }

    private void onMessage(TraceMessage message) {
        switch (message.body()) {
            case FetchApi.Request body
            when body.replicaId() >= 0 && message.fromNode() >= 0 && !body.concerns(MetadataChange.LOG) ->
                fetches.requested(message, body);
            case FetchApi.Response body -> fetches.responded(message, body);
            case ProduceApi.Request body -> produced.requested(message, body);
            case ProduceApi.Response body -> produced.responded(message, body);
            default -> {}
        }
    }

    private void onMetadata(MetadataChange.State change) {
        if (change instanceof MetadataChange.Partition state && current.containsKey(state.partition())) {
            FollowedPartition partition = current.get(state.partition());
            partition.assigned(state.replicas(), nowNanos);
            partition.elect(state.leader(), state.leaderEpoch(), nowNanos);
        } else if (change instanceof MetadataChange.DeletedTopic(String topic)) {
            int next = incarnations.merge(topic, 2, (last, _) -> last + 1);
            current.keySet().removeIf(name -> HeaderTopic.nameOf(name).equals(topic));
            partitions.forEach((name, partition) -> {
                String traced = TopicIncarnations.kafkaName(name);
                if (HeaderTopic.nameOf(name).equals(topic) && name.equals(TopicIncarnations.partition(traced, next))) {
                    current.put(traced, partition);
                }
            });
        }
    }

    private void endTrace(String why) {
        if (traceEnd.isEmpty()) {
            traceEnd = Optional.of(why);
            partitions.values().forEach(partition -> partition.untraced(nowNanos));
        }
    }

    /** Returns the result, after the last entry of a trace with this summary. */
    public Followers finish(TraceSummary summary) {
        if (summary.status() == TraceSummary.Status.ABSENT) {
            endTrace("there is no protocol trace");
        }
        summary.earlyEnd().ifPresent(this::endTrace);
        long endNanos = Math.max(nowNanos, history.times().lastTime());
        advance(endNanos);
        List<FollowerResult> all = new ArrayList<>();
        Map<String, TimeBounds> belowMinIsr = new HashMap<>();
        partitions.forEach((name, partition) -> {
            partition.end(endNanos, false);
            partition.results(isTraced(), endNanos).forEach(all::add);
            belowMinIsr.put(name, partition.belowMinIsr(endNanos));
        });
        if (all.isEmpty()) {
            return Followers.NONE;
        }
        belowMinIsr.values().removeIf(time -> time.atLeastMs() == 0);
        return new Followers(
                all.stream()
                        .collect(Collectors.groupingBy(FollowerResult::broker, TreeMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .map(FollowerResult::combine)
                        .toList(),
                all.stream().filter(result -> result.disturbedPartitions() > 0).toList(),
                belowMinIsr,
                missing(),
                TimeUnit.NANOSECONDS.toMillis(history.faults().notes().harnessPauses().stream()
                        .mapToLong(pause -> pause.to() - pause.from())
                        .sum()));
    }

    private List<String> missing() {
        List<String> missing = new ArrayList<>();
        if (!isTraced()) {
            missing.add(traceEnd.orElse("the trace has no fetch of a follower")
                    + ", so lag is known only from polls of the replicas, without bytes or reasons");
        }
        if (!hasController) {
            missing.add("the ISR is known only from polls of the brokers, which can miss a short absence");
        }
        return missing;
    }
}
