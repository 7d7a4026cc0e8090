package io.sunder.histories.check.external;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.CheckResult.PartitionSummary;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.finding.UsedSettings;
import io.sunder.histories.check.index.ExternalLogs;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.trace.ExternalRead;
import io.sunder.histories.trace.FinalBatches;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.ClientCoverage.Reason;
import io.sunder.histories.verdict.ClientCoverage.Unchecked;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.UnknownReason;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks the writes of external clients, which only the protocol trace shows. An acknowledged batch must be in the
 * final log at its offsets, a batch must be there only once unless its producer is not idempotent, and a commit marker
 * must follow the batches of a transaction whose commit was acknowledged.
 *
 * <p>A client can have any id, so its writes are recognized by their partition: the history has no sends to it.
 */
public final class ExternalWrites {
    /** The guarantees that the comparison of the acknowledged batches with the final log checks. */
    private static final List<Guarantee> COMPARED = List.of(Guarantee.DURABILITY, Guarantee.NO_DUPLICATES);

    private static final Set<Guarantee> TRACED =
            Set.of(Guarantee.DURABILITY, Guarantee.NO_DUPLICATES, Guarantee.REPLICATION);

    private final HistoryIndex history;
    private final ExternalRead read;
    private final long startEvent;
    private final Set<String> recordedPartitions;
    private final ProducedBatches batches = new ProducedBatches(this::isExternal);
    private final SortedSet<String> clientsInWorkloadTopics = new TreeSet<>();
    private final SortedMap<String, Long> checked = new TreeMap<>();
    private final Map<Reason, SortedMap<String, Long>> unchecked = new EnumMap<>(Reason.class);
    private final List<BatchRange> ranges = new ArrayList<>();
    private long eventsBeforeFirstWrite = Long.MAX_VALUE;

    private ExternalWrites(HistoryIndex history, ExternalLogs.Start start, Set<String> recordedPartitions) {
        this.history = history;
        this.read = start.read();
        this.startEvent = start.event();
        this.recordedPartitions = recordedPartitions;
    }

    /** Checks a run. The trace is not read unless the run had external clients. */
    public static void check(RunEvidence run, Report report) {
        Set<String> withSends = run.partitions().partitions().stream()
                .filter(partition -> partition.availability().isPresent())
                .map(PartitionSummary::name)
                .collect(Collectors.toSet());
        try {
            run.history()
                    .externalLogs()
                    .start()
                    .ifPresent(start -> new ExternalWrites(run.history(), start, withSends).check(run.trace(), report));
        } catch (HistoryException e) {
            report.add(new UnknownReason(
                    UnknownReason.Kind.CLIENTS_NOT_CHECKED,
                    "the writes of your clients cannot be checked: " + e.getMessage()));
        }
    }

    private boolean isExternal(TraceMessage request, String partition) {
        if (!read.workloadTopics().contains(HeaderTopic.nameOf(partition))) {
            return true;
        }
        boolean own = TraceMessage.isSharedByClients(request.from())
                && request.clientId().startsWith(read.ownClientPrefix());
        if (!own) {
            clientsInWorkloadTopics.add(ProducedBatches.client(request));
        }
        return !own;
    }

    private void check(TraceFile trace, Report report) {
        TraceSummary summary = trace.read(batches);
        batches.writes().forEach(this::check);
        batches.writes()
                .forEach((partition, writes) -> report.add(UsedSettings.ofBatches(
                        history, partition, writes.acknowledged(), writes.unacknowledgedRecords() > 0)));

        if (!ranges.isEmpty()) {
            trace.read(entry -> ranges.forEach(range -> range.follow(entry)));
        }
        boolean followed = summary.status() == TraceSummary.Status.COMPLETE
                && summary.unparsed() + summary.unreadableConnections() == 0;
        List<Anomaly> findings =
                ranges.stream().map(range -> range.anomaly(followed)).toList();
        List<Anomaly> losses = findings.stream()
                .filter(found -> found.kind().isAcknowledgedLoss())
                .toList();
        checked.values().removeIf(count -> count == 0);
        ClientCoverage coverage = new ClientCoverage(
                checked,
                losses.stream().mapToLong(Anomaly::count).sum(),
                losses.stream().findFirst().map(found -> found.text().get()),
                unchecked(summary),
                refused(),
                missedFaults(),
                history.header().flatMap(HistoryHeader::application).isPresent());
        findings.forEach(report::add);
        long forbidden = losses.stream()
                .filter(found -> !found.mark().unproven()
                        && report.isViolation(found.ruling().anomalyClass()))
                .mapToLong(Anomaly::count)
                .sum();
        report(coverage, forbidden, report);
        coverage.unchecked().stream()
                .filter(part -> isGap(part.reason()))
                .forEach(part -> reportGap(part, summary, report));
        if (read.required() && coverage.missedFaults()) {
            reportUnchecked("your clients wrote only after the last fault had ended", report);
        } else if (read.expected()
                && !coverage.hasCheckedWrites()
                && coverage.unchecked().stream().noneMatch(part -> isGap(part.reason()))) {
            reportUnchecked("no acknowledged write of your clients could be compared with the log", report);
        }
    }

