package io.sunder.histories.check.index;

import io.sunder.histories.check.index.ReadDelay.Wait;
import io.sunder.histories.check.position.Consumers;
import io.sunder.histories.check.position.ObservedGroup;
import io.sunder.histories.check.position.PositionTracker;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.check.progress.ProgressTracker;
import io.sunder.histories.check.progress.StalledService;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.ContractTimeline;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.Faults;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.event.ContractEvent;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.HistoryReader.ReadSummary;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.ValueIds;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All data that the checkers need, collected in one pass over a history. The checkers do not modify it. */
public final class HistoryIndex implements HistoryVisitor {
    private static final long DEFAULT_UNAVAILABLE_LIMIT_MS = 1_000;
    private static final String LAG_TIME = "replica.lag.time.max.ms";

    private final PartitionIds partitionIds = new PartitionIds();
    private final ValueIds values = new ValueIds();
    private final List<PartitionIndex> byPartition = new ArrayList<>();

    private final Map<String, PartitionIndex> byName = new HashMap<>();
    private final EventTimes times = new EventTimes();
    private final ClientNames clients = new ClientNames();
    private final ClusterTimeline cluster = new ClusterTimeline(times);
    private final Faults faults = cluster.faults();

    private final FinalReads finalReads = new FinalReads(this::partition);
    private final OperationTally tally = new OperationTally();
    private Optional<HistoryHeader> header = Optional.empty();
    private final Transactions transactions = new Transactions();
    private final Flushes flushes = new Flushes();
    private final SendSlots sendSlots = new SendSlots();
    private final ExternalLogs externalLogs = new ExternalLogs();
    private final Consumers consumers = new Consumers();
    private final Groups groups = new Groups(this::partition, consumers);
    private final GroupMoves moves = new GroupMoves(this::partition);
    private final SendIndexer sends = new SendIndexer(this::partition, partitionIds, values, transactions);
    private final ReadDelays readDelays = new ReadDelays(this::partition, times, clients);
    private final PollIndexer polls = new PollIndexer(this::partition, readDelays);
    private final ReadIndexer reads = new ReadIndexer(this::partition, finalReads);
    private final ProgressTracker progress = new ProgressTracker(partitionIds, clients);
    private final Revocations revocations = new Revocations();
    private final PositionTracker positions = new PositionTracker(
            consumers, partitionIds, faults, clients, reads, moves, polls, readDelays, revocations, progress.reads());
    private final Map<String, ContractTimeline> contracts = new ConcurrentHashMap<>();
    private final Map<Contract, ContractTimeline> unchangedContracts = new ConcurrentHashMap<>();
    private Map<Integer, List<StalledService>> stalls = Map.of();

    private ReadSummary summary = new ReadSummary(0, Optional.empty(), List.of());

    private @Nullable FaultPeriods faultPeriods;
    private @Nullable VisibleTransactions visibleTransactions;
    private Requirements requirements;
    private TraceFile trace = TraceFile.none();
    private boolean hasGaps;
    private Optional<String> valueMismatch = Optional.empty();

    private HistoryIndex(Requirements requirements) {
        this.requirements = requirements;
    }

    /**
     * Reads and indexes a history.
     *
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     */
    public static HistoryIndex of(Path file) {
        return of(HistorySource.of(file));
    }

    /**
     * Reads and indexes a history.
     *
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     */
    public static HistoryIndex of(HistorySource source) {
        return of(source, TraceFile.of(source));
    }

    /** Like {@link #of(HistorySource)}, and meanwhile loads the trace; see {@link TraceFile#preloaded}. */
    public static HistoryIndex withLoadedTrace(HistorySource source) {
        return of(source, TraceFile.of(source).preloaded());
    }

    private static HistoryIndex of(HistorySource source, TraceFile trace) {
        return of(source.requirements(), index -> {
            index.trace = trace;
            return HistoryReader.read(source, index.partitionIds, index.values, index);
        });
    }

    /** Returns the trace next to the history's file. Nothing has verified that it belongs to the history. */
    public TraceFile unverifiedTrace() {
        return trace;
    }

