package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.ObservedLog;
import io.sunder.histories.check.index.OffsetRanges;
import io.sunder.histories.check.index.PartitionIndex.ReaderSpan;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.ReplicaOffsets;
import io.sunder.histories.check.rule.ServingReplicas.Term;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a supposed removal by retention, compaction or a request against later reads. Each replica cleans its own log,
 * and does not get back what it has removed. So a removal explains an {@link Absence} only on a replica that can have
 * served the read, and that no later read shows to have kept the offset.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#a-removed-record-does-not-come-back} for a timeline.
 */
final class KeptRecords {
    /** How an offset leaves a log. */
    enum Removal {
        /** The log cleaner removes its record. Only that record refutes it. */
        OF_RECORD,
        /** The log start offset passes it. Any lower start offset refutes it. */
        OF_PREFIX
    }

    private record ReaderKey(long process, long seekEvent) {}

    /** The claim that a replica had removed an offset at some moment between two events. */
    private record Claim(Removal removal, long offset, long fromEvent, long toEvent) {}

    private final PartitionEvidence partition;
    private final PartitionTimeline timeline;
    private final Records records;
    private final ServingReplicas servers;
    private final Truncations truncations;
    private @Nullable Map<ReaderKey, OffsetRanges> skipped;

    KeptRecords(PartitionEvidence partition, DeposedLeaders deposed, Truncations truncations) {
        this.partition = partition;
        this.timeline = partition.timeline();
        this.records = partition.records();
        this.servers = new ServingReplicas(partition, deposed);
        this.truncations = truncations;
    }

    /**
     * Rules on the removal of an offset as the explanation of its absence.
     *
     * @param sendEvent index of an event that preceded the write of the offset, or {@link EventIndex#NONE}
     * @param entitlement rules on the removal by a given event, according to the settings alone
     */
    Ruling ruling(Removal removal, long offset, long sendEvent, Absence absence, LongFunction<Ruling> entitlement) {
        Ruling atBest = entitlement.apply(absence.toEvent());
        if (atBest.isForbidden()) {
            return atBest;
        }
        // A reader of a discarded log may have passed the offset before this write.
        boolean oneLog = sendEvent < absence.toEvent()
                && observedTruncations(offset, absence.toEvent()).findAny().isEmpty();
        long fromEvent = oneLog ? Math.max(absence.fromEvent(), sendEvent) : absence.fromEvent();
        Claim claim = new Claim(removal, offset, fromEvent, absence.toEvent());
        List<Term> terms = absence.replica().isPresent()
                ? List.of(ServingReplicas.always(absence.replica().getAsInt()))
                : servers.between(fromEvent, claim.toEvent, oneLog ? sendEvent : EventIndex.NONE);
        return Ruling.anyOf(terms.stream().map(term -> {
            Ruling entitled = term.untilEvent() < claim.toEvent ? entitlement.apply(term.untilEvent()) : atBest;
            return entitled.and(() -> onReplica(term, claim, entitled));
        }));
    }

    /**
     * Returns an event that preceded the removal of an offset: its send, or a later read that still found it. After an
     * election one replica does not suffice, because it may adopt the log start offset of another, or copy its log.
     */
    long heldUntil(long offset, long sendEvent, Absence absence) {
        if (!partition.contracts().changes()) {
            return sendEvent;
        }
        boolean oneServer = absence.replica().isEmpty()
                && timeline.elections().isEmpty()
                && !partition.contract().followerReads();
        long fetchedEvent =
                oneServer && records.at(offset) != Records.NONE ? records.fetchedAfter(records.at(offset)) : sendEvent;
        Set<Integer> replicas = replicas();
        long readEvent = replicas.size() < partition.contract().replicationFactor()
                ? sendEvent
                : replicas.stream()
                        .mapToLong(replica -> partition.index().replicas().readsAfter(replica, sendEvent).stream()
                                .filter(read -> read.event() < absence.fromEvent() && read.has(offset))
                                .mapToLong(ReplicaOffsets::requestEvent)
                                .reduce(sendEvent, Math::max))
                        .min()
                        .orElse(sendEvent);
        return fetchedEvent < absence.fromEvent() ? Math.max(fetchedEvent, readEvent) : readEvent;
    }

    private Set<Integer> replicas() {
        Set<Integer> replicas = new TreeSet<>(timeline.replicas());
        partition.index().replicas().logs().stream().map(ObservedLog::replica).forEach(replicas::add);
        return replicas;
    }

