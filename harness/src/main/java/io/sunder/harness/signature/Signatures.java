package io.sunder.harness.signature;

import io.sunder.harness.evidence.ReplicaDump;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.finding.AnomalyLocations.FindingPlace;
import io.sunder.histories.check.index.GroupProgress.Consumption;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.history.QuorumEvent.LeaderVoterSet;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the signature of every violation of a run, not only of the verdict's examples. */
public final class Signatures {
    private static final Logger LOG = LoggerFactory.getLogger(Signatures.class);

    private final ViolatedPartition partition;
    private final TraceFacts trace;
    private final ProducerFacts producers;
    private final ReplicationFacts replication;
    private final TransactionFacts transactions;
    private final CleanupFacts cleanup;
    private final ReopenedTransactions reopened;
    private final Function<String, Signatures> partitions;

    private Signatures(ViolatedPartition partition, TraceFacts trace, Function<String, Signatures> partitions) {
        this.partitions = partitions;
        this.partition = partition;
        this.trace = trace;
        this.producers = new ProducerFacts(partition, trace);
        this.replication = new ReplicationFacts(partition);
        this.cleanup = new CleanupFacts(partition);
        this.reopened = new ReopenedTransactions(partition, trace);
        this.transactions = new TransactionFacts(partition, trace);
    }

    /**
     * Groups the violations of a run by signature. Each violation is in at least one group; a record with more than two
     * copies is in several if the copies have different causes.
     *
     * @param run the run directory, if there is one; a replica dump that is missing or damaged provides no facts
     * @return groups without tickets, the most severe anomaly first, and the broken invariants last
     */
    public static List<ViolationGroup> of(CheckedHistory checked, Optional<Path> run) {
        Map<Signature, ViolationGroup> groups = new LinkedHashMap<>();
        Map<String, Signatures> opened = new HashMap<>();
        Map<Boolean, List<Findings>> byInvariant = checked.verdict().violations().stream()
                .collect(Collectors.partitioningBy(found -> found.kind().isInvariant()));
        List<Findings> invariants = byInvariant.getOrDefault(true, List.of());
        TraceFacts trace = new TraceFacts(invariants, checked.trace());
        for (Findings found : byInvariant.getOrDefault(false, List.of())) {
            if (found.kind().concernsApplication()) {
                addOfApplication(groups, found, checked.history(), trace);
                continue;
            }
            Map<String, Long> unlocated = new TreeMap<>(found.byPartition());
            for (AnomalyLocations locations : checked.locations()) {
                if (locations.kind() == found.kind() && locations.anomalyClass() == AnomalyClass.VIOLATION) {
                    String name = locations.partition();
                    Signatures signatures = open(checked.history(), trace, name, run, opened);
                    locations.places().forEach(place -> {
                        unlocated.merge(name, -1L, Long::sum);
                        signatures.derive(found.kind(), place).forEach(signature -> add(groups, signature, 1, name));
                    });
                }
            }
            // The violations of nodes and of the recovery have no place in a partition.
            for (Exit exit : exits(found, checked.history())) {
                unlocated.merge(exit.name(), -1L, Long::sum);
                Set<Fact> facts = Circumstances.ofExit(checked.history(), exit);
                if (DeletedSegments.precede(checked.history(), exit)) {
                    facts.add(Fact.SEGMENT_DELETED_AFTER_DISK_ERROR);
                }
                if (LogDirFacts.followsBlockedPromotion(checked.history(), exit)) {
                    facts.add(Fact.FUTURE_LOG_BESIDE_CURRENT);
                } else if (RecreatedReplicas.precede(checked.history(), exit)) {
                    facts.add(Fact.RECREATED_WHILE_DIR_FAILED);
                }
                facts.addAll(
                        FailedFlushes.between(checked.history(), exit.node(), exit.startedEvent(), exit.exitedEvent()));
                add(groups, new Signature(found.kind(), facts, exit.error()), 1, exit.name());
            }
            Signature general =
                    new Signature(found.kind(), Circumstances.ofFaults(checked.history(), 0, EventIndex.NEVER));
            unlocated.forEach((name, count) -> add(
                    groups,
                    ResizedSegments.of(found.kind(), name, checked.history())
                            .or(() -> LogDirFacts.ofNode(found.kind(), name, checked.history()))
                            .or(() -> FailedFlushes.of(found.kind(), name, checked.history()))
                            .or(() -> ofRemovedLeader(found.kind(), name, checked.history()))
                            .or(() -> trace.ofBlockedElection(found.kind(), name))
                            .orElse(general),
                    count,
                    name));
        }
        for (Findings found : invariants) {
            for (AnomalyExample example : found.examples()) {
                Set<Fact> facts = trace.ofInvariant(found.kind(), example)
                        .or(() -> trace.ofReadAfterMove(checked.history(), example))
                        .or(() -> trace.ofCompactedEpochStart(checked.history(), found.kind(), example))
                        .or(() -> ReplicationFacts.ofInvariant(checked.history(), found.kind(), example))
                        .or(() -> trace.ofForgottenExpansion(checked.history(), example))
                        .or(() -> trace.ofForgottenProducerId(found.kind(), example))
                        .orElseGet(() -> Circumstances.ofFaults(
                                checked.history(), 0, example.events().get(0) + 1));
                add(groups, new Signature(found.kind(), facts), 1, example.partition());
            }
        }
        return groups.isEmpty() ? List.of() : withFactsOfQuorum(groups.values(), checked, trace);
    }