    /** Builds an index from another source of events; {@code reading} must pass all events to the given index. */
    public static HistoryIndex of(Requirements requirements, Function<HistoryIndex, ReadSummary> reading) {
        HistoryIndex index = new HistoryIndex(requirements);
        index.summary = reading.apply(index);
        index.cluster.anomalousPartitions().forEach(partition -> index.partition(index.partitionIds.id(partition)));
        index.byPartition.forEach(partition -> partition.windows().end(index.times.lastTime()));
        index.readDelays.end();
        index.visibleTransactions = new VisibleTransactions(
                index.transactions,
                index.byPartition,
                name -> index.contract(name).isolation());
        if (index.requiresProgress()) {
            index.stalls = index.progress.stalls().stream()
                    .map(index::withClusterEvidence)
                    .collect(Collectors.groupingBy(StalledService::partition));
        }
        index.progress
                .stableOffsets()
                .orphanedPartitions()
                .forEach(name -> index.partition(index.partitionIds.id(name)));
        // Sunder's own clients write both sides alike, so in a run that is a real loss. A slice omits most values.
        if (index.header().flatMap(HistoryHeader::provenance).isEmpty()
                && index.expectations().sends()
                && index.expectations().complete()) {
            index.valueMismatch = index.valueOverlap().mismatch();
        }
        return index;
    }

    /** A simulation has no machine that could be overloaded, so it does not explain a fenced leader. */
    private StalledService withClusterEvidence(StalledService stall) {
        if (stall.duringOutage() && cluster.mayHaveListedOnlyDownBrokers(partitionIds.name(stall.partition()))) {
            return stall.unattributed();
        }
        if (!cluster.wasLeaderFenced(stall.firstEvent(), stall.lastEvent())) {
            return stall;
        }
        boolean simulated = header.flatMap(HistoryHeader::provenance)
                .filter(tested -> tested.simulated())
                .isPresent();
        return simulated ? stall.unattributed() : stall.withFencedLeader();
    }

    @Override
    public void header(HistoryHeader recorded) {
        HistoryHeader found = recorded.requiring(requirements);
        requirements = found.requirements();
        header = Optional.of(found);
        progress.header(found);
        cluster.onHeader(found);
        sends.header(found);
        positions.header(found);
        moves.setResetsToEarliest(found.judgedBy().resetsToEarliest());
        groups.contract(found.judgedBy());
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        advance(event);
        clients.invoked(event);
        if (event.kind().sends()) {
            sends.invoked(event, operation);
            sendSlots.invoked(event);
            reads.invokedSends(event);
        } else if (event.kind() == OperationKind.READ_COMPLETE) {
            finalReads.declared().onEvent(event, event.index());

        } else if (event.kind() == OperationKind.END_OFFSETS) {
            reads.invokedEndOffsets(event, operation);
        } else if (event.kind() == OperationKind.COMMIT) {
            groups.commitInvoked(event, operation);
        }
        progress.invoked(event, operation);
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        advance(event);
        tally.add(operation.kind(), operation.f(), event.type(), event.error());
        if (!operation.kind().sends() && !operation.kind().polls()) {
            positions.completed(event, operation);
        }
        switch (operation.kind()) {
            case SEND, POLL, TXN -> completedRecords(event, operation);
            case END_OFFSETS -> reads.completedEndOffsets(event, operation);
            case READ_COMPLETE -> finalReads.declared().onEvent(event, operation.invokeIndex());
            case REPLICA_READ -> reads.replicaRead(event, operation);
            case COMMIT -> groups.commitCompleted(event, operation);
            case ACKNOWLEDGE -> groups.acknowledged(event);
            case COMMITTED_OFFSETS -> groups.offsetsFetched(event, operation);
            case FLUSH -> flushes.flushed(event, operation);
            case ASSIGN, SUBSCRIBE, REBALANCE, INIT_TRANSACTIONS, OPEN_TRANSACTIONS, CRASH, OTHER -> {}
        }
        progress.completed(event, operation);
    }

    private void completedRecords(Event event, OpenOperation operation) {
        int transaction =
                transactions.isOpen(event.process()) ? transactions.completed(event, operation) : Records.NONE;
        sends.completed(event, operation);
        if (operation.notes() > 0) {
            sendSlots.completed(event, operation);
        }
        flushes.ended(operation);
        positions.completed(event, operation);
        groups.consumed(event, operation, transaction);
        if (transaction != Records.NONE && event.type() == EventType.OK) {
            polls.committed(event, transactions, transaction);
        }
    }

