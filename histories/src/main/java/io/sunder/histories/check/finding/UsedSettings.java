package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.event.ContractEvent;
import io.sunder.histories.verdict.DurabilitySettings;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Collects the {@link DurabilitySettings} with which one partition was written. Assumed settings do not change them.
 */
public final class UsedSettings {
    /**
     * An ISR as its leader knew it. A leader that is cut off from the controller keeps using an outdated one.
     *
     * @param replacedEvent index of the event by which a successor whose log prevailed had learned of its election.
     *     Until then, that one may still copy the leader's records
     * @param usedUntilEvent index of the event by which the leader had reported a later state, or stepped down
     */
    private record UsedIsr(int leader, int size, long replacedEvent, long usedUntilEvent) {}

    private final HistoryIndex history;
    private final String partition;
    private final List<UsedIsr> isrs = new ArrayList<>();

    /** For each ISR, the event from which it can have been used, and that until which it or an earlier one can. */
    private final long[] begunEvents;

    private final long[] anyUsedUntil;
    private final Set<Acks> acks = EnumSet.noneOf(Acks.class);
    private int smallestIsr = Integer.MAX_VALUE;

    private UsedSettings(HistoryIndex history, String partition) {
        this.history = history;
        this.partition = partition;
        PartitionTimeline timeline = history.cluster().partition(partition);
        boolean fromController = timeline.phases().stream().allMatch(Phase::isCurrent);
        List<Phase> led = timeline.phases().stream()
                .filter(phase -> phase.state().hasLeader())
                .toList();
        List<Election> changes = timeline.leaderChanges();
        Map<Integer, Long> reportedLater = new HashMap<>();
        for (int i = led.size() - 1; i >= 0; i--) {
            Phase phase = led.get(i);
            int leader = phase.state().leader();
            isrs.add(usedIsr(timeline, changes, phase, reportedLater.getOrDefault(leader, EventIndex.NEVER)));
            reportedLater.merge(leader, timeline.reportedByLeader(phase), Math::min);
        }
        Collections.reverse(isrs);
        begunEvents = led.stream()
                .mapToLong(fromController ? Phase::earliestEvent : Phase::observedEvent)
                .toArray();
        Arrays.parallelPrefix(begunEvents, Math::max);
        anyUsedUntil = isrs.stream().mapToLong(UsedIsr::usedUntilEvent).toArray();
        Arrays.parallelPrefix(anyUsedUntil, Math::max);
    }

    /** Returns the ISR of a phase, whose leader reported a later state at {@code supersededEvent}. */
    private static UsedIsr usedIsr(
            PartitionTimeline timeline, List<Election> changes, Phase phase, long supersededEvent) {
        int leader = phase.state().leader();
        List<Election> later = changes.stream()
                .filter(change -> change.observedEvent() > phase.observedEvent())
                .limit(2)
                .toList();
        long usedUntilEvent = Math.min(
                supersededEvent, later.isEmpty() ? EventIndex.NEVER : timeline.learnedBy(leader, later.get(0)));
        boolean prevailed = later.isEmpty()
                || (later.size() == 2
                        && later.get(1).to() == leader
                        && later.get(1).unclean());
        long replacedEvent =
                prevailed ? EventIndex.NEVER : timeline.reportedBy(later.get(0).to(), later.get(0));
        return new UsedIsr(leader, phase.state().isr().size(), replacedEvent, usedUntilEvent);
    }

    /** Only a run reads its settings from the cluster. The contract of any other history is an assumption. */
    private static Optional<HistoryHeader> headerOfRun(HistoryIndex history) {
        return history.header().filter(header -> header.provenance().isPresent());
    }

    /**
     * Returns the settings of the history's sends to a partition.
     *
     * @param survived whether the record in a row stayed in the log, which rules out that a replaced leader wrote it
     */
    public static DurabilitySettings ofSends(HistoryIndex history, PartitionIndex partition, IntPredicate survived) {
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
                    int acknowledged = row;
                    used.acknowledged(
                            records.invoked(row), records.completed(row), leader -> !survived.test(acknowledged));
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
                    batch.acknowledgement().eventsBefore(),
                    leader -> leader == batch.broker());
        }
        return used.result();
    }

    /**
     * The leader acknowledged at some point between two events, so the largest ISR that it can have used then counts.
     *
     * @param mayBeReplacedLeader whether a broker that had been replaced, and did not know, can have acknowledged
     */
    private void acknowledged(long fromEvent, long toEvent, IntPredicate mayBeReplacedLeader) {
        int largest = 0;
        for (int i = BinarySearch.countAtMost(LongArrayList.wrap(begunEvents), toEvent) - 1;
                i >= 0 && fromEvent < anyUsedUntil[i];
                i--) {
            UsedIsr isr = isrs.get(i);
            if (fromEvent < isr.usedUntilEvent
                    && (fromEvent < isr.replacedEvent || mayBeReplacedLeader.test(isr.leader))) {
                largest = Math.max(largest, isr.size);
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
                                Optional.of(smallestIsr).filter(size -> size < Integer.MAX_VALUE),
                                PermittedLosses.of(history, partition, contract, level))))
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
