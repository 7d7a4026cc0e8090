package io.sunder.histories.check;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.OpenOperation;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.Optional;

/**
 * The end offsets that each process got. The pass over the history keeps those that go back or fall short of what was
 * acknowledged, and two checkers judge them.
 */
final class EndOffsets {
    private static final long NONE = -1;

    private static final class Seen {
        private final Int2LongOpenHashMap offsets = new Int2LongOpenHashMap();
        private final Int2LongOpenHashMap events = new Int2LongOpenHashMap();

        private Seen() {
            offsets.defaultReturnValue(NONE);
        }
    }

    private final Long2ObjectOpenHashMap<Seen> byProcess = new Long2ObjectOpenHashMap<>();

    void answered(KeyIndex index, int key, Event event, int i, OpenOperation question) {
        long endOffset = event.endOffset(i);
        index.endOffset(endOffset, event.index());
        Seen seen = byProcess.computeIfAbsent(event.process(), process -> new Seen());
        long previous = seen.offsets.put(key, endOffset);
        long previousEvent = seen.events.put(key, event.index());
        if (endOffset < previous) {
            index.endOffsetDrops()
                    .add(new KeyIndex.EndOffsetDrop(
                            event.process(), previous, previousEvent, endOffset, event.index()));
        }
        if (endOffset <= highestAckedWhenAsked(question, key)) {
            index.shortEndOffsets()
                    .add(new KeyIndex.ShortEndOffset(
                            event.process(), question.invokeIndex(), event.index(), endOffset));
        }
    }

    private static long highestAckedWhenAsked(OpenOperation question, int key) {
        for (int note = 0; note < question.notes(); note++) {
            if (question.key(note) == key) {
                return question.mark(note);
            }
        }
        return NONE;
    }

    /**
     * {@code end-offset-regression}: end offsets seen by one process go back. Where a record between was lost, or another took
     * its place, that is the finding, and the end offset follows from it.
     */
    static KeyFindings regressions(KeyCheck key) {
        KeyFindings found = new KeyFindings(key);
        if (key.index().endOffsetDrops().isEmpty()) {
            return found;
        }
        Records records = key.records();
        RowsByOffset explained = new RowsByOffset(
                records,
                row -> records.offset(row) != Event.UNKNOWN_OFFSET
                        && (key.explained().gone(row) || records.conflicting(row)));
        for (KeyIndex.EndOffsetDrop drop : key.index().endOffsetDrops()) {
            if (explained.firstAtOrBeyond(drop.endOffset()) == explained.firstAtOrBeyond(drop.previous())) {
                found.judged(
                        AnomalyKind.END_OFFSET_REGRESSION,
                        key.allowances().lossOfCommitted(drop.previousEvent(), drop.event()),
                        () -> found.evidence(
                                drop.endOffset(),
                                Records.NONE,
                                "process " + drop.process() + " got the end offset " + drop.previous() + " of "
                                        + key.name() + " (" + key.at(drop.previousEvent())
                                        + ") and later the smaller " + drop.endOffset() + " (" + key.at(drop.event())
                                        + ")",
                                drop.previousEvent(),
                                drop.event()));
            }
        }
        return found;
    }

    /**
     * {@code stale-end-offset}: an end offset at or below the offset of a record that had been acknowledged when the question
     * was asked. With acks 0 and 1 that proves nothing, because their acknowledgement does not wait for the high watermark,
     * which is what end offsets tell. A record that was lost does not count; its loss is the finding. Nor does an answer that
     * went back from an earlier one of the same process: that is the finding then.
     */
    static KeyFindings stale(KeyCheck key) {
        KeyFindings found = new KeyFindings(key);
        if (key.contract().acks() != Acks.ALL || key.index().shortEndOffsets().isEmpty()) {
            return found;
        }
        LongOpenHashSet drops = new LongOpenHashSet();
        key.index().endOffsetDrops().forEach(drop -> drops.add(drop.event()));
        StableOffsets stable = new StableOffsets(key);
        for (KeyIndex.ShortEndOffset answer : key.index().shortEndOffsets()) {
            int row = key.firstAckedAtOrBeyond(answer.endOffset());
            boolean stale = row != Records.NONE && key.records().completed(row) < answer.asked();
            if (stale && !drops.contains(answer.event())) {
                stale(found, stable, answer, row);
            }
        }
        return found;
    }

    private static void stale(KeyFindings found, StableOffsets stable, KeyIndex.ShortEndOffset answer, int row) {
        KeyCheck key = found.key();
        Records records = key.records();
        long acked = records.completed(row);
        Optional<String> clause = stable.heldBack(answer.endOffset(), answer.asked(), answer.event(), acked)
                .or(() -> key.allowances().staleEndOffset(acked, answer.asked(), answer.event()))
                .or(() -> openAtOldLeader(key, stable, answer, acked))
                .or(() -> key.allowances().lossOfCommitted(records.invoked(row), answer.event()));
        found.judged(
                AnomalyKind.STALE_END_OFFSET,
                clause,
                () -> found.evidence(
                                records.offset(row),
                                row,
                                "process " + answer.process() + " got the end offset " + answer.endOffset() + " of "
                                        + key.name() + " (" + key.at(answer.event())
                                        + "; exclusive: it covers only smaller offsets), though value "
                                        + key.value(row) + " had been acknowledged at offset " + records.offset(row)
                                        + " (" + key.at(acked) + ") before it asked",
                                acked,
                                answer.asked(),
                                answer.event())
                        .around(answer.asked(), answer.event()));
    }

    /**
     * A commit is acknowledged before its markers are written. If only the next leader got the marker, the transaction stays
     * open for the old one, whatever readers have seen since the election.
     */
    private static Optional<String> openAtOldLeader(
            KeyCheck key, StableOffsets stable, KeyIndex.ShortEndOffset answer, long acked) {
        long seenClosed = Math.min(key.log().committedAt(answer.endOffset()), answer.asked());
        return stable.heldBack(answer.endOffset(), seenClosed, answer.event(), acked)
                .flatMap(open -> key.allowances()
                        .staleEndOffset(seenClosed, answer.asked(), answer.event())
                        .map(old -> open + "; " + old));
    }
}