    @Override
    public void crashed(Event event) {
        progress.crashed(event);
        advance(event);
        tally.add(event.kind(), event.f(), EventType.INFO, event.error());
        positions.crashed(event);
    }

    @Override
    public void rebalanced(Event event) {
        advance(event);
        positions.rebalanced(event);
    }

    @Override
    public void nemesis(Event event) {
        progress.nemesis(event);
        reads.nemesis(event);
        advance(event);
        if (faults.onEvent(event)) {
            finalReads.faultChanged(event.index());
            sendSlots.faultChanged(event, event.nemesis().orElseThrow() instanceof FaultEvent.Ended);
            readDelays.faultChanged();
        }
        readDelays.setPauses(faults.notes().harnessPauses());
    }

    @Override
    public void observed(Event event) {
        advance(event);
        if (!externalLogs.onObserved(event)) {
            cluster.onObserved(event);
        }
        if (cluster.recovery()
                .filter(last -> last.reportEvent() == event.index())
                .isPresent()) {
            sendSlots.recovered(event);
        }
    }

    @Override
    public void neverCompleted(OpenOperation operation) {
        tally.neverCompleted(operation.kind(), operation.f());
        if (operation.kind().sends()) {
            sends.neverCompleted(operation);
            sendSlots.failed(operation, times.lastTime());
            flushes.ended(operation);
        }
        if (operation.kind() == OperationKind.POLL) {
            readDelays.waiter(consumers.of(operation.process())).polled(operation.invokeIndex(), times.lastTime());
        }
    }

    /** Missing events may be sends, polls or assignments, so no check may conclude that these did not occur. */
    private void advance(Event event) {
        times.add(event.index(), event.time());
        if (event.followsGap()) {
            hasGaps = true;
            positions.gapBefore(event.index());
            revocations.gap();
            finalReads.endAttempts(partitionCount());
        }
    }

    public ValueOverlap valueOverlap() {
        return new ValueOverlap(byPartition, values);
    }

    /** Returns why the reads cannot be compared with the sends, if they have no value in common. */
    public Optional<String> valueMismatch() {
        return valueMismatch;
    }

    /** Returns whether the indexes skip events, other than in a slice. */
    public boolean hasGaps() {
        return hasGaps;
    }

    /** Returns the index of the partition with the given id. */
    public PartitionIndex partition(int id) {
        while (byPartition.size() <= id) {
            PartitionIndex added = new PartitionIndex(partitionIds.name(byPartition.size()));
            byPartition.add(added);
            byName.put(added.name(), added);
        }
        return byPartition.get(id);
    }

