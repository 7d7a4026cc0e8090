package io.sunder.histories.check;

import io.sunder.histories.check.cluster.ClusterHealth;
import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.SendWindows;
import io.sunder.histories.check.progress.StalledService;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.RunNotes;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.event.NemesisEvent.PendingClient;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Collects the reasons why a history cannot be valid even without a violation; see {@link UnknownReason.Kind}.
 *
 * <p>A history with a header, as written by a Sunder run, requires a final read unless the header disables it. A bare
 * or imported history does not: it is valid if every acknowledged record was read after the last fault.
 */
final class UnknownReasons {
    private static final int MAX_LISTED = 5;

    /** A busy machine can prolong a fault by seconds. Beyond this, and beyond its own duration, it is another fault. */
    private static final long MAX_OVERRUN_MS = 10_000;

    private final HistoryIndex history;
    private final List<UnknownReason> reasons = new ArrayList<>();

    private UnknownReasons(HistoryIndex history) {
        this.history = history;
    }

    static void check(RunEvidence run, Report report) {
        run.history().missingEvidence().forEach(report::add);
        of(run.history(), run.partitions()).forEach(report::add);
    }

    private static List<UnknownReason> of(HistoryIndex history, CheckResult checked) {
        UnknownReasons unknown = new UnknownReasons(history);
        RunNotes notes = history.faults().notes();
        if (!notes.neverReady().isEmpty()) {
            // Other reasons, such as missing sends and polls, would only be consequences.
            unknown.notes(NoteKind.NEVER_READY, notes);
            return unknown.reasons;
        }
        // A failed recovery follows the faults, which may explain it.
        EnumSet.complementOf(EnumSet.of(NoteKind.RECOVERY)).forEach(kind -> unknown.notes(kind, notes));
        unknown.traffic(!new TestedDumps(checked).isEmpty());
        unknown.faults();
        unknown.notes(NoteKind.RECOVERY, notes);
        unknown.finalRead(checked);
        checked.partitions()
                .forEach(partition -> partition
                        .shortReread()
                        .ifPresent(message ->
                                unknown.addUnread(Kind.INCOMPLETE_REREAD, message, List.of(partition.name()))));
        RemoteReads.untestedTopics(history, checked)
                .forEach(topic -> unknown.add(
                        Kind.NO_REMOTE_READ,
                        "vacuous: no record of the tiered topic " + topic
                                + " was read after all replicas had deleted it locally"));
        checked.partitions().forEach(partition -> unknown.unrequestedRecreation(partition.name()));
        unknown.cleanup(checked);
        unknown.stalls(checked);
        unknown.unseen(checked.findings());

        return unknown.reasons;
    }

    /** Adds the reasons of the notes of one kind. The switch makes each new kind say whether it decides. */
    private void notes(NoteKind kind, RunNotes notes) {
        List<String> problems = notes.problemsOf(kind);
        reasons.addAll(
                switch (kind) {
                    case RECOVERY -> each(Kind.NOT_RECOVERED, "recovery: ", notes.recoveryProblems());
                    case STOPPED -> each(Kind.STOPPED_EARLY, "", notes.stopped());
                    case UNTESTED -> each(Kind.STATE_NOT_REACHED, "", problems);
                    case NOT_IN_EFFECT -> each(Kind.SETTING_NOT_IN_EFFECT, "", problems);
                    case NEVER_READY -> each(Kind.CLUSTER_NOT_READY, "", problems);
                    case CLIENT -> each(Kind.CLIENT_FAILED, "", problems);
                    case ALARM -> each(Kind.VERIFIER_ALARM, "the tool reported a problem in ", problems);
                    case RECOVERED, END_OF_HISTORY, WARNING -> List.of();
                });
    }

    private static List<UnknownReason> each(Kind kind, String prefix, List<String> problems) {
        return problems.stream()
                .map(problem -> new UnknownReason(kind, prefix + problem))
                .toList();
    }