    /** Returns the ruling {@code entitled}, unless later reads refute it, or may do so. */
    private Ruling onReplica(Term term, Claim claim, Ruling entitled) {
        if (term.node() < 0 ? allReplicasShow(claim) : replicaShows(term.node(), claim)) {
            return Ruling.FORBIDDEN;
        }
        Ruling ruling = term.observed() ? entitled : unobservedElection();
        for (ReaderSpan span : partition.index().readerSpans()) {
            long receivedEvent = span.fetchedAfterEvent() > claim.toEvent ? receivedBy(span, claim) : EventIndex.NEVER;
            if (receivedEvent == EventIndex.NEVER || term.node() == ServingReplicas.ANY) {
                continue;
            }
            List<Term> others = servers.between(span.fetchedAfterEvent(), receivedEvent, EventIndex.NONE).stream()
                    .filter(other -> other.node() != term.node())
                    .toList();
            if (others.stream().noneMatch(Term::observed) && !mayHaveRegained(term.node(), claim, receivedEvent)) {
                if (others.isEmpty()) {
                    return Ruling.FORBIDDEN;
                }
                ruling = unobservedElection();
            }
        }
        return ruling;
    }

    private Ruling unobservedElection() {
        return Ruling.undecided("a later read returned the record, which another replica may have kept, and the history"
                + " does not record who led " + timeline.name());
    }

    private boolean allReplicasShow(Claim claim) {
        Set<Integer> replicas = replicas();
        return replicas.size() >= partition.contract().replicationFactor()
                && replicas.stream().allMatch(replica -> replicaShows(replica, claim));
    }

    /** Returns whether a later read of a replica contradicts the claim. */
    private boolean replicaShows(int replica, Claim claim) {
        for (var read : partition.index().replicas().readsAfter(replica, claim.toEvent)) {
            if (claim.removal == Removal.OF_PREFIX ? read.start() <= claim.offset : read.has(claim.offset)) {
                return !mayHaveRegained(replica, claim, read.event());
            }
        }
        return false;
    }

    /**
     * Returns an event by which a consumer received a record that contradicts the claim, or {@link EventIndex#NEVER}.
     */
    private long receivedBy(ReaderSpan span, Claim claim) {
        if (claim.offset < span.firstOffset()) {
            return EventIndex.NEVER;
        }
        if (claim.removal == Removal.OF_PREFIX || claim.offset == span.firstOffset()) {
            return span.firstPollEvent();
        }
        if (claim.offset > span.highestOffset().getAsLong() || wasSkipped(span, claim.offset)) {
            return EventIndex.NEVER;
        }
        int row = records.at(claim.offset);
        return records.firstRead(row) == span.firstPollEvent()
                ? span.firstPollEvent()
                : Math.min(records.lastRead(row), span.lastPollEvent().getAsLong());
    }

    private boolean wasSkipped(ReaderSpan span, long offset) {
        if (skipped == null) {
            skipped = new HashMap<>();
            Gaps gaps = partition.index().gaps();
            for (int gap = 0; gap < gaps.size(); gap++) {
                skipped.computeIfAbsent(
                                new ReaderKey(gaps.process(gap), gaps.seekEvent(gap)), key -> new OffsetRanges())
                        .add(gaps.from(gap) + 1, gaps.to(gap));
            }
        }
        OffsetRanges ofReader = skipped.get(new ReaderKey(span.process(), span.seekEvent()));
        return ofReader != null && ofReader.has(offset);
    }

    /**
     * Returns whether a replica may have got an offset back by an event: it lost, truncated or copied its log, and
     * fetched the offset again. A restart may also lower the log start offset, which Kafka checkpoints only
     * periodically ({@code log.flush.start.offset.checkpoint.interval.ms}).
     */
    private boolean mayHaveRegained(int node, Claim claim, long event) {
        return timeline.mayHaveLostLog(node, claim.fromEvent, event)
                || (claim.removal == Removal.OF_PREFIX
                        && partition.nodes().mayHaveRestarted(node, claim.fromEvent, event))
                || partition.nodes().faultsOn(node, Effect.LOG_DIR_FAILURE, Effect.LOG_DIR_MOVE).stream()
                        .anyMatch(fault -> fault.overlaps(claim.fromEvent, event))
                || observedTruncations(claim.offset, event)
                        .anyMatch(truncation -> timeline.since(truncation.election())
                                .noneMatch(phase -> phase.observedEvent() < claim.fromEvent && phase.hasInIsr(node)));
    }

    /** Returns the observed elections until an event that may have removed an offset after it was committed. */
    private Stream<Truncation> observedTruncations(long offset, long event) {
        return truncations.lossy().stream()
                .filter(truncation ->
                        truncation.election().wasObserved() && truncation.covers(offset, EventIndex.NONE, event));
    }
}
