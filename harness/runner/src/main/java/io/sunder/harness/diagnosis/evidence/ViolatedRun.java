package io.sunder.harness.diagnosis.evidence;

import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.history.event.RecoveryReport.PartitionStatus;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.Findings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The history, trace and replica dumps of a run with violations. Each search of the trace is made once, on first use.
 */
public final class ViolatedRun {
    private static final Logger LOG = LoggerFactory.getLogger(ViolatedRun.class);

    private final CheckedHistory checked;
    private final Optional<Path> directory;
    private final Map<Object, Object> derived = new HashMap<>();

    public ViolatedRun(CheckedHistory checked, Optional<Path> directory) {
        this.checked = checked;
        this.directory = directory;
    }

    public HistoryIndex history() {
        return checked.history();
    }

    /** Returns the broken invariants. Each has an example with its faulty step, and an extent at the same position. */
    public Stream<Findings> invariants() {
        return checked.verdict().violations().stream()
                .filter(found -> found.kind().isInvariant());
    }

    /** Returns the result of a search of the trace. */
    public <T> T search(Class<T> type, Function<TraceFile, T> search) {
        return type.cast(cached(type, () -> search.apply(checked.trace())));
    }

    /** Returns something that is derived from the evidence on one partition. */
    public <T> T of(String partition, Class<T> type, Function<ViolatedPartition, T> derive) {
        return type.cast(cached(List.of(type, partition), () -> derive.apply(partition(partition))));
    }

    public ViolatedPartition partition(String name) {
        return (ViolatedPartition) cached(
                name,
                () -> ViolatedPartition.of(
                        history(),
                        name,
                        dumps(name),
                        () -> search(TracedLog.All.class, TracedLog::in).of(name)));
    }

    /** Not {@code computeIfAbsent}, because one result may need another. */
    private Object cached(Object key, Supplier<?> derive) {
        Object value = derived.get(key);
        if (value == null) {
            value = derive.get();
            derived.put(key, value);
        }
        return value;
    }

    /** Returns the dumps of a partition by broker. */
    private SortedMap<Integer, ReplicaDump> dumps(String name) {
        SortedMap<Integer, ReplicaDump> dumps = new TreeMap<>();
        // The dumps of a deleted partition are those of a later topic.
        if (directory.isEmpty()
                || history().wasDeletedOnRequest(history().partitionIds().id(name))) {
            return dumps;
        }
        try {
            for (Map.Entry<Integer, Path> file : ReplicaDump.files(directory.get())
                    .getOrDefault(TopicIncarnations.kafkaName(name), new TreeMap<>())
                    .entrySet()) {
                dumps.put(file.getKey(), ReplicaDump.read(file.getValue()));
            }
        } catch (IOException | SunderException e) {
            LOG.warn("the replica dumps of {} cannot be read", name, e);
        }
        return dumps;
    }

    /** Returns whether a broker led a partition, or returned its records to a consumer, between two events. */
    boolean hasServed(int broker, String partition, long fromEvent, long toEvent) {
        return hadLeader(broker, partition, fromEvent, toEvent)
                || search(ServedOffsets.class, ServedOffsets::in).servedConsumer(broker, partition, fromEvent, toEvent);
    }

    /** Returns whether a partition may have been without a leader between two events. */
    public boolean wasWithoutLeader(String partition, long fromEvent, long toEvent) {
        return hadLeader(-1, partition, fromEvent, toEvent);
    }

    private boolean hadLeader(int leader, String partition, long fromEvent, long toEvent) {
        List<Phase> phases = history().cluster().partition(partition).phases();
        return IntStream.range(0, phases.size())
                .anyMatch(i -> phases.get(i).state().leader() == leader
                        && phases.get(i).earliestEvent() <= toEvent
                        && (i + 1 == phases.size() || phases.get(i + 1).observedEvent() >= fromEvent));
    }

