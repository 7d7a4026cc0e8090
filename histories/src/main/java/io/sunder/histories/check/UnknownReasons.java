package io.sunder.histories.check;

import io.sunder.histories.check.Faults.RecordedFault;
import io.sunder.histories.check.FinalReads.KeyFinalRead;
import io.sunder.histories.check.Groups.ObservedGroup;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict.Availability;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Why a history without violation can't be called valid: its end is missing, too little happened, a fault shows no
 * effect, went wrong or was never healed, the cluster did not recover, the final read is missing or incomplete, or
 * acknowledged records were never read.
 *
 * <p>A final read is demanded of a history with a header, which a run of this project wrote, unless the header says
 * otherwise. A bare or imported history may do without one: it is valid if every acknowledged record was read, and
 * unknown if some were not.
 */
final class UnknownReasons {
    private static final int MOST_NAMED = 5;

    private final HistoryIndex history;
    private final List<String> reasons = new ArrayList<>();

    private UnknownReasons(HistoryIndex history) {
        this.history = history;
    }

    static List<String> of(HistoryIndex history, CheckedKeys checked) {
        if (!history.faults().neverReady().isEmpty()) {
            // That nothing was sent or read follows from it.
            return new ArrayList<>(history.faults().neverReady());
        }
        UnknownReasons unknown = new UnknownReasons(history);
        history.summary().cutOff().ifPresent(reason -> unknown.reasons.add("the history is cut off: " + reason));
        unknown.reasons.addAll(history.faults().clientProblems());
        unknown.traffic();
        unknown.faults();
        if (history.header().map(header -> header.expectations().finalRead()).orElse(false)) {
            unknown.finalRead(checked);
        }
        checked.keys().forEach(key -> key.shortReread().ifPresent(unknown.reasons::add));
        unknown.unseen(checked.findings());
        return unknown.reasons;
    }

    private void traffic() {
        long wanted = history.header()
                .map(HistoryHeader::expectations)
                .map(Expectations::minAcknowledged)
                .orElse(1L);
        boolean told =
                history.header().map(header -> header.expectations().sends()).orElse(true);
        boolean tooFew = told && history.acknowledged() < wanted;
        List<String> unknown = history.tally().unknownOperations();
        if ((tooFew || history.okPolls() == 0) && !unknown.isEmpty()) {
            reasons.add("operations with an unknown f were not checked: "
                    + String.join(", ", unknown.subList(0, Math.min(MOST_NAMED, unknown.size())))
                    + "; a write is called send, a read poll");
        }
        if (tooFew) {
            reasons.add("too few acknowledged sends: " + history.acknowledged() + " of at least " + wanted);
        }
        if (history.okPolls() == 0) {
            reasons.add("no poll succeeded, so nothing is known of what was written");
        }
    }

    private void faults() {
        reasons.addAll(history.faults().stopped());
        enoughOptional();
        for (RecordedFault fault : history.faults().all()) {
            String name = "fault " + fault.words();
            // What went wrong says more than that nothing was seen.
            if (fault.witness().isEmpty() && fault.problem().isEmpty() && !fault.optional()) {
                reasons.add("vacuous: " + name + " shows no sign of having taken effect");
            }
            if (fault.endIndex().isEmpty()) {
                reasons.add(name + " was never healed");
            }
            fault.problem().ifPresent(words -> reasons.add(name + " went wrong: " + words));
        }
        history.faults().strayProblems().forEach(words -> reasons.add("fault " + words));
        history.faults().recoveryProblems().forEach(words -> reasons.add("recovery: " + words));
    }

    /**
     * Single faults of chance may miss, but a run in which most of them do has not been tried by them. The only optional fault may miss too,
     * if another fault took effect.
     */
    private void enoughOptional() {
        List<RecordedFault> optional =
                history.faults().all().stream().filter(RecordedFault::optional).toList();
        long seen =
                optional.stream().filter(fault -> fault.witness().isPresent()).count();
        boolean singleMiss = optional.size() - seen == 1
                && history.faults().all().stream()
                        .anyMatch(fault -> fault.witness().isPresent());
        if (2 * seen < optional.size() && !singleMiss) {
            reasons.add("vacuous: only " + seen + " of " + optional.size()
                    + " optional faults show a sign of having taken effect, at least half were expected");
        }
    }

    private void finalRead(CheckedKeys checked) {
        if (!history.finalReads().attempted()) {
            reasons.add("there is no final read: no process asked for end offsets after the last fault was healed and"
                    + " then read from the beginning");
            return;
        }
        checked.keys().forEach(key -> key.incompleteRead().ifPresent(reasons::add));
    }

