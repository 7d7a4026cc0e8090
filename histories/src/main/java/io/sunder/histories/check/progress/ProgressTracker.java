package io.sunder.histories.check.progress;

import io.sunder.histories.check.position.PositionSteps;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.event.NemesisEvent.PendingClient;
import io.sunder.histories.history.event.StepEvent;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what stalls after the last heal: a partition, a producer, a transactional id, a consumer or a group.
 *
 * <p>A run writes two notes. {@code recovered} restarts the measurement, because nodes may need a long time to start.
 * {@code progress} lists the clients that did not advance while the run waited for them. A run with an outage
 * writes both twice: before and after it heals the outage.
 *
 * <p>Of other partitions, the results for a partition use only the offsets of sends and the size and last offset of
 * polls, which every pass of a multi-pass check has.
 */
public final class ProgressTracker implements HistoryVisitor {
    private final PartitionIds partitionIds;
    private final QuietPeriod period = new QuietPeriod();
    private final Service acknowledgements = new Service(period);
    private final List<PartitionActivity> partitions = new ArrayList<>();
    private final ClientNames clients;
    private final TransactionProgress transactions;
    private final ReadProgress reads;
    private final RequestProgress requests;
    private final StableOffsetProgress stableOffsets = new StableOffsetProgress(period);

    /** The clients that the run waited for in vain; absent if it did not wait. */
    private Optional<List<PendingClient>> awaited = Optional.empty();

    /** The stalls that lasted until an outage was healed. */
    private final List<StalledService> duringOutage = new ArrayList<>();

    /** The clients that the run waited for in vain during an outage. */
    private final List<PendingClient> awaitedDuringOutage = new ArrayList<>();

    /** Whether a nemesis event does not say if it injects or heals a fault. */
    private boolean faultsUnknown;

    private long firstRecordEvent = Long.MAX_VALUE;
    private long firstAcknowledgementNanos = Long.MAX_VALUE;

    /** Index of the last end event of a fault that was injected before the workload started. */
    private long lastStartFaultEvent = -1;

    /** Creates a tracker for a history whose partitions have the given ids. */
    public ProgressTracker(PartitionIds partitionIds, ClientNames clients) {
        this.clients = clients;
        this.transactions = new TransactionProgress(period, clients);
        this.reads = new ReadProgress(period, clients, this::partition, partitions::size);
        this.partitionIds = partitionIds;
        this.requests = new RequestProgress(period, partitionIds);
    }

    @Override
    public void header(HistoryHeader header) {
        period.setLimit(header.expectations().progress());
        period.setSimulated(header.provenance().filter(Provenance::simulated).isPresent());
        reads.setContract(header.judgedBy());
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        requests.invoked(event);
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        requests.completed(event, operation);
        boolean ok = event.type() == EventType.OK;
        if (ok) {
            acknowledged(event, operation);
        }
        if (event.groups() > 0) {
            firstRecordEvent = Math.min(firstRecordEvent, event.index());
        }
        switch (operation.kind()) {
            case SEND -> {
                // A send to several partitions does not show which of them failed.
                if (!ok && operation.notes() == 1) {
                    partition(operation.partition(0)).failed(event, operation);
                }
            }
            case TXN -> transactions.completed(event, operation);
            case INIT_TRANSACTIONS -> transactions.initialized(event, operation);
            default -> {
                if (ok) {
                    succeeded(event, operation);
                }
            }
        }
        if (event.type() == EventType.INFO) {
            crashed(event);
        }
    }

    private void acknowledged(Event event, OpenOperation operation) {
        for (int i = 0; i < event.sends(); i++) {
            firstRecordEvent = Math.min(firstRecordEvent, event.index());
            firstAcknowledgementNanos = Math.min(firstAcknowledgementNanos, event.time());
            acknowledgements.succeeded(event.time());
            partition(event.sendPartition(i)).acknowledged(event, operation.producer(), event.sendOffset(i));
        }
    }

    private void succeeded(Event event, OpenOperation operation) {
        switch (operation.kind()) {
            case END_OFFSETS -> endOffsets(event, operation);
            case OPEN_TRANSACTIONS -> stableOffsets.described(event);
            default -> {}
        }
    }

    /** The operation's notes have the highest offset that each partition had acknowledged before the request. */
    private void endOffsets(Event event, OpenOperation operation) {
        if (!period.contains(operation.invokeIndex())) {
            return;
        }
        for (int i = 0; i < event.partitionCount(); i++) {
            int partition = event.partition(i);
            partition(partition).endOffsets().succeeded(event.time());
            stableOffsets.returned(partition, event.endOffset(i), event, operation);
            if (i < operation.notes()
                    && operation.partition(i) == partition
                    && operation.mark(i) < event.endOffset(i)) {
                partition(partition).available(operation.mark(i), event.index());
            }
        }
    }