    /** The user can waive what the choice of their clients or settings hides, as with TLS. */
    private void reportUnchecked(String why, Report report) {
        if (history.requirements().allowsMissingEvidence()) {
            report.add(new MissingEvidence("the writes of your clients", why, COMPARED));
        } else {
            report.add(new UnknownReason(UnknownReason.Kind.CLIENTS_NOT_CHECKED, "not checked: " + why));
        }
    }

    private SortedMap<String, Long> refused() {
        SortedMap<String, Long> byTopic = new TreeMap<>();
        batches.writes()
                .forEach((partition, writes) ->
                        byTopic.merge(HeaderTopic.nameOf(partition), writes.refusedRecords(), Long::sum));
        byTopic.values().removeIf(count -> count == 0);
        return byTopic;
    }

    private void report(ClientCoverage coverage, long forbidden, Report report) {
        long undecided = sum(Reason.UNREAD) + sum(Reason.NO_MARKER);
        long compared = checked.values().stream().mapToLong(Long::longValue).sum();
        report.add(
                new RecordCounts(compared + sum(Reason.DELETED) + undecided, coverage.lost(), forbidden, 0, undecided));
        for (Guarantee guarantee : COMPARED) {
            report.compared(guarantee, compared, "record", "%s of your clients");
        }
        if (compared > 0 && !coverage.processingChecked()) {
            // Sunder's workload must not satisfy a written guarantee in place of the user's clients.
            history.requirements().guarantees().stream()
                    .filter(required -> !TRACED.contains(required))
                    .forEach(required -> report.untested(
                            required, "your clients", "only the loss and duplication of their writes are traced"));
        }
        if (isRelevant(coverage)) {
            report.add(coverage);
        }
    }

    private void reportGap(Unchecked part, TraceSummary summary, Report report) {
        Optional<String> lost = batches.gap()
                .filter(TraceGap::losesEvidence)
                .map(TraceGap::describe)
                .or(summary::earlyEnd);
        if (part.reason() == Reason.INCOMPLETE_TRACE && lost.isPresent()) {
            report.add(new MissingEvidence("the writes of your clients", lost.get(), COMPARED));
            return;
        }
        COMPARED.forEach(guarantee -> report.untested(guarantee, part.subject(), part.why()));
        if (Set.of(Reason.UNREAD, Reason.NO_MARKER, Reason.WORKLOAD_TOPIC).contains(part.reason())) {
            report.add(new UnknownReason(UnknownReason.Kind.CLIENTS_NOT_CHECKED, "not checked: " + part.describe()));
        } else if (read.required()) {
            reportUnchecked(part.describe(), report);
        }
    }

