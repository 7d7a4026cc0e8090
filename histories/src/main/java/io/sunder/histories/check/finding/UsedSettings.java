package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.event.ContractEvent;
import io.sunder.histories.verdict.DurabilitySettings;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the {@link DurabilitySettings} with which one partition was written. Assumed settings do not change them.
 */
public final class UsedSettings {
    private final HistoryIndex history;
    private final String partition;
    private final List<Phase> phases;
    private final long[] observedEvents;
    private final boolean fromController;
    private final Set<Acks> acks = EnumSet.noneOf(Acks.class);
    private int smallestIsr = Integer.MAX_VALUE;

    private UsedSettings(HistoryIndex history, String partition) {
        this.history = history;
        this.partition = partition;
        this.phases = history.cluster().partition(partition).phases();
        this.observedEvents = phases.stream().mapToLong(Phase::observedEvent).toArray();
        this.fromController = phases.stream().allMatch(Phase::isCurrent);
    }

    /** Only a run reads its settings from the cluster. The contract of any other history is an assumption. */
    private static Optional<HistoryHeader> headerOfRun(HistoryIndex history) {
        return history.header().filter(header -> header.provenance().isPresent());
    }

    /** Returns the settings of the history's sends to a partition. */
    public static DurabilitySettings ofSends(HistoryIndex history, PartitionIndex partition) {
        Optional<Contract> contract = headerOfRun(history).map(header -> header.contract(partition.name()));
        // The settings with which Sunder writes the input would be taken for those of the application.
        boolean applicationWrites = history.header().flatMap(HistoryHeader::application).stream()
                .flatMap(application -> application.outputs().stream())
                .anyMatch(output -> !output.isSink());
        if (contract.isEmpty() || applicationWrites) {
            return DurabilitySettings.NONE;
        }
        UsedSettings used = new UsedSettings(history, partition.name());
        Records records = partition.records();
        for (int row = 0; row < records.size(); row++) {
            if (records.sent(row) && !records.isCopy(row)) {
                Acks level = records.inTransaction(row)
                        ? Acks.ALL
                        : records.acks(row, contract.get().acks());
                used.acks.add(level);
                if (records.acked(row) && level != Acks.NONE) {
                    used.acknowledged(records.invoked(row), records.completed(row));
                }
            }
        }
        return used.result();
    }

    /** Returns the settings of the batches that a partition acknowledged to the user's own clients. */
    public static DurabilitySettings ofBatches(
            HistoryIndex history, String partition, Collection<ProducedBatch> batches, boolean alsoWithoutAcks) {
        UsedSettings used = new UsedSettings(history, partition);
        if (alsoWithoutAcks) {
            used.acks.add(Acks.NONE);
        }
        for (ProducedBatch batch : batches) {
            used.acks.add(batch.acks());
            used.acknowledged(
                    batch.firstAttempt().eventsBefore() - 1,
                    batch.acknowledgement().eventsBefore());
        }
        return used.result();
    }

    /** The leader acknowledged at some point between two events, so the largest ISR of that period counts. */
    private void acknowledged(long fromEvent, long toEvent) {
        int position = Arrays.binarySearch(observedEvents, fromEvent);
        int largest = 0;
        for (int i = position >= 0 ? position : Math.max(0, -position - 2); i < phases.size(); i++) {
            Phase phase = phases.get(i);
            if ((fromController ? phase.earliestEvent() : phase.observedEvent()) > toEvent) {
                break;
            }
            if (phase.state().hasLeader()) {
                largest = Math.max(largest, phase.state().isr().size());
            }
        }
        if (largest > 0) {
            smallestIsr = Math.min(smallestIsr, largest);
        }
    }

    private DurabilitySettings result() {
        return headerOfRun(history).stream()
                .flatMap(this::contracts)
                .flatMap(contract -> acks.stream()
                        .map(level -> new DurabilitySettings(
                                List.of(contract.replicationFactor()),
                                List.of(contract.effectiveMinIsr()),
                                List.of(level.json()),
                                List.of(contract.uncleanLeaderElection()),
                                Optional.of(smallestIsr).filter(size -> size < Integer.MAX_VALUE))))
                .reduce(DurabilitySettings.NONE, DurabilitySettings::plus);
    }

    /** A topic that the header does not list was created during the run, which is its first change. */
    private Stream<Contract> contracts(HistoryHeader header) {
        Contract initial = header.contract(partition);
        Stream<Contract> changed =
                history.cluster().contractEvents(HistoryHeader.HeaderTopic.nameOf(partition)).values().stream()
                        .flatMap(event -> event instanceof ContractEvent.Changed change
                                ? Stream.of(change.contract().applyTo(initial))
                                : Stream.empty());
        return header.lists(partition) ? Stream.concat(Stream.of(initial), changed) : changed;
    }
}