    /** Each example stands for the extent at the same position, and has its cause if the trace shows one. */
    private static void addOfApplication(
            Map<Signature, ViolationGroup> groups, Findings found, HistoryIndex history, TraceFacts trace) {
        for (int i = 0; i < found.examples().size(); i++) {
            AnomalyExample example = found.examples().get(i);
            Set<Fact> facts = trace.ofInvariant(found.kind(), example)
                    .orElseGet(() -> Circumstances.ofFaults(history, 0, EventIndex.NEVER));
            add(
                    groups,
                    new Signature(found.kind(), facts),
                    found.extents().get(i).count(),
                    example.partition());
        }
    }

    /** A leader that has missed its removal is another bug than one that ignores it. */
    private static Optional<Signature> ofRemovedLeader(AnomalyKind kind, String node, HistoryIndex history) {
        return kind == AnomalyKind.REMOVED_LEADER
                        && history.cluster().quorum().values().stream()
                                .anyMatch(event -> event instanceof LeaderVoterSet leader
                                        && node.equals("controller-" + leader.controller())
                                        && !leader.voters().contains(leader.controller()))
                ? Optional.of(new Signature(kind, Set.of(Fact.LEADER_KNEW_ITS_REMOVAL)))
                : Optional.empty();
    }

    private static Set<Fact> ofQuorum(CheckedHistory checked, TraceFacts trace, TruncatedVoters truncated) {
        if (DeletedSegments.ofController(checked.history())) {
            // Other nodes may then truncate their logs, which is no evidence of a missed voter set.
            return Set.of(Fact.CONTROLLER_DELETED_SEGMENT);
        }
        Set<Fact> quorum = EnumSet.noneOf(Fact.class);
        if (truncated.found()) {
            quorum.add(Fact.VOTERS_IN_TRUNCATED_RANGE);
        }
        if (checked.verdict().count(AnomalyKind.STALE_VOTERS, AnomalyClass.VIOLATION) > 0) {
            quorum.add(Fact.LED_WITH_STALE_VOTERS);
        }
        boolean stalled = checked.verdict().count(AnomalyKind.STALLED_METADATA)
                        + checked.verdict().count(AnomalyKind.METADATA_DIVERGENCE)
                        + checked.verdict().count(AnomalyKind.NO_PROGRESS)
                > 0;
        if (stalled && trace.ignoredRedirects()) {
            quorum.add(Fact.QUORUM_LEADER_NOT_FETCHED);
        }
        return quorum;
    }

    /**
     * Adds the facts about the controller quorum to the violations without a mechanism. A missed voter set can stall or
     * end the node that missed it, but it affects other nodes and records only if a controller leads with it. Likewise, a controller's deleted segment
     * affects records only if metadata is lost.
     */
    private static List<ViolationGroup> withFactsOfQuorum(
            Collection<ViolationGroup> groups, CheckedHistory checked, TraceFacts trace) {
        TruncatedVoters truncated = trace.truncatedVoters(checked.history());
        Set<Fact> quorum = ofQuorum(checked, trace, truncated);
        Map<Signature, ViolationGroup> explained = new LinkedHashMap<>();
        boolean affectsRecords = quorum.contains(Fact.LED_WITH_STALE_VOTERS)
                || (quorum.contains(Fact.CONTROLLER_DELETED_SEGMENT)
                        && groups.stream().anyMatch(group -> group.signature().anomaly() == AnomalyKind.LOST_METADATA));
        for (ViolationGroup group : groups) {
            Signature signature = group.signature();
            boolean affected = affectsRecords
                    || signature.anomaly().concernsNode()
                    || signature.anomaly() == AnomalyKind.NO_PROGRESS;
            Set<Fact> facts = new HashSet<>(quorum);
            if (!affectsRecords
                    && group.partitions().stream()
                            .noneMatch(name -> truncated.affect(
                                    name,
                                    checked.history().cluster().partition(name).replicas()))) {
                facts.remove(Fact.VOTERS_IN_TRUNCATED_RANGE);
            }
            if (affected && !facts.isEmpty() && signature.mechanism().isEmpty()) {
                // A baseline may need the circumstances of an exit besides its error.
                facts.addAll(signature.error().isPresent() ? signature.facts() : Set.of());
                signature = new Signature(signature.anomaly(), facts, signature.error());
            }
            explained.merge(
                    signature,
                    new ViolationGroup(signature, group.count(), group.partitions(), group.ticket()),
                    ViolationGroup::plus);
        }
        return List.copyOf(explained.values());
    }