    @Override
    public void crashed(Event event) {
        requests.terminated(event.process());
        transactions.terminated(event.process());
    }

    /** Returns the receiver of the consumers' steps, which measures their progress. */
    public PositionSteps reads() {
        return reads;
    }

    @Override
    public void nemesis(Event event) {
        switch (event.nemesis().orElse(null)) {
            case null -> {}
            case NemesisEvent.ClientsAwaited wait -> awaited = Optional.of(wait.pending());
            case NemesisEvent.Note note when note.kind() == NoteKind.RECOVERED -> period.restart(event);
            case NemesisEvent.Note _, NemesisEvent.TraceCompleted _, MissingEvidence _, StepEvent _ -> {}
            case NemesisEvent.HarnessPause _ -> period.restart(event);
            case FaultEvent fault -> {
                disturbed(event);
                lastStartFaultEvent = fault.atStart() ? event.index() : lastStartFaultEvent;
            }
            case NemesisEvent.Unpaired _ -> {
                disturbed(event);
                faultsUnknown = true;
            }
        }
    }

    private void disturbed(Event event) {
        if (awaited.isPresent()) {
            endOutage();
        }
        period.restart(event);
    }

    /** A fault event after the wait for the clients ends an outage. */
    private void endOutage() {
        if (!awaited.orElseThrow().isEmpty()) {
            currentStalls().map(StalledService::asStallDuringOutage).forEach(duringOutage::add);
            awaitedDuringOutage.addAll(awaited.get());
        }
        awaited = Optional.empty();
    }

    private PartitionActivity partition(int id) {
        while (partitions.size() <= id) {
            partitions.add(
                    new PartitionActivity(period, clients, partitions.size(), partitionIds.name(partitions.size())));
        }
        return partitions.get(id);
    }

    /** Returns the stalls. One within the limit is omitted if the run saw every client advance after its recovery. */
    public List<StalledService> stalls() {
        return Stream.concat(duringOutage.stream(), currentStalls()).toList();
    }

    private Stream<StalledService> currentStalls() {
        boolean allAdvanced = awaited.filter(List::isEmpty).isPresent();
        return Stream.of(
                        partitions.stream().flatMap(partition -> partition.stalls(acknowledgements).stream()),
                        transactions.stalls(acknowledgements).stream(),
                        requests.stalls(acknowledgements, this::isUnavailable).stream(),
                        reads.stalls().stream())
                .flatMap(stalls -> stalls)
                .filter(stall -> !allAdvanced || stall.evidence() != StalledService.Evidence.WITHIN_LIMIT)
                .map(stall -> faultsUnknown ? stall.unattributed() : stall);
    }

    /** Returns whether a partition may not exist, or has a stall of its sends that is a violation. */
    private boolean isUnavailable(int id) {
        return id >= partitions.size()
                || partitions.get(id).highestOffset() == Event.UNKNOWN_OFFSET
                || partitions.get(id).stalls(acknowledgements).stream().anyMatch(StalledService::isViolation);
    }

    /**
     * Returns the clients that had not advanced when the run stopped waiting for them. The run waits for deliveries,
     * but a reader also advances over markers.
     */
    public List<PendingClient> pendingClients() {
        return Stream.concat(awaitedDuringOutage.stream(), awaited.orElse(List.of()).stream())
                .filter(client -> !client.reads()
                        || client.steps().isEmpty()
                        || !client.steps().stream().allMatch(reads::isPassing))
                .toList();
    }

    /** Returns whether the run has waited for its clients to advance after the last heal. */
    public boolean awaitedClients() {
        return awaited.isPresent();
    }

    /** Returns whether the history shows when its faults were healed. */
    public boolean knowsLastHeal() {
        return !faultsUnknown;
    }

    /** Returns the evidence about transactions that stay open. */
    public StableOffsetProgress stableOffsets() {
        return stableOffsets;
    }

    /** Returns the time of the first acknowledgement, or {@link Long#MAX_VALUE} if there is none. */
    public long firstAcknowledgementNanos() {
        return firstAcknowledgementNanos;
    }

    /**
     * Returns whether a fault ended before any record was acknowledged or read, and was not meant to precede the
     * workload.
     */
    public boolean endedTooEarly(long faultEndEvent) {
        return faultEndEvent > lastStartFaultEvent && faultEndEvent < firstRecordEvent;
    }
}