    /** Returns whether a violation is about a node, or about the state of its replica. */
    boolean concerns(Violation violation, int node) {
        if (violation.kind().concernsNode()) {
            return violation.subject().endsWith("-" + node);
        }
        if (violation.step().isPresent()) {
            return nodesOf(violation.step().get()).contains(node);
        }
        if (violation.kind().guarantee() == Guarantee.REPLICATION) {
            ViolatedPartition partition = partition(violation.subject());
            boolean ofOneReplica = violation.kind() == AnomalyKind.COMMITTED_TRUNCATION
                    || violation.kind() == AnomalyKind.HIGH_WATERMARK_REGRESSION;
            return ofOneReplica
                    ? partition.index().replicas().readsAfter(node, 0).stream()
                            .anyMatch(read -> read.event() == violation.lastEvent())
                    : partition.differsFromLeader(node, violation);
        }
        return violation.lastEvent() == EventIndex.NEVER
                && unrecovered(violation.subject())
                        .flatMap(status -> status.replicas().stream())
                        .anyMatch(replica -> replica.node() == node && !replica.inSync());
    }

    /** Returns the state of a partition after each wait for its recovery that failed. */
    public Stream<PartitionStatus> unrecovered(String partition) {
        return history().cluster().recoveries().stream()
                .flatMap(recovery -> recovery.report().unrecovered().stream())
                .filter(status -> status.name().equals(partition));
    }

    /** Returns the sender and then the receiver of the message of a faulty step; nothing for a change of metadata. */
    public List<Integer> nodesOf(FaultyStep step) {
        return search(StepNodes.class, trace -> StepNodes.in(trace, invariants()))
                .bySequence
                .getOrDefault(step.sequence(), List.of());
    }

    private record StepNodes(Map<Long, List<Integer>> bySequence) {
        static StepNodes in(TraceFile trace, Stream<Findings> invariants) {
            Set<Long> steps = invariants
                    .flatMap(found -> found.examples().stream())
                    .flatMap(example -> example.step().map(FaultyStep::sequence).stream())
                    .collect(Collectors.toSet());
            return TraceSearch.run(trace, () -> new StepNodes(new HashMap<>()), (nodes, cursor) -> {
                if (cursor.entry() instanceof TraceMessage message && steps.contains(message.sequence())) {
                    nodes.bySequence.put(message.sequence(), List.of(message.fromNode(), message.toNode()));
                }
            });
        }
    }

    /**
     * Returns what a truncation explains: the offsets from its new end on that had been written before it. The replica
     * is repaired for a violation once it has that offset again.
     */
    public BugOccurrence truncation(ReplicaReport cut, Violation violation, long lastOffset) {
        long repairedEvent = history().cluster().replicas().of(violation.subject()).stream()
                .filter(later -> later.broker() == cut.broker() && later.isPolled() && later.asOfEvent() > cut.event())
                .filter(later -> later.logEnd() > violation.offset())
                .mapToLong(ReplicaReport::event)
                .reduce(EventIndex.NEVER, Math::min);
        return new BugOccurrence(
                OptionalInt.of(cut.broker()),
                violation.subject(),
                new OffsetRange(cut.truncatedTo(), lastOffset),
                firstEventFrom(cut.time()),
                lastEventUntil(cut.time()),
                repairedEvent);
    }

    /**
     * Returns the event that first read another record in the place of a violation's record, or
     * {@link EventIndex#NEVER}. The record was gone by then, although only the final read proves a loss.
     */
    long replacedEvent(Violation violation) {
        if (!violation.hasRecord()) {
            return EventIndex.NEVER;
        }
        Records records = partition(violation.subject()).records();
        long presentEvent = Math.max(records.invoked(violation.row()), records.lastRead(violation.row()));
        return records.rowsAt(violation.offset())
                .intStream()
                .mapToLong(records::firstRead)
                .filter(read -> read > presentEvent)
                .reduce(EventIndex.NEVER, Math::min);
    }

    /** Returns the first event that may have followed a time, in nanoseconds since the start. */
    public long firstEventFrom(long nanos) {
        return first(event -> history().times().latestNanos(event) >= nanos);
    }

    /** Returns the last event that may have preceded a time. */
    private long lastEventUntil(long nanos) {
        return first(event -> history().times().earliestNanos(event) > nanos) - 1;
    }

    private static long first(LongPredicate reached) {
        long low = 0;
        long high = EventIndex.NEVER;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (reached.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