    /** Requires that the cleanup which the scenario asks for has removed a record of each topic that was read. */
    private void cleanup(CheckResult checked) {
        CleanedRecords.byTopic(checked).forEach((topic, count) -> {
            if (count == 0 && history.expectations().cleaned().contains(topic)) {
                add(
                        Kind.NOTHING_CLEANED,
                        "vacuous: compaction or retention removed no record of " + topic + "; add the fault 'clean'"
                                + " and, for compaction, 'record-keys', or list the setting in 'unchecked-settings'");
            }
        });
    }

    /**
     * Makes the verdict unknown if a topic has a new id that no fault asked for. The rules compare nothing across such
     * a change, so a broker could otherwise hide a loss by reporting a new id.
     */
    private void unrequestedRecreation(String partition) {
        if (history.cluster().partition(partition).mayHaveBeenRecreated(EventIndex.NONE, EventIndex.NEVER)
                && history.faults().topicDeletion(partition).isEmpty()) {
            reasons.add(new UnknownReason(
                    Kind.UNDECIDED_ANOMALY,
                    partition + " has a new topic id, but the history has no request to delete the topic",
                    List.of(Guarantee.REPLICATION)));
        }
    }

    private void add(Kind kind, String message) {
        reasons.add(new UnknownReason(kind, message));
    }

    private void addUnread(Kind kind, String message, Collection<String> partitions) {
        reasons.add(UnknownReason.unread(kind, message, partitions));
    }

    private void traffic(boolean hasDumps) {
        long minAcknowledged = history.expectations().minAcknowledged();
        boolean expectsSends = history.expectations().sends();
        if (expectsSends && history.acknowledged() < minAcknowledged) {
            add(
                    Kind.TOO_FEW_ACKNOWLEDGED,
                    "too few acknowledged sends: " + history.acknowledged() + ", expected at least " + minAcknowledged);
        }
        if (expectsSends) {
            acknowledgedBeforeHeal();
        }
        if (history.okPolls() == 0 && (expectsSends || !hasDumps)) {
            add(Kind.NO_SUCCESSFUL_POLL, "no poll succeeded, so the writes cannot be verified");
        } else if (!expectsSends && !hasDumps && !history.hasPolledRecords()) {
            add(Kind.NO_SUCCESSFUL_POLL, "no poll returned a record, so nothing was tested");
        }
    }

    /** Reports the stalls that are not violations. The run's own list is less specific, so it is only a fallback. */
    private void stalls(CheckResult checked) {
        List<StalledService> stalls = checked.partitions().stream()
                .flatMap(partition -> partition.stalls().stream())
                .toList();
        List<StalledService> undecided =
                stalls.stream().filter(stall -> !stall.isViolation()).toList();
        // A broker that hangs misses its heartbeats too, but then the cluster also fails in other ways.
        boolean overloaded =
                undecided.stream().allMatch(stall -> stall.evidence() == StalledService.Evidence.LEADER_FENCED)
                        && reasons.stream().noneMatch(reason -> reason.category() == UnknownReason.Category.CLUSTER);
        undecided.stream()
                .limit(MAX_LISTED)
                .forEach(stall ->
                        add(overloaded ? Kind.MISSED_HEARTBEATS : Kind.STALLED, stall.describe(history.times())));
        // The consumers behind a hanging transaction have nothing to read, so they wait without a stall of their own.
        boolean hanging = checked.findings().stream()
                .anyMatch(found -> found.kind() == AnomalyKind.HANGING_TRANSACTION
                        && found.anomalyClass() == AnomalyClass.VIOLATION);
        if (stalls.isEmpty() && !hanging) {
            history.progress().pendingClients().stream()
                    .filter(client -> !waitsBehindAllowedTransactions(client, checked.findings()))
                    .limit(MAX_LISTED)
                    .forEach(client ->
                            add(Kind.STALLED, "no progress after the cluster had recovered: " + client.describe()));
        }
    }

