package io.sunder.testkit.history;

import static io.sunder.testkit.history.Mutator.violation;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.history.SendsAndReads.Read;
import io.sunder.testkit.history.SendsAndReads.Send;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Adds two consecutive sends, by one process or by two, whose offsets are in reverse order. They are consistent with
 * all other sends: they follow the invocations of lower offsets, and precede any observation of higher offsets.
 */
final class SendOrderMutators {
    static final List<Mutator> ALL = List.of(
            violation(AnomalyKind.NONMONOTONIC_SEND, edits -> reorder(edits, true)),
            violation(AnomalyKind.REALTIME_REORDER, edits -> reorder(edits, false)));

    private SendOrderMutators() {}

    /** A location for the sends: after a record of a partition, at a position from {@code first} to {@code last}. */
    private record Gap(String partition, long offset, int first, int last) {}

    private static Optional<Mutator.Location> reorder(HistoryEditor edits, boolean oneProcess) {
        SendsAndReads index = edits.index();
        List<Gap> gaps = new ArrayList<>();
        for (String partition : index.partitionsRead()) {
            index.finalReads(partition)
                    .forEach(read -> gap(edits.events(), index, read).ifPresent(gaps::add));
        }
        return edits.atAny(gaps, gap -> {
            int at = gap.first + edits.random().nextInt(gap.last - gap.first + 1);
            long small = gap.offset + 1;
            long large = small + 1;
            long first = index.freshValue();
            long second = first + 1;
            int process = index.freshProcess();
            edits.makeRoom(gap.partition, small, 2, at);
            edits.insertReadsAfter(
                    gap.partition,
                    gap.offset,
                    List.of(new MicroOp.Polled(small, second), new MicroOp.Polled(large, first)));
            List<GeneratedEvent> sends = new ArrayList<>(
                    edits.send(at, process, gap.partition, first, EventType.OK, OptionalLong.of(large)));
            sends.addAll(edits.send(
                    at,
                    oneProcess ? process : process + 1,
                    gap.partition,
                    second,
                    EventType.OK,
                    OptionalLong.of(small)));
            edits.insert(at, sends);
            return new Mutator.Location(gap.partition, small, second);
        });
    }

    private static Optional<Gap> gap(List<GeneratedEvent> events, SendsAndReads index, Read before) {
        int first = 0;
        int last = index.finalRequest();
        for (Read read : index.reads()) {
            if (read.partition().equals(before.partition())) {
                Send send = index.send(read.partition(), read.value());
                if (read.offset() <= before.offset()) {
                    first = Math.max(first, send.invoked() + 1);
                }
                if (read.offset() >= before.offset()) {
                    last = Math.min(last, read.event());
                }
            }
        }
        Set<Integer> later = new HashSet<>();
        for (Send send : index.sends()) {
            if (send.partition().equals(before.partition())
                    && send.offset().isPresent()
                    && send.at() > before.offset()) {
                later.add(send.invoked());
                last = Math.min(last, send.completed());
            }
        }
        for (Read read : index.reads()) { // reading one record of a transaction, in any partition, reveals all of it
            boolean shown =
                    later.contains(index.send(read.partition(), read.value()).invoked());
            last = shown ? Math.min(last, read.event()) : last;
        }
        first = Math.max(first, lastRequestBeforeRecord(events, index, before) + 1);
        return first <= last && !isWithinTransaction(index, before)
                ? Optional.of(new Gap(before.partition(), before.offset(), first, last))
                : Optional.empty();
    }

    /**
     * Returns whether a transaction wrote both up to and after a record. An insertion there would be another anomaly.
     */
    private static boolean isWithinTransaction(SendsAndReads index, Read before) {
        Set<Integer> upTo = new HashSet<>();
        Set<Integer> later = new HashSet<>();
        for (Send send : index.sends()) {
            if (send.kind() == OperationKind.TXN
                    && send.partition().equals(before.partition())
                    && send.offset().isPresent()) {
                (send.at() <= before.offset() ? upTo : later).add(send.invoked());
            }
        }
        return !Collections.disjoint(upTo, later);
    }

    /**
     * Returns the last end offset request that did not include the record. No later offset was acknowledged by then.
     */
    private static int lastRequestBeforeRecord(List<GeneratedEvent> events, SendsAndReads index, Read before) {
        int latest = SendsAndReads.NONE;
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i) instanceof GeneratedEvent.EndOffsets response) {
                Map<String, Long> offsets = response.offsets();
                if (offsets.containsKey(before.partition()) && offsets.get(before.partition()) <= before.offset()) {
                    latest = Math.max(latest, index.invocationOf(i));
                }
            }
        }
        return latest;
    }
}