    /** The verdict has an example of every exit. */
    private static List<Exit> exits(Findings found, HistoryIndex history) {
        return history.cluster().incarnations().exits().stream()
                .filter(exit -> found.kind() == AnomalyKind.NODE_EXIT
                        && found.examples().stream()
                                .anyMatch(example -> example.events().contains(exit.exitedEvent())))
                .toList();
    }

    private static void add(Map<Signature, ViolationGroup> groups, Signature signature, long count, String partition) {
        if (count > 0) {
            groups.merge(
                    signature,
                    new ViolationGroup(signature, count, List.of(partition), Optional.empty()),
                    ViolationGroup::plus);
        }
    }

    private static Signatures open(
            HistoryIndex history, TraceFacts trace, String name, Optional<Path> run, Map<String, Signatures> opened) {
        return opened.computeIfAbsent(
                name,
                unused -> new Signatures(
                        ViolatedPartition.of(history, name, dumps(history, name, run), () -> trace.log(name)),
                        trace,
                        other -> open(history, trace, other, run, opened)));
    }

    /** Returns the dumps of a partition by broker. */
    private static SortedMap<Integer, ReplicaDump> dumps(HistoryIndex history, String name, Optional<Path> run) {
        SortedMap<Integer, ReplicaDump> dumps = new TreeMap<>();
        // The dumps of a deleted partition are those of a later topic.
        if (run.isEmpty() || history.wasDeletedOnRequest(history.partitionIds().id(name))) {
            return dumps;
        }
        try {
            for (Map.Entry<Integer, Path> file : ReplicaDump.files(run.get())
                    .getOrDefault(TopicIncarnations.kafkaName(name), new TreeMap<>())
                    .entrySet()) {
                dumps.put(file.getKey(), ReplicaDump.read(file.getValue()));
            }
        } catch (IOException | SunderException e) {
            LOG.warn("the replica dumps of {} cannot be read", name, e);
        }
        return dumps;
    }

    private Stream<Signature> derive(AnomalyKind kind, FindingPlace place) {
        int row = place.value().isPresent() ? rowAt(place.value().getAsLong(), place.offset()) : Records.NONE;
        Violation violation = new Violation(kind, place.offset(), row, place.firstEvent(), place.lastEvent());
        return mechanismsOrNone(violation).stream()
                .map(facts -> new Signature(kind, facts.isEmpty() ? Circumstances.of(partition, violation) : facts))
                .distinct();
    }

    /** Returns the row of a value, and of several copies the one at the offset. */
    private int rowAt(long value, long offset) {
        Records records = partition.records();
        return records.rowsAt(offset)
                .intStream()
                .filter(row -> records.value(row) == value)
                .findFirst()
                .orElse(records.rowOf(value));
    }

    /** A violation without facts is new, so a failure here must not cost the run its verdict. */
    private List<Set<Fact>> mechanismsOrNone(Violation violation) {
        try {
            return mechanisms(violation);
        } catch (RuntimeException e) {
            LOG.debug("the cause of {} cannot be derived", violation, e);
            return List.of(Set.of());
        }
    }