    /** Returns whether the client is a reader, and each partition that it awaits has an allowed hanging transaction. */
    private static boolean waitsBehindAllowedTransactions(PendingClient client, List<Findings> findings) {
        List<String> blocked = findings.stream()
                .filter(found ->
                        found.kind() == AnomalyKind.HANGING_TRANSACTION && found.anomalyClass() == AnomalyClass.ALLOWED)
                .flatMap(found -> found.byPartition().keySet().stream())
                .toList();
        return client.reads() && blocked.containsAll(client.steps());
    }

    /** Requires an acknowledgement before the end of the last fault that took effect. */
    private void acknowledgedBeforeHeal() {
        OptionalLong lastEnd = history.faults().lastEnd();
        if (lastEnd.isPresent() && history.progress().endedTooEarly(lastEnd.getAsLong())) {
            add(Kind.NOTHING_ACKNOWLEDGED_BEFORE_HEAL, "vacuous: no send was acknowledged before the last fault ended");
        }
    }

    private void faults() {
        optionalFaults();
        for (RecordedFault fault : history.faults().all()) {
            String name = "fault " + fault.describe();
            // If the fault failed, report the failure and not the missing witness.
            if (fault.witness().isEmpty() && fault.problem().isEmpty() && !fault.optional()) {
                String why =
                        history.faults().note(fault).map(note -> ": " + note).orElse("");
                add(Kind.FAULT_WITHOUT_EFFECT, "vacuous: " + name + " has no observed effect" + why);
            }
            if (fault.endIndex().isEmpty()) {
                add(Kind.FAULT_NOT_HEALED, name + " was never healed");
            }
            history.faults()
                    .overrun(fault)
                    .filter(overrun -> isExcessive(overrun, fault))
                    .ifPresent(overrun -> add(
                            Kind.FAULT_FAILED,
                            String.format(
                                    Locale.ROOT,
                                    "%s lasted %.1f s instead of %.1f s, so it is not the fault that was asked for",
                                    name,
                                    overrun.lastedMs() / 1e3,
                                    overrun.askedMs() / 1e3)));
            Kind failure = history.faults().healFailedInCluster(fault) ? Kind.NOT_RECOVERED : Kind.FAULT_FAILED;
            fault.problem()
                    .filter(problem -> !ClusterHealth.explainsFailedHeal(history, fault))
                    .ifPresent(problem -> add(failure, name + " failed: " + problem));
        }
        history.faults().unmatchedEndErrors().forEach(problem -> add(Kind.FAULT_FAILED, "fault " + problem));
    }

    /** The time in which the harness was suspended does not count. */
    private boolean isExcessive(FaultEvent.Overrun overrun, RecordedFault fault) {
        long pausedNanos = SendWindows.pausedNanos(
                fault.beginTime(),
                fault.endTime().orElseThrow(),
                history.faults().notes().harnessPauses());
        long extraMs = overrun.lastedMs() - overrun.askedMs() - TimeUnit.NANOSECONDS.toMillis(pausedNanos);
        return extraMs > Math.max(MAX_OVERRUN_MS, overrun.askedMs());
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

    private void finalRead(CheckResult checked) {
        if (history.requiresFinalRead() && !history.finalReads().attempted()) {
            add(
                    Kind.NO_FINAL_READ,
                    "there is no final read: no consumer requested end offsets after the last fault was healed and"
                            + " then read from the beginning");
        }
        checked.partitions()
                .forEach(partition -> partition
                        .incompleteRead()
                        .ifPresent(
                                message -> addUnread(Kind.INCOMPLETE_FINAL_READ, message, List.of(partition.name()))));
    }

    private void unseen(List<Findings> findings) {
        for (Findings found : findings) {
            if (found.kind() == AnomalyKind.UNSEEN && found.anomalyClass() == AnomalyClass.NOTE) {
                AnomalyExample first = found.examples().get(0);
                String where =
                        first.offset().isPresent() ? " offset " + first.offset().getAsLong() : "";
                addUnread(
                        Kind.UNREAD_RECORDS,
                        found.count() + " record(s) were never consumed, starting with " + first.partition() + where
                                + "; the read may be incomplete",
                        found.byPartition().keySet());
            }
        }
    }
}
