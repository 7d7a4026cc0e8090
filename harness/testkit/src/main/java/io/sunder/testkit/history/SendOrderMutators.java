package io.sunder.testkit.history;

import static io.sunder.testkit.history.Mutator.violation;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.SendsAndReads.Read;
import io.sunder.testkit.history.SendsAndReads.Send;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Two more sends, one after the other, whose offsets are the wrong way round: of one process, or of two. They are put
 * where they are in order with all others: after the invocations of what lies before them in the log, and before anybody
 * saw anything of what lies behind.
 */
final class SendOrderMutators {
    static final List<Mutator> ALL = List.of(
            violation(AnomalyKind.NONMONOTONIC_SEND, edits -> reorder(edits, true)),
            violation(AnomalyKind.REALTIME_REORDER, edits -> reorder(edits, false)));

    private SendOrderMutators() {}

    /** Where the sends go: behind a record of a key, at a row from {@code first} to {@code last}. */
    private record Gap(String key, long offset, int first, int last) {}

    private static Optional<Mutator.Place> reorder(Edits edits, boolean oneProcess) {
        SendsAndReads found = edits.found();
        List<Gap> gaps = new ArrayList<>();
        for (String key : found.keysRead()) {
            found.finalReads(key).forEach(read -> gap(edits.rows(), found, read).ifPresent(gaps::add));
        }
        return edits.atAny(gaps, gap -> {
            int at = gap.first + edits.random().nextInt(gap.last - gap.first + 1);
            long small = gap.offset + 1;
            long large = small + 1;
            long first = found.freshValue();
            long second = first + 1;
            int process = found.freshProcess();
            edits.makeRoom(gap.key, small, 2, at);
            edits.readBehind(
                    gap.key, gap.offset, List.of(new MicroOp.Polled(small, second), new MicroOp.Polled(large, first)));
            List<Row> sends =
                    new ArrayList<>(edits.send(at, process, gap.key, first, EventType.OK, OptionalLong.of(large)));
            sends.addAll(edits.send(
                    at, oneProcess ? process : process + 1, gap.key, second, EventType.OK, OptionalLong.of(small)));
            edits.insert(at, sends);
            return new Mutator.Place(gap.key, small, second);
        });
    }

    private static Optional<Gap> gap(List<Row> rows, SendsAndReads found, Read before) {
        int first = 0;
        int last = found.finalQuestion();
        for (Read read : found.reads()) {
            if (read.key().equals(before.key())) {
                Send send = found.send(read.key(), read.value());
                if (read.offset() <= before.offset()) {
                    first = Math.max(first, send.invoked() + 1);
                }
                if (read.offset() >= before.offset()) {
                    last = Math.min(last, read.row());
                }
            }
        }
        Set<Integer> behind = new HashSet<>();
        for (Send send : found.sends()) {
            if (send.key().equals(before.key()) && send.offset().isPresent() && send.at() > before.offset()) {
                behind.add(send.invoked());
                last = Math.min(last, send.completed());
            }
        }
        for (Read read : found.reads()) { // of a transaction, what was read in another key shows the whole of it
            boolean shown = behind.contains(found.send(read.key(), read.value()).invoked());
            last = shown ? Math.min(last, read.row()) : last;
        }
        first = Math.max(first, lastShortAnswer(rows, found, before) + 1);
        return first <= last && !isWithinTransaction(found, before)
                ? Optional.of(new Gap(before.key(), before.offset(), first, last))
                : Optional.empty();
    }

    /** Whether a transaction wrote both up to a record and behind it: something in between would be another anomaly. */
    private static boolean isWithinTransaction(SendsAndReads found, Read before) {
        Set<Integer> upTo = new HashSet<>();
        Set<Integer> behind = new HashSet<>();
        for (Send send : found.sends()) {
            if (send.kind() == OperationKind.TXN
                    && send.key().equals(before.key())
                    && send.offset().isPresent()) {
                (send.at() <= before.offset() ? upTo : behind).add(send.invoked());
            }
        }
        return !Collections.disjoint(upTo, behind);
    }

    /** The last question whose answer did not cover the record: nothing behind it was acknowledged by then. */
    private static int lastShortAnswer(List<Row> rows, SendsAndReads found, Read before) {
        int latest = SendsAndReads.NONE;
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i) instanceof Row.EndOffsets answer) {
                Map<String, Long> offsets = answer.offsets();
                if (offsets.containsKey(before.key()) && offsets.get(before.key()) <= before.offset()) {
                    latest = Math.max(latest, found.invocationOf(i));
                }
            }
        }
        return latest;
    }
}
