package io.sunder.histories.check;

import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.FinalReads;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.ObservedGroup;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict.Availability;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Collects the reasons why a history cannot be valid even without a violation; see {@link UnknownReason.Kind}.
 *
 * <p>A history with a header, as written by a Sunder run, requires a final read unless the header disables it. A bare
 * or imported history does not: it is valid if every acknowledged record was read, and unknown otherwise.
 */
final class UnknownReasons {
    private static final int MAX_LISTED = 5;

    private final HistoryIndex history;
    private final List<UnknownReason> reasons = new ArrayList<>();

    private UnknownReasons(HistoryIndex history) {
        this.history = history;
    }

    static List<UnknownReason> of(HistoryIndex history, CheckedPartitions checked) {
        UnknownReasons unknown = new UnknownReasons(history);
        if (!history.faults().neverReady().isEmpty()) {
            // Other reasons, such as missing sends and polls, would only be consequences.
            history.faults().neverReady().forEach(problem -> unknown.add(Kind.CLUSTER_NOT_READY, problem));
            return unknown.reasons;
        }
        history.summary()
                .truncation()
                .ifPresent(reason -> unknown.add(Kind.HISTORY_TRUNCATED, "the history is truncated: " + reason));
        history.faults().clientProblems().forEach(problem -> unknown.add(Kind.CLIENT_FAILED, problem));
        unknown.traffic();
        unknown.faults();
        if (history.header().map(header -> header.expectations().finalRead()).orElse(false)) {
            unknown.finalRead(checked);
        }
        checked.partitions()
                .forEach(partition ->
                        partition.shortReread().ifPresent(message -> unknown.add(Kind.INCOMPLETE_REREAD, message)));
        unknown.unseen(checked.findings());
        unknown.undecided(checked.findings());
        return unknown.reasons;
    }

    private void add(Kind kind, String message) {
        reasons.add(new UnknownReason(kind, message));
    }

    private void traffic() {
        long minAcknowledged = history.header()
                .map(HistoryHeader::expectations)
                .map(Expectations::minAcknowledged)
                .orElse(1L);
        boolean expectsSends =
                history.header().map(header -> header.expectations().sends()).orElse(true);
        boolean tooFew = expectsSends && history.acknowledged() < minAcknowledged;
        List<String> unknown = history.tally().unknownOperations();
        if ((tooFew || history.okPolls() == 0) && !unknown.isEmpty()) {
            add(
                    Kind.UNSUPPORTED_OPERATIONS,
                    "operations with an unsupported f were not checked: "
                            + String.join(", ", unknown.subList(0, Math.min(MAX_LISTED, unknown.size())))
                            + "; writes must be named send, and reads poll");
        }
        if (tooFew) {
            add(
                    Kind.TOO_FEW_ACKNOWLEDGED,
                    "too few acknowledged sends: " + history.acknowledged() + ", expected at least " + minAcknowledged);
        }
        if (history.okPolls() == 0) {
            add(Kind.NO_SUCCESSFUL_POLL, "no poll succeeded, so the writes cannot be verified");
        }
    }

    private void faults() {
        history.faults().stopped().forEach(message -> add(Kind.STOPPED_EARLY, message));
        optionalFaults();
        for (RecordedFault fault : history.faults().all()) {
            String name = "fault " + fault.describe();
            // If the fault failed, report the failure and not the missing witness.
            if (fault.witness().isEmpty() && fault.problem().isEmpty() && !fault.optional()) {
                add(Kind.FAULT_WITHOUT_EFFECT, "vacuous: " + name + " has no observed effect");
            }
            if (fault.endIndex().isEmpty()) {
                add(Kind.FAULT_NOT_HEALED, name + " was never healed");
            }
            Kind failure = history.faults().healFailedInCluster(fault) ? Kind.NOT_RECOVERED : Kind.FAULT_FAILED;
            fault.problem().ifPresent(problem -> add(failure, name + " failed: " + problem));
        }
        history.faults().unmatchedEndErrors().forEach(problem -> add(Kind.FAULT_FAILED, "fault " + problem));
        history.faults().recoveryProblems().forEach(problem -> add(Kind.NOT_RECOVERED, "recovery: " + problem));
    }

    /**
     * Requires a witness for at least half of the optional faults. A single optional fault without a witness is always
     * accepted if another fault took effect.
     */
    private void optionalFaults() {
        List<RecordedFault> optional =
                history.faults().all().stream().filter(RecordedFault::optional).toList();
        long seen =
                optional.stream().filter(fault -> fault.witness().isPresent()).count();
        boolean singleMiss = optional.size() - seen == 1
                && history.faults().all().stream()
                        .anyMatch(fault -> fault.witness().isPresent());
        if (2 * seen < optional.size() && !singleMiss) {
            add(
                    Kind.TOO_FEW_EFFECTIVE_FAULTS,
                    "vacuous: only " + seen + " of " + optional.size()
                            + " optional faults had an observed effect, expected at least half");
        }
    }

    private void finalRead(CheckedPartitions checked) {
        if (!history.finalReads().attempted()) {
            add(
                    Kind.NO_FINAL_READ,
                    "there is no final read: no process requested end offsets after the last fault was healed and"
                            + " then read from the beginning");
            return;
        }
        checked.partitions()
                .forEach(partition ->
                        partition.incompleteRead().ifPresent(message -> add(Kind.INCOMPLETE_FINAL_READ, message)));
    }

