package io.sunder.histories.check;

import io.sunder.histories.check.FinalReads.KeyFinalRead;
import io.sunder.histories.check.KeyFindings.AnomalyEvidence;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * {@code lost-write}: an acknowledged record that no reader saw although one went past its offset, or the final read was
 * complete without it; {@code legal-loss} where a clause allows it. {@code unseen}: an acknowledged record that nobody
 * read and nobody went past; a violation only if the final read was complete and ended before it.
 *
 * <p>A record that is missing from a transaction of which other records were read is no finding here: see {@link
 * TornTransactions}.
 *
 * <p>A reader that joined somewhere in the middle says nothing of what lies before. Only a reader that went to the
 * beginning, or that read on both sides of an offset, went past it; and so did a reader beyond it in a history that
 * records no assignments at all.
 */
final class LostWrites {
    private final KeyCheck key;
    private final Records records;
    private final Gaps gaps;
    private final int[] passedIn;
    private final Optional<String> heldBack;
    private final KeyFindings found;

    private LostWrites(KeyCheck key) {
        this.key = key;
        this.records = key.records();
        this.gaps = key.index().gaps();
        this.passedIn = passed();
        this.heldBack = key.finalRead()
                .flatMap(read -> new StableOffsets(key)
                        .heldBack(read.wanted(), read.askedAt(), read.answeredAt(), Long.MAX_VALUE));
        this.found = new KeyFindings(key);
    }

    static KeyFindings check(KeyCheck key) {
        LostWrites check = new LostWrites(key);
        OptionalLong goneSince = key.cluster().goneSince(key.name());
        if (goneSince.isPresent()) {
            check.goneWithTopic(goneSince.getAsLong());
        } else {
            check.unread();
        }
        return check.found;
    }

    /** For each row the first gap in which a reader went past it. */
    private int[] passed() {
        int[] passed = new int[gaps.size() == 0 ? 0 : records.size()];
        Arrays.fill(passed, Records.NONE);
        for (int i = 0; i < gaps.size(); i++) {
            int gap = i;
            if (gaps.kind(gap) != Gaps.Kind.BETWEEN_POLLS_OF_GROUP) {
                key.forEachPassed(gap, row -> passed[row] = passed[row] == Records.NONE ? gap : passed[row]);
            }
        }
        return passed;
    }

    /** Nobody ordered that: what was in the topic is lost, whether or not somebody had read it. */
    private void goneWithTopic(long shown) {
        for (int row = 0; row < records.size(); row++) {
            if (records.acked(row) && records.completed(row) < shown) {
                String how = ", but the topic does not exist any more (" + key.at(shown) + ")";
                lost(AnomalyKind.LOST_WRITE, row, Optional.empty(), shown, how);
            }
        }
    }

    private void unread() {
        for (int row = 0; row < records.size(); row++) {
            if (records.acked(row) && !records.wasRead(row)) {
                unread(row);
            }
        }
    }

    /** What shows that a record is missing: the first of these that holds. */
    private void unread(int row) {
        long offset = records.offset(row);
        int there = offset == Event.UNKNOWN_OFFSET ? Records.NONE : records.at(offset);
        Optional<KeyFinalRead> end =
                key.finalRead().filter(read -> read.complete() && records.completed(row) < read.askedAt());
        if (there != Records.NONE && there != row && records.wasReadAt(there, offset)) {
            replaced(row, there);
        } else if (there != Records.NONE && passedIn.length > 0 && passedIn[there] != Records.NONE) {
            passedOver(row, passedIn[there]);
        } else if (offset != Event.UNKNOWN_OFFSET && offset < key.index().farthestUnplaced()) {
            beyond(row);
        } else if (offset == Event.UNKNOWN_OFFSET && isPassedInOrder(row)) {
            passedInOrder(row);
        } else if (end.isPresent()) {
            missing(row, end.get());
        } else {
            found.note(
                    AnomalyKind.UNSEEN,
                    Optional.empty(),
                    () -> evidence(row, ", and nobody read it or went past it", Records.NONE));
        }
    }

    private void replaced(int row, int other) {
        long shown = records.firstRead(other);
        String how = ", but readers found value " + key.value(other) + " there (" + key.at(shown) + ")";
        lost(AnomalyKind.LOST_WRITE, row, Optional.empty(), shown, how);
    }

    private void passedOver(int row, int gap) {
        long shown = gaps.completed(gap);
        Optional<String> deletion = key.compaction().deletion(gaps.kind(gap), row, shown);
        lost(AnomalyKind.LOST_WRITE, row, deletion, shown, ", but no reader saw it: " + key.howPassed(gap));
    }