    static Optional<String> incompleteRead(HistoryIndex history, int key) {
        String name = history.key(key).name();
        if (history.leaders().goneSince(name).isPresent()) {
            return Optional.empty(); // nobody can read it, and that is a loss
        }
        Optional<KeyFinalRead> finalRead = history.finalRead(key);
        if (finalRead.isEmpty() && history.key(key).records().size() > 0) {
            return Optional.of("final read incomplete: " + name + " was left out");
        }
        return finalRead
                .filter(read -> !read.complete())
                .map(read -> "final read incomplete: " + name + " reached " + read.reached() + " of " + read.wanted());
    }

    /**
     * Somebody read a key again from its beginning, came to an end, and had not met what was read beyond before.
     * Without end offsets nobody knows whether it is gone or not visible for now.
     */
    static Optional<String> shortReread(HistoryIndex history, int key) {
        if (history.finalRead(key).filter(KeyFinalRead::complete).isPresent()) {
            return Optional.empty();
        }
        Records records = history.key(key).records();
        for (FinalReads.Reread reread : history.rereads()) {
            long farthest = reread.farthest().applyAsLong(key);
            int missed = Records.NONE;
            for (int row = 0; row < records.size() && farthest >= 0 && missed == Records.NONE; row++) {
                boolean before = records.wasRead(row) && records.lastRead(row) < reread.startedAt();
                missed = before && records.offset(row) > farthest ? row : Records.NONE;
            }
            if (missed != Records.NONE) {
                return Optional.of("process " + reread.process() + " read "
                        + history.key(key).name()
                        + " again from the beginning and came to its end at offset " + farthest + " (event "
                        + reread.emptySince() + "), though offset " + records.offset(missed) + " had been read before");
            }
        }
        return Optional.empty();
    }

    private void unseen(List<Findings> findings) {
        for (Findings found : findings) {
            if (found.kind() == AnomalyKind.UNSEEN && found.anomalyClass() == AnomalyClass.NOTE) {
                AnomalyExample first = found.examples().get(0);
                String where =
                        first.offset().isPresent() ? " offset " + first.offset().getAsLong() : "";
                reasons.add("written for certain and never read, and no reader went past: " + found.count()
                        + " record(s), the first " + first.key() + where);
            }
        }
    }

    /**
     * A group whose members polled until the end and received nothing any more, though the faults were healed.
     * That breaks no promise of safety, but if records waited nobody can call it valid.
     *
     * @param from when it was last served, or the last fault was healed, nanoseconds since start
     * @param to when a member polled for the last time
     */
    record SilentGroup(ObservedGroup group, long from, long to) {
        private static final long SILENCE_NANOS = HistoryCheck.GROUP_RECOVERY.toNanos();
        private static final long NANOS_PER_MS = 1_000_000;

        static List<SilentGroup> of(HistoryIndex history) {
            List<RecordedFault> faults = history.faults().all();
            if (history.groups().all().isEmpty()
                    || faults.stream().anyMatch(fault -> fault.endTime().isEmpty())) {
                return List.of();
            }
            long healed = faults.stream()
                    .mapToLong(fault -> fault.endTime().getAsLong())
                    .max()
                    .orElse(0);
            return history.groups().all().stream()
                    .map(group -> new SilentGroup(group, Math.max(healed, group.servedUntil()), group.lastPollTime()))
                    .filter(silent -> silent.to - silent.from >= SILENCE_NANOS)
                    .toList();
        }

        /** {@code group sunder}. */
        String name() {
            return group.words();
        }

        /**
         * Records that were there in time and that the group has not come to. Where it would begin anew, older ones may not
         * count.
         */
        long waiting(HistoryIndex history, int key, Explained explained) {
            if (!group.reads(history.key(key).name(), key)) {
                return 0;
            }
            long inTime = to - SILENCE_NANOS;
            Records records = history.key(key).records();
            long reached = group.progress(key).map(GroupProgress::reached).orElse(Event.UNKNOWN_OFFSET);
            long count = 0;
            for (int row = 0; row < records.size(); row++) {
                boolean behind = reached == Event.UNKNOWN_OFFSET
                        ? history.times().time(records.invoked(row)) > from
                        : records.offset(row) >= reached;
                if (behind
                        && records.acked(row)
                        && records.wasRead(row)
                        && !explained.gone(row)
                        && history.times().time(records.completed(row)) <= inTime) {
                    count++;
                }
            }
            return count;
        }

        /** {@code group sunder received nothing for the last 18 s though 3,420 records waited}. */
        String words(long waiting) {
            return String.format(
                    Locale.ROOT,
                    "%s received nothing for the last %d s though %,d records waited",
                    name(),
                    (to - from) / (1000 * NANOS_PER_MS),
                    waiting);
        }

        Availability availability() {
            Availability.Window window = new Availability.Window(from / NANOS_PER_MS, to / NANOS_PER_MS);
            return new Availability(window.toMs() - window.fromMs(), List.of(window));
        }
    }
}