    private long sum(Reason reason) {
        return unchecked.getOrDefault(reason, new TreeMap<>()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /**
     * The check of an application's results says more than that of its writes, unless writes were lost or could not be
     * checked. A transaction that a killed instance did not commit is expected, and has no writes that must survive.
     */
    private static boolean isRelevant(ClientCoverage coverage) {
        return !coverage.processingChecked()
                || coverage.lost() > 0
                || coverage.unchecked().stream().anyMatch(part -> part.reason() != Reason.NOT_COMMITTED);
    }

    /** A fault can also destroy an earlier write, so only writes after its end have missed it. */
    private boolean missedFaults() {
        return !checked.isEmpty() && history.faults().lastEnd().stream().anyMatch(end -> end < eventsBeforeFirstWrite);
    }

    private void check(String partition, ProducedBatches.Writes writes) {
        String topic = HeaderTopic.nameOf(partition);
        Optional<ExternalLogs.Log> log = history.externalLogs().log(partition);
        Optional<Reason> ofPartition = Optional.empty();
        // The history omits what an application writes to its own input, so those writes are checked here.
        boolean ownInput = history.header()
                .flatMap(HistoryHeader::application)
                .filter(tested -> tested.isInput(partition))
                .isPresent();
        if (!ownInput && read.workloadTopics().contains(topic)) {
            ofPartition = Optional.of(Reason.WORKLOAD_TOPIC);
        } else if (!ownInput && recordedPartitions.contains(partition)) {
            ofPartition = Optional.of(Reason.IN_HISTORY);
        }
        skip(topic, writes.unacknowledgedRecords(), ofPartition.orElse(Reason.ACKS_0));
        FinalBatches.Status status = log.map(found -> found.last().status()).orElse(FinalBatches.Status.UNREAD);
        List<ProducedBatch> comparable = new ArrayList<>();
        for (ProducedBatch batch : writes.acknowledged()) {
            ofPartition
                    .or(() -> whyNotRead(batch, status))
                    .ifPresentOrElse(reason -> skip(topic, batch, reason), () -> comparable.add(batch));
        }
        if (!comparable.isEmpty()) {
            comparable.forEach(batch -> checked.merge(topic, (long) batch.records(), Long::sum));
            comparable.forEach(batch -> eventsBeforeFirstWrite =
                    Math.min(eventsBeforeFirstWrite, batch.firstAttempt().eventsBefore()));
            ExternalPartition comparison = new ExternalPartition(history, batches, log.orElseThrow(), startEvent);
            ranges.addAll(comparison.check(comparable, (batch, reason) -> {
                checked.merge(topic, (long) -batch.records(), Long::sum);
                skip(topic, batch, reason);
            }));
        }
    }

    private Optional<Reason> whyNotRead(ProducedBatch batch, FinalBatches.Status status) {
        if (ExternalRecords.completedEvent(batch, history.times(), startEvent + 1) > startEvent) {
            return Optional.of(Reason.AFTER_FINAL_READ);
        }
        return switch (status) {
            case COMPLETE -> Optional.empty();
            case DELETED -> Optional.of(Reason.DELETED);
            case CONTINUED, UNREAD -> Optional.of(Reason.UNREAD);
        };
    }

    /** A batch of a transaction that was not committed is no acknowledged write, whatever became of it. */
    private void skip(String topic, ProducedBatch batch, Reason reason) {
        boolean uncommitted = batch.transactional() && !batches.isCommitted(batch) && reason != Reason.WORKLOAD_TOPIC;
        skip(topic, batch.records(), uncommitted ? Reason.NOT_COMMITTED : reason);
    }

    private void skip(String topic, long records, Reason reason) {
        if (records > 0) {
            unchecked.computeIfAbsent(reason, any -> new TreeMap<>()).merge(topic, records, Long::sum);
        }
    }

    private List<Unchecked> unchecked(TraceSummary summary) {
        Map<Reason, SortedMap<String, Long>> all = new EnumMap<>(unchecked);
        if (summary.status() == TraceSummary.Status.ABSENT) {
            all.put(Reason.NO_TRACE, new TreeMap<>());
        } else if (summary.status() == TraceSummary.Status.TRUNCATED
                || batches.gap().isPresent()) {
            all.put(Reason.INCOMPLETE_TRACE, new TreeMap<>());
        }
        return all.entrySet().stream()
                .map(part -> new Unchecked(part.getKey(), part.getValue(), why(part.getKey(), summary)))
                .toList();
    }

    private String why(Reason reason, TraceSummary summary) {
        return switch (reason) {
            case NO_TRACE -> "any write of your clients, since there is no protocol trace: " + summary.reason();
            case INCOMPLETE_TRACE ->
                summary.status() == TraceSummary.Status.TRUNCATED
                        ? "any write after " + Extent.seconds(summary.endNanos()) + ", where the protocol trace ends: "
                                + summary.reason()
                        : "any write that the protocol trace lacks: "
                                + batches.gap().orElseThrow().detail();
            case ACKS_0 -> "sent with acks=0, which is never acknowledged";
            case UNREAD -> "the final read did not reach the end of the partition";
            case NO_MARKER -> "the commit was acknowledged, but the final read found no marker";
            case WORKLOAD_TOPIC ->
                String.join(", ", clientsInWorkloadTopics) + " wrote to a topic of Sunder's workload, whose consumers"
                        + " report such records as phantoms; use another topic, in JUnit one of clientTopics";
            case IN_HISTORY -> "the events that you appended are checked instead";
            case NOT_COMMITTED -> "in transactions without an acknowledged commit";
            case DELETED -> "removed by retention, compaction or a request to delete records or topics";
            case AFTER_FINAL_READ -> "acknowledged after the final read had begun";
        };
    }

    /** Returns whether such writes should have been checked. The others had no guarantee, or are checked elsewhere. */
    private static boolean isGap(Reason reason) {
        return switch (reason) {
            case UNREAD, NO_MARKER, WORKLOAD_TOPIC, NO_TRACE, INCOMPLETE_TRACE, ACKS_0 -> true;
            case IN_HISTORY, NOT_COMMITTED, DELETED, AFTER_FINAL_READ -> false;
        };
    }
}