    private void beyond(int row) {
        long shown = key.index().farthestUnplacedEvent();
        String how = ", but no reader saw it, and one had gone on to offset "
                + key.index().farthestUnplaced() + " (" + key.at(shown) + ")";
        Optional<String> deletion = key.compaction().deletion(Gaps.Kind.FROM_BEGINNING, row, shown);
        lost(AnomalyKind.LOST_WRITE, row, deletion, shown, how);
    }

    /** Without offsets the order of sends tells: a reader got what was sent when this one had been acknowledged. */
    private boolean isPassedInOrder(int row) {
        int later = key.index().latestSentRead();
        return later != Records.NONE && records.invoked(later) > records.completed(row);
    }

    private void passedInOrder(int row) {
        long shown = key.index().latestSentReadEvent();
        String how = ", but no reader saw it, and one got value "
                + key.value(key.index().latestSentRead()) + " (" + key.at(shown) + "), which was sent after that";
        Optional<String> deletion = key.allowances().deletion(Event.UNKNOWN_OFFSET, Gaps.Kind.FROM_BEGINNING, shown);
        lost(AnomalyKind.LOST_WRITE, row, deletion, shown, how);
    }

    private void missing(int row, KeyFinalRead read) {
        boolean beyondEnd = records.offset(row) >= read.wanted();
        Optional<String> waits = heldBack.or(() -> notReplicatedYet(row, read));
        if (beyondEnd && waits.isPresent()) {
            found.note(
                    AnomalyKind.UNSEEN,
                    waits,
                    () -> evidence(row, ", and the final read ended before it at " + read.wanted(), read.answeredAt()));
        } else if (beyondEnd) {
            lost(AnomalyKind.UNSEEN, row, Optional.empty(), read.answeredAt(), notFound(key, read));
        } else {
            Optional<String> deletion = key.compaction().deletion(Gaps.Kind.FROM_BEGINNING, row, read.answeredAt());
            lost(AnomalyKind.LOST_WRITE, row, deletion, read.answeredAt(), notFound(key, read));
        }
    }

    static String notFound(KeyCheck key, KeyFinalRead read) {
        return ", but the final read of process " + read.process()
                + " did not find it in the whole log, which ended at " + read.wanted() + " ("
                + key.at(read.answeredAt()) + ")";
    }

    /** The leader alone acknowledged it, and still leads with its disk: then its followers may yet copy it, and readers wait for that. */
    private Optional<String> notReplicatedYet(int row, KeyFinalRead read) {
        boolean waits = key.acks(row) == Acks.LEADER
                && key.cluster()
                        .succession(key.name(), records.invoked(row), read.answeredAt())
                        .isEmpty()
                && key.cluster()
                        .leaderLostDisk(key.name(), records.completed(row), read.answeredAt())
                        .isEmpty();
        return waits
                ? Optional.of("acks=1: the acknowledgement does not wait for the followers, and readers do")
                : Optional.empty();
    }

    private void lost(AnomalyKind kind, int row, Optional<String> deletion, long shown, String how) {
        found.explained().addGone(row, deletion.isPresent());
        if (standsElsewhere(records.value(row))) {
            return;
        }
        Optional<String> clause =
                deletion.isPresent() ? deletion : key.allowances().loss(row, shown);
        if (key.torn().seen(records.operation(row))) {
            found.missing().add(new TornTransactions.Missing(key, row, clause, shown, how));
        } else {
            found.judged(clause.isPresent() ? AnomalyKind.LEGAL_LOSS : kind, clause, () -> evidence(row, how, shown));
        }
    }

    /** Whether a value was read in another partition, though nobody had sent it there: then that is the finding. */
    private boolean standsElsewhere(long value) {
        HistoryIndex history = key.history();
        for (int other = 0; other < history.keys(); other++) {
            Records candidate = history.key(other).records();
            boolean possible = other != key.number() && candidate.strangers() > 0;
            int row = possible ? candidate.rowOf(value) : Records.NONE;
            if (row != Records.NONE && candidate.wasRead(row) && !candidate.sent(row)) {
                return true;
            }
        }
        return false;
    }

    private AnomalyEvidence evidence(int row, String how, long shown) {
        long offset = records.offset(row);
        String where = offset == Event.UNKNOWN_OFFSET ? "at an unknown offset" : "at offset " + offset;
        String text = "value " + key.value(row) + " was acknowledged " + where + " of " + key.name() + " ("
                + key.at(records.completed(row)) + ")" + how;
        return found.evidence(offset, row, text, records.invoked(row), records.completed(row), shown)
                .around(records.invoked(row), shown == Records.NONE ? records.completed(row) : shown);
    }
}