    /** Returns the index of the named partition, if the history has one. */
    public Optional<PartitionIndex> partition(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns the reads of partitions that members had given up. */
    public Revocations revocations() {
        return revocations;
    }

    /** Returns the names of the clients. */
    public ClientNames clients() {
        return clients;
    }

    /** Returns the summary of reading the file. */
    public ReadSummary summary() {
        return summary;
    }

    /** Returns the missing evidence that the history records, and that reading it has shown. It omits the trace. */
    public List<MissingEvidence> missingEvidence() {
        Set<MissingEvidence> missing = new LinkedHashSet<>(faults.notes().missingEvidence());
        missing.addAll(summary.missing());
        missing.addAll(tally.unsupported());
        cluster.missingBounds().forEach(why -> missing.add(MissingEvidence.ofObserver(why)));
        // Only another tool describes its faults freely.
        if (header.flatMap(HistoryHeader::provenance).isPresent()) {
            faults.unpaired()
                    .keySet()
                    .forEach(f -> missing.add(MissingEvidence.of("the fault " + f, "an event has no id or no phase")));
        }
        return List.copyOf(missing);
    }

    public Optional<HistoryHeader> header() {
        return header;
    }

    /** Returns the contract against which the history is checked. */
    public Contract contract() {
        return header.map(HistoryHeader::judgedBy).orElseGet(() -> requirements.applyTo(Contract.strictest()));
    }

    /** Returns the weakest contract that a partition has had. What it forbids was forbidden at all times. */
    public Contract contract(String partition) {
        return contracts(partition).weakest();
    }

    /** Returns the contracts against which a partition is checked, with the assumed fields replaced. */
    public ContractTimeline contracts(String partition) {
        return contracts.computeIfAbsent(partition, name -> {
            Contract initial = header.map(found -> found.contract(name)).orElseGet(Contract::strictest);
            NavigableMap<Long, ContractEvent> events = cluster.contractEvents(HeaderTopic.nameOf(name));
            boolean createdLater = header.filter(found -> !found.topics().isEmpty() && !found.lists(name))
                    .isPresent();
            return events.isEmpty()
                    ? unchangedContracts.computeIfAbsent(
                            initial, any -> ContractTimeline.of(requirements.applyTo(initial)))
                    : ContractTimeline.of(
                            Optional.of(requirements.applyTo(initial)).filter(any -> !createdLater),
                            events,
                            change -> requirements.applyTo(change.applyTo(initial)),
                            cluster.partition(name).replicas(),
                            cluster.nodes());
        });
    }

    /** Returns the requirements of the header and of the user. */
    public Requirements requirements() {
        return requirements;
    }

    /** Returns whether only a complete final read shows that no record was lost. An imported history has none. */
    public boolean requiresFinalRead() {
        return header.filter(found -> found.expectations().finalRead()).isPresent();
    }

    /** Returns the header's expectations, or the defaults. */
    public Expectations expectations() {
        return header.map(HistoryHeader::expectations).orElseGet(Expectations::none);
    }

    /**
     * Returns whether all sends are recorded. If not, a value without a send is not a phantom, and a gap proves
     * nothing.
     */
    public boolean recordsSends() {
        return sends.any() && expectations().sends() && !hasGaps;
    }

    /** Returns the length in milliseconds from which a period without acknowledgements is reported. */
    public long unavailableLimitMs() {
        return expectations().unavailableLimitMs().orElse(DEFAULT_UNAVAILABLE_LIMIT_MS);
    }

    /** Returns the highest {@value #LAG_TIME} of any broker, or empty if some may have the default of the target. */
    public OptionalLong replicaLagTimeNanos() {
        var settings = header.flatMap(HistoryHeader::provenance)
                .map(Provenance::settings)
                .orElse(List.of());
        if (settings.stream().noneMatch(setting -> setting.name().equals(LAG_TIME))) {
            return OptionalLong.empty();
        }
        return settings.stream()
                .filter(setting -> setting.name().startsWith(LAG_TIME))
                .mapToLong(setting ->
                        setting.value().matches("\\d{1,12}") ? Long.parseLong(setting.value()) : Long.MAX_VALUE)
                .map(TimeUnit.MILLISECONDS::toNanos)
                .max();
    }

    /** Returns the mapping from partition names to ids, for use in another pass over the same history. */
    public PartitionIds partitionIds() {
        return partitionIds;
    }

    /** Returns the number of partitions in the history. */
    public int partitionCount() {
        return byPartition.size();
    }

    public ValueIds values() {
        return values;
    }

    /** Returns the value with an id, for a message. */
    public RecordValue value(long id) {
        return new RecordValue(values.text(id), values.isInteger(id));
    }

    public EventTimes times() {
        return times;
    }

    public Faults faults() {
        return faults;
    }

    /** Returns the faults, nodes and leader epochs. */
    public ClusterTimeline cluster() {
        return cluster;
    }

    /** Returns the consumers that started at the beginning and continued until polls were empty. */
    public List<TrackedConsumer> rereaders() {
        return consumers.all().stream()
                .filter(one -> one.seekEvent() != Records.NONE && one.emptySince() != Records.NONE)
                .toList();
    }

    /**
     * Returns the index of an event that preceded the fetch of a poll's records: the last seek of the process, which
     * discards what it had fetched, or else its first assignment, or else {@link Records#NONE}.
     */
    public long fetchedAfterEvent(long process, long pollEvent) {
        return consumers
                .find(process)
                .map(one -> one.fetchedAfterEvent(pollEvent))
                .orElse(EventIndex.NONE);
    }

    /** Returns whether the poll that completed at an event was invoked after an event of the nemesis. */
    public boolean pollBeganAfter(long completionEvent, long nemesisEvent) {
        return reads.pollBeganAfter(completionEvent, nemesisEvent);
    }

    public FinalReads finalReads() {
        return finalReads;
    }

    public Transactions transactions() {
        return transactions;
    }

    public VisibleTransactions visibleTransactions() {
        return Objects.requireNonNull(visibleTransactions);
    }

    /** Returns the final read of the partitions that external clients wrote to. */
    public ExternalLogs externalLogs() {
        return externalLogs;
    }

    public Flushes flushes() {
        return flushes;
    }

    /** Returns the consumer groups and share groups. */
    public Collection<ObservedGroup> groups() {
        return consumers.groups();
    }

    /** Returns whether a replica's log of the named partition was read from offset 0 between two events. */
    public boolean wasReplicaReadFully(String partition, int replica, long fromEvent, long toEvent) {
        return partition(partition)
                .filter(index -> index.replicas().wasReadFully(replica, fromEvent, toEvent))
                .isPresent();
    }

    /** Returns the final read of a partition, if there was one. */
    public Optional<PartitionFinalRead> finalRead(int partition) {
        PartitionIndex index = byPartition.get(partition);
        return finalReads.of(
                partition,
                index,
                transactions.any(),
                () -> cluster.partition(index.name()).lastLeader());
    }

    /** Returns whether compaction, retention or a request may ever remove records of the named partition. */
    public boolean mayDeleteRecords(String partition) {
        Contract contract = contract(partition);
        return contract.cleanupPolicy() == Contract.CleanupPolicy.COMPACT
                || contract.retention() == Contract.RecordRetention.LIMITED
                || faults.deletedBefore(partition, EventIndex.NEVER) > 0;
    }

    /** Returns whether a partition has no final read because a fault deleted its topic. */
    public boolean wasDeletedOnRequest(int partition) {
        return finalRead(partition).isEmpty()
                && faults.topicDeletionEvent(byPartition.get(partition).name()) != EventIndex.NEVER;
    }

    /**
     * Returns the longest wait of each consumer and group for a record of a partition, the longest first. Nobody waits
     * for a record that the final read shows to be gone, or after a fault has deleted the topic.
     */
    public List<Wait> readDelays(int partition) {
        Set<String> listed = new HashSet<>();
        return readWaits(partition).stream()
                .filter(wait -> listed.add(wait.consumer()))
                .toList();
    }

    /** Like {@link #readDelays}, with the shorter waits of each consumer that were the longest around some fault. */
    public List<Wait> readWaits(int partition) {
        PartitionIndex index = byPartition.get(partition);
        long finalReadEvent = finalRead(partition)
                .filter(PartitionFinalRead::complete)
                .map(PartitionFinalRead::requestEvent)
                .orElse(Long.MIN_VALUE);
        long deletion = faults.topicDeletionEvent(index.name());
        long deletedNanos = deletion == EventIndex.NEVER ? Long.MAX_VALUE : times.time(deletion);
        List<Wait> waits = new ArrayList<>();
        index.readDelays()
                .forEach(delay -> delay.waits(
                                row -> index.records().lastRead(row) > finalReadEvent,
                                deletedNanos,
                                readDelays.pauses())
                        .forEach(waits::add));
        waits.sort(Comparator.comparingLong(Wait::nanos).reversed());

        return waits;
    }

    public ProgressTracker progress() {
        return progress;
    }

    /** Returns whether the history ends with a healed cluster that must serve its clients, and omits no operation. */
    public boolean requiresProgress() {
        return expectations().complete()
                && faults().notes().recoveryProblems().isEmpty()
                && cluster.recovery()
                        .map(ClusterTimeline.Recovery::report)
                        .map(report ->
                                !report.isStarting() && (report.unrecovered().isEmpty() || progress.awaitedClients()))
                        .orElse(true)
                && faults().notes().stopped().isEmpty()
                && faults().all().stream()
                        .allMatch(fault ->
                                fault.endIndex().isPresent() && fault.problem().isEmpty());
    }

    /** Returns the stalls after the last heal that affect a partition. */
    public List<StalledService> stalls(int partition) {
        return stalls.getOrDefault(partition, List.of());
    }

    public SendSlots sendSlots() {
        return sendSlots;
    }

    public synchronized FaultPeriods faultPeriods() {
        if (faultPeriods == null) {
            faultPeriods = new FaultPeriods(cluster);
        }
        return faultPeriods;
    }

    public OperationTally tally() {
        return tally;
    }

    /** Returns the number of acknowledged sends. */
    public long acknowledged() {
        return sends.acknowledged();
    }

    /** Returns the number of successful polls. */
    public long okPolls() {
        return reads.okPolls();
    }

    /** Returns whether any poll has returned a record. */
    public boolean hasPolledRecords() {
        return reads.hasPolledRecords();
    }
}