    private List<Set<Fact>> mechanisms(Violation violation) {
        if (violation.hasRecord() && violation.kind() == AnomalyKind.DUPLICATE) {
            return producers.ofDuplicate(violation.row());
        }
        if (violation.hasRecord() && violation.kind() == AnomalyKind.NONMONOTONIC_SEND) {
            return List.of(producers.ofReordering(violation.row()));
        }
        if (violation.hasRecord() && violation.kind() == AnomalyKind.PHANTOM) {
            return List.of(producers.ofPhantom(violation));
        }
        Optional<Set<Fact>> ofGroup = new GroupFacts(partition, trace).of(violation);
        if (ofGroup.isPresent()) {
            return List.of(ofGroup.get());
        }
        // The trace proves a cause, which the replicas' role changes only suggest.
        Set<Fact> loss =
                trace.ofLoss(partition.index().name(), violation).orElseGet(() -> replication.ofLoss(violation));
        if (!loss.isEmpty()) {
            return List.of(loss);
        }
        Optional<Set<Fact>> early = trace.ofReadAfterMove(
                        partition.history(), partition.index().name(), violation)
                .or(() -> trace.ofForgottenExpansion(
                        partition.history(), partition.index().name(), violation.offset(), violation.lastEvent()))
                .or(() -> trace.ofCompactedEpochStart(
                        partition.history(), partition.index().name(), violation));
        if (early.isPresent()) {
            return List.of(early.get());
        }
        Set<Fact> cleaned = cleanup.of(violation);
        if (!cleaned.isEmpty()) {
            return List.of(cleaned);
        }
        Optional<Set<Fact>> ofReopened = reopened.of(violation);
        if (ofReopened.isPresent()) {
            return List.of(ofReopened.get());
        }
        if (violation.kind() == AnomalyKind.LOST_PROCESSING || violation.kind() == AnomalyKind.TWICE_PROCESSED) {
            return List.of(ofProcessing(violation));
        }
        return List.of(
                violation.isLowEndOffset()
                        ? ofEndOffset(violation)
                        : ofSkippedAbort(violation).orElseGet(() -> transactions.of(violation)));
    }

    /**
     * A torn transaction is reported where its record is missing. If it was rightly aborted there, the cause is in the
     * partitions that returned its records. All of them must lack the marker for the same reason.
     */
    private Optional<Set<Fact>> ofSkippedAbort(Violation violation) {
        if (violation.kind() != AnomalyKind.TORN_TXN || !violation.hasRecord()) {
            return Optional.empty();
        }
        return transactions
                .abortedByCoordinator(violation.row())
                .flatMap(transaction -> Fact.common(outputs().flatMap(output -> output.ofReadBatches(transaction))))
                .filter(facts -> facts.contains(Fact.MARKER_MISSING));
    }

    /** The history only suggests that a high watermark had caught up. The fetches in the trace can refute that. */
    private Set<Fact> ofEndOffset(Violation violation) {
        Set<Fact> facts = replication.ofEndOffset(violation);
        return facts.contains(Fact.HIGH_WATERMARK_CAUGHT_UP)
                        && trace.highWatermarkWasBehind(partition.index().name())
                ? Set.of(Fact.END_OFFSET_BELOW_EPOCH_START, Fact.HIGH_WATERMARK_STILL_BEHIND)
                : facts;
    }

    /**
     * A transaction's offsets share the outcome of its output. A record is skipped if an aborted transaction that consumed
     * it was committed, and is consumed again if a committed one was aborted. One with an unknown outcome only seems to
     * have committed if its output lacks the abort marker.
     */
    private Set<Fact> ofProcessing(Violation violation) {
        HistoryIndex history = partition.history();
        boolean wronglyCommitted = violation.kind() == AnomalyKind.LOST_PROCESSING;
        Transactions outcomes = history.transactions();
        List<Integer> consumers = partition.index().groups().stream()
                .flatMap(group -> group.consumptions().stream())
                .filter(consumed -> consumed.from() <= violation.offset() && violation.offset() < consumed.to())
                .map(Consumption::transaction)
                .toList();
        return consumers.stream()
                .filter(wronglyCommitted ? outcomes::aborted : outcomes::committed)
                .flatMap(transaction ->
                        outputs().flatMap(output -> output.ofRepeatedMarker(transaction, wronglyCommitted)))
                .findFirst()
                .or(() -> consumers.stream()
                        .filter(transaction -> !wronglyCommitted && outcomes.unknown(transaction))
                        .flatMap(transaction ->
                                outputs().flatMap(output -> output.ofBatchesWith(Fact.MARKER_MISSING, transaction)))
                        .findFirst())
                .or(() -> consumers.stream()
                        .flatMap(transaction -> outputs()
                                .flatMap(
                                        output -> output.ofBatchesWith(Fact.UNCOMMITTED_OUTCOME_REVERSED, transaction)))
                        .findFirst())
                .orElse(Set.of());
    }

    private Stream<TransactionFacts> outputs() {
        return IntStream.range(0, partition.history().partitionCount())
                .mapToObj(
                        id -> partitions.apply(partition.history().partition(id).name()).transactions);
    }
}