    static Optional<String> incompleteRead(HistoryIndex history, int partition) {
        String name = history.partition(partition).name();
        if (history.cluster().partition(name).deletedEvent().isPresent()) {
            return Optional.empty(); // a deleted topic cannot be read, and is reported as a loss
        }
        Optional<PartitionFinalRead> finalRead = history.finalRead(partition);
        if (finalRead.isEmpty() && history.partition(partition).records().size() > 0) {
            return Optional.of("final read incomplete: " + name + " was not read");
        }
        return finalRead
                .filter(read -> !read.complete())
                .map(read ->
                        "final read incomplete: " + name + " reached " + read.reached() + " of " + read.targetOffset());
    }

    /**
     * Describes a reread from the beginning that ended below an offset that had been read earlier. Without end offsets,
     * the record may be either lost or temporarily invisible.
     */
    static Optional<String> shortReread(HistoryIndex history, int partition) {
        if (history.finalRead(partition).filter(PartitionFinalRead::complete).isPresent()) {
            return Optional.empty();
        }
        Records records = history.partition(partition).records();
        for (FinalReads.Reread reread : history.rereads()) {
            long highestOffset = reread.highestOffset().applyAsLong(partition);
            int missed = Records.NONE;
            for (int row = 0; row < records.size() && highestOffset >= 0 && missed == Records.NONE; row++) {
                boolean before = records.wasRead(row) && records.lastRead(row) < reread.startedAt();
                missed = before && records.offset(row) > highestOffset ? row : Records.NONE;
            }
            if (missed != Records.NONE) {
                return Optional.of("process " + reread.process() + " read "
                        + history.partition(partition).name()
                        + " again from the beginning and received nothing after offset " + highestOffset + " (event "
                        + reread.emptySince() + "), although offset " + records.offset(missed)
                        + " had been read before");
            }
        }
        return Optional.empty();
    }

    private void undecided(List<Findings> findings) {
        for (Findings found : findings) {
            if (found.anomalyClass() == AnomalyClass.UNDECIDED) {
                String missing = found.examples().stream().flatMap(example -> example.clause().stream()).findFirst().orElse("evidence is missing");
                add(Kind.UNDECIDED_ANOMALY, found.count() + " " + found.kind().json() + " cannot be decided: " + missing);
            }
        }
    }

    private void unseen(List<Findings> findings) {
        for (Findings found : findings) {
            if (found.kind() == AnomalyKind.UNSEEN && found.anomalyClass() == AnomalyClass.NOTE) {
                AnomalyExample first = found.examples().get(0);
                String where =
                        first.offset().isPresent() ? " offset " + first.offset().getAsLong() : "";
                add(
                        Kind.UNREAD_RECORDS,
                        found.count() + " acknowledged record(s) were never consumed, starting with "
                                + first.partition() + where + "; the read may be incomplete");
            }
        }
    }

    /**
     * A group whose members kept polling but received no more records after all faults were healed. This violates no
     * safety guarantee, but the history cannot be valid if records were available.
     *
     * @param from the time of the last delivery or the last heal, whichever is later, in nanoseconds since start
     * @param to the time of the last poll
     */
    record StalledGroup(ObservedGroup group, long from, long to) {
        private static final long STALL_NANOS = HistoryCheck.GROUP_RECOVERY.toNanos();
        private static final long NANOS_PER_MS = 1_000_000;

        static List<StalledGroup> of(HistoryIndex history) {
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
                    .map(group -> new StalledGroup(group, Math.max(healed, group.servedUntil()), group.lastPollTime()))
                    .filter(stalled -> stalled.to - stalled.from >= STALL_NANOS)
                    .toList();
        }

        /** Returns the group's description, for example {@code group sunder}. */
        String name() {
            return group.describe();
        }

        /**
         * Counts the records that were available early enough and that the group has not reached. If the group has no
         * position, only records sent during the stall count.
         */
        long backlog(HistoryIndex history, int partition, ReportedRecords reportedRecords) {
            if (!group.reads(history.partition(partition).name(), partition)) {
                return 0;
            }
            long cutoffNanos = to - STALL_NANOS;
            Records records = history.partition(partition).records();
            long reached = history.partition(partition).progress(group).map(GroupProgress::reached).orElse(Event.UNKNOWN_OFFSET);
            long count = 0;
            for (int row = 0; row < records.size(); row++) {
                boolean behind = reached == Event.UNKNOWN_OFFSET
                        ? history.times().time(records.invoked(row)) > from
                        : records.offset(row) >= reached;
                if (behind
                        && records.acked(row)
                        && records.wasRead(row)
                        && !reportedRecords.missing(row)
                        && history.times().time(records.completed(row)) <= cutoffNanos) {
                    count++;
                }
            }
            return count;
        }

        /** Returns the message of the unknown reason. */
        String describe(long backlog) {
            return String.format(
                    Locale.ROOT,
                    "%s received nothing for the last %d s, although %,d records were available",
                    name(),
                    (to - from) / (1000 * NANOS_PER_MS),
                    backlog);
        }

        Availability availability() {
            Availability.Window window = new Availability.Window(from / NANOS_PER_MS, to / NANOS_PER_MS);
            return new Availability(window.toMs() - window.fromMs(), List.of(window));
        }
    }
}
