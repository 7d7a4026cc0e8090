package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;

import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.harness.diagnosis.Clues;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.report.HtmlTemplates.FileLink;
import io.sunder.harness.report.ReportFindings.ExtentView;
import io.sunder.harness.report.ReportFindings.FindingsView;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.FollowerText;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.ImpactText;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Renders {@code report.html}, the self-contained HTML report of a run. Text and tables are plain HTML; scripts
 * draw the timeline and the other tabs. page.js describes how to add a tab.
 */
public final class RunReport {
    /** In order of execution: page.js defines what the others use, and run.js starts them. */
    private static final List<String> SCRIPTS = List.of(
            "page.js",
            "timeline.js",
            "lanes.js",
            "charts.js",
            "record.js",
            "logs.js",
            "diagram-rows.js",
            "diagram-drawing.js",
            "diagram-pane.js",
            "diagram-search.js",
            "diagram.js",
            "followers.js",
            "run.js");

    private final Verdict verdict;
    private final HistoryIndex index;

    private final Optional<Path> run;
    private final BrokerLogs logs;
    /** Sorted by decreasing severity. */
    private final List<Findings> findings;

    private final List<String> partitions;
    private final List<ReportFault> faults;
    private final ReportRecords records;
    private final ReportSeries series;
    private final ReportTrace trace;
    private final List<ViolationGroup> signatures;
    private final List<String> clues;
    private final Optional<SimulationSummary> simulation;
    private final List<String> omissions = new ArrayList<>();

    private RunReport(
            CheckedHistory checked,
            List<ViolationGroup> signatures,
            Path history,
            Optional<Path> run,
            BrokerLogs logs,
            ReportPreparation preparation) {
        this.logs = logs;
        this.verdict = checked.verdict();
        this.index = checked.history();

        this.run = run;
        this.signatures = signatures;
        this.clues = Clues.of(verdict, index, checked.trace(), run);
        this.simulation =
                run.flatMap(directory -> SimulationSummary.of(directory, verdict.outcome() == Outcome.INVALID));
        findings = ReportFindings.bySeverity(verdict);
        faults = ReportFault.all(index);
        Set<String> all = ReportPartitions.all(verdict, index, logs);
        partitions = ReportPartitions.shown(all);
        records = new ReportRecords(checked, findings);
        series = new ReportSeries(index, partitions, records, logs);
        HistoryReader.read(history, index.partitionIds(), index.values(), series);
        trace = preparation.view(verdict, partitions, index, checked.trace());
        omissions.addAll(records.omissions());
        logs.notes().forEach(note -> omissions.add(note + "."));
        ReportPartitions.hidden(all).ifPresent(omissions::add);
    }

    /**
     * Renders the report, which takes one more pass over the history.
     *
     * @param checked the result of checking the history
     * @param preparation may have followed that check
     * @param run the run directory with its evidence, or empty for a standalone history
     * @param logs further server logs to show
     * @param directory the directory that will contain the report, for relative links
     * @throws IOException if the evidence cannot be read
     */
    public static String of(
            CheckedHistory checked,
            ReportPreparation preparation,
            Path history,
            Optional<Path> run,
            BrokerLogs logs,
            Path directory)
            throws IOException {
        return new RunReport(checked, Signatures.of(checked, run), history, run, logs, preparation)
                .render(history, directory.toRealPath());
    }

    /** Renders the report without further logs, for a caller that has derived the signatures. */
    public static String of(
            CheckedHistory checked,
            ReportPreparation preparation,
            List<ViolationGroup> signatures,
            Path history,
            Optional<Path> run,
            Path directory)
            throws IOException {
        return new RunReport(checked, signatures, history, run, BrokerLogs.NONE, preparation)
                .render(history, directory.toRealPath());
    }

    /**
     * Renders the report of files that are about to be deleted, as those of an archive. It has no links to them, and
     * its commands name the history with the given shell words.
     */
    public static String ofTemporary(
            CheckedHistory checked,
            ReportPreparation preparation,
            Path history,
            Optional<Path> run,
            BrokerLogs logs,
            String arguments)
            throws IOException {
        return new RunReport(checked, Signatures.of(checked, run), history, run, logs, preparation)
                .render(arguments, false, List.of());
    }

    private String render(Path history, Path directory) throws IOException {
        String subject = HtmlTemplates.shellQuote(
                run.isPresent() ? run.get().toRealPath().toString() : history.toString());
        return render(subject, run.isPresent() && Files.isSameFile(run.get(), directory), files(history, directory));
    }

    private String render(String subject, boolean inRun, List<FileLink> files) throws IOException {
        Optional<HistoryHeader> header = index.header();
        ReportSummary summary = ReportSummary.of(verdict, index, signatures, clues, logs);
        Contract checked = verdict.requirements().applyTo(verdict.contract());
        var topicContracts = header.stream()
                .flatMap(runHeader -> runHeader.topics().stream()
                        .map(topic -> Map.entry(
                                topic.name(),
                                ContractOverrides.between(checked, runHeader.judgedBy(topic.name() + "-0")))))
                .filter(topic -> !topic.getValue().isEmpty())
                .map(topic -> Map.of(
                        "topic", topic.getKey(), "fields", topic.getValue().describe()));
        var headlineExtent = verdict.leading().stream()
                .flatMap(found -> ReportFindings.extents(verdict, found).stream())
                .limit(1);
        var operations = verdict.operations().entrySet().stream()
                .map(entry -> Map.of("f", entry.getKey(), "counts", entry.getValue()));
        List<ReportOutage> outages = ReportOutage.all(verdict);
        if (outages.size() == ReportOutage.MAX_LISTED) {
            omissions.add(
                    "Only the longest " + HtmlTemplates.grouped(ReportOutage.MAX_LISTED) + " outages are listed.");
        }
        var longestOutage = outages.stream().max(Comparator.comparingDouble(outage -> outage.to() - outage.from()));

        Map<String, Object> model = new HashMap<>();
        model.put("verdict", verdict);
        model.put("summary", summary);
        model.put("invalid", verdict.outcome() == Outcome.INVALID);
        model.put(
                "suspicion",
                ClientSuspicion.of(verdict).map(ClientSuspicion::describe).stream()
                        .toList());
        model.put("tested", verdict.provenance().stream().toList());
        model.put(
                "changedSettings",
                verdict.provenance().map(tested -> tested.settings().size()).orElse(0));
        model.put("simulation", simulation.stream().toList());
        model.put(
                "crashPoints",
                run.isEmpty()
                        ? List.of()
                        : CrashPointSummary.read(run.get()).stream().toList());
        model.put("contract", ContractOverrides.all(checked).describe());
        model.put("topicContracts", topicContracts.toList());
        model.put("lead", headlineExtent.toList());
        model.put(
                "guarantees",
                verdict.guarantees().results().stream().map(this::guarantee).toList());
        model.put(
                "findingCount", evidence().findAny().isEmpty() ? "" : evidence().count());
        model.put("operations", operations.toList());
        model.put("faults", faults);
        model.put("outages", outages);
        model.put("impactColumns", ImpactText.COLUMNS);
        model.put("impacts", verdict.impacts().stream().map(ImpactText::cells).toList());
        model.put("followerColumns", FollowerText.COLUMNS);
        model.put(
                "followerRows",
                verdict.followers().brokers().stream().map(FollowerText::cells).toList());
        model.put("followerNotes", FollowerText.sentences(verdict.followers()));
        model.put("impactNote", verdict.isSimulated() ? " The " + FaultImpact.SIMULATED + "." : "");
        model.put("longest", longestOutage.stream().toList());
        model.put("tables", tables());
        model.put("subject", subject);
        model.put("inRun", inRun);
        model.put("commands", commands(run.isPresent() && !files.isEmpty()));
        model.put("files", files);
        model.put("trace", trace.read());
        model.put("thinned", omissions);
        return HtmlTemplates.renderTimeline(
                "run", verdict.outcome().json() + ": " + summary.name(), model, data(outages), SCRIPTS);
    }

    /** Returns the findings, and those that the verdict omits as consequences of others. */
    private Stream<Findings> evidence() {
        return Stream.concat(
                findings.stream(),
                verdict.breaches().stream().filter(breach -> verdict.count(breach.kind(), breach.anomalyClass()) == 0));
    }

    /** Returns a guarantee and its evidence for run.html. */
    private Map<String, Object> guarantee(GuaranteeResult result) {
        var evidence = evidence()
                .filter(found -> found.kind().guarantee() == result.guarantee())
                .map(found -> Map.of(
                        "found",
                        found,
                        "extents",
                        ReportFindings.extents(verdict, found),
                        "open",
                        found.anomalyClass() != AnomalyClass.NOTE));
        return Map.of(
                "result",
                result,
                "status",
                result.status().json().replace('-', ' '),
                "hasOutages",
                result.guarantee() == Guarantee.AVAILABILITY,
                "evidence",
                evidence.toList());
    }

    private Stream<ExtentView> allExtents() {
        return findings.stream().flatMap(found -> ReportFindings.extents(verdict, found).stream());
    }

    private List<ReplicaTable> tables() throws IOException {
        Map<String, SortedMap<Integer, Path>> files = run.isPresent() ? ReplicaDump.files(run.get()) : Map.of();
        List<ReplicaTable> tables = new ArrayList<>();
        for (String partition : partitions) {
            Map<Integer, ReplicaDump> disks = new TreeMap<>();
            for (Map.Entry<Integer, Path> file :
                    files.getOrDefault(partition, new TreeMap<>()).entrySet()) {
                disks.put(file.getKey(), dump(file.getValue()));
            }
            List<Cause> causes = violations()
                    .flatMap(found -> found.extents().stream())
                    .filter(extent -> extent.partition().equals(partition))
                    .flatMap(extent -> extent.causes().stream())
                    .toList();
            Optional<AnomalyExample> example = violationExamples()
                    .filter(candidate -> candidate.partition().equals(partition))
                    .min(Comparator.comparing(candidate -> candidate.value().isEmpty())); // prefers one with a record
            ReplicaTable.of(partition, series.replicas(), series.states(partition), disks, causes, example)
                    .ifPresent(tables::add);
        }
        return tables;
    }

    private static ReplicaDump dump(Path file) {
        try {
            return ReplicaDump.read(file);
        } catch (IOException e) {
            return new ReplicaDump(0, 0, 0, List.of(), List.of(), List.of(IoReason.of(e)));
        }
    }

    private Stream<Findings> violations() {
        return findings.stream().filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION);
    }

    private Stream<AnomalyExample> violationExamples() {
        return violations().flatMap(found -> found.examples().stream());
    }

    /** Turns the purpose of a command that the terminal suggests too into a sentence. */
    private static NextCommand showing(NextCommand command) {
        return new NextCommand("Show " + command.why(), command.verb(), command.rest());
    }

    private List<NextCommand> commands(boolean hasRunDirectory) {
        List<NextCommand> commands = new ArrayList<>();
        if (verdict.outcome() == Outcome.INVALID || !verdict.outages().isEmpty()) {
            commands.add(showing(NextCommand.EXPLAIN));
        }
        violationExamples()
                .filter(example -> example.offset().isPresent())
                .findFirst()
                .ifPresent(example -> {
                    String place = HtmlTemplates.shellQuote(example.partition()) + " --offset "
                            + example.offset().getAsLong();
                    commands.add(new NextCommand("Show every event of one record", "explain", " --partition " + place));
                    if (hasRunDirectory) {
                        commands.add(new NextCommand(
                                "Show each broker's log at that offset", "explain dump", " --partition " + place));
                    }
                });
        commands.add(showing(NextCommand.DETAILS));
        if (hasRunDirectory) {
            commands.add(new NextCommand("Replay the run" + (simulation.isPresent() ? " exactly" : ""), "replay", ""));
            if (simulation.isPresent()) {
                commands.add(new NextCommand("Replay it with the nodes' DEBUG logs", "replay", " --log-level debug"));
                commands.add(new NextCommand("Try it in containers", "replay", " --runtime docker --times 5"));
                commands.add(new NextCommand("Try it on processes (Linux)", "replay", " --runtime process --times 5"));
            }
            if (violationExamples().findAny().isPresent()) {
                commands.add(new NextCommand("Find the smallest set of faults that reproduces it", "shrink", ""));
            }
        }
        return commands;
    }

    private List<FileLink> files(Path history, Path directory) throws IOException {
        if (run.isEmpty()) {
            return List.of(FileLink.to(directory.relativize(history.toRealPath()), verdict.history()));
        }
        Path root = run.get().toRealPath();
        try (Stream<Path> files = Files.find(
                root,
                3,
                (path, file) -> file.isRegularFile()
                        && path.toString().matches(".*(\\.(yaml|jsonl?|zst|gz|log)|server\\.properties)"))) {
            return files.sorted(Comparator.comparingInt(Path::getNameCount).thenComparing(Comparator.naturalOrder()))
                    .map(file -> FileLink.to(
                            directory.relativize(file), root.relativize(file).toString()))
                    .toList();
        }
    }

    /** Returns the data for the scripts. */
    private Map<String, Object> data(List<ReportOutage> outages) throws IOException {
        Map<String, Object> data = series.json();
        index.header()
                .flatMap(HistoryHeader::started)
                .or(logs::start)
                .ifPresent(start -> data.put("started", start.toEpochMilli()));
        data.put("sendSuccess", verdict.guarantees().records().onlySent() > 0 ? "sent" : "acknowledged");
        data.put("faults", faults);
        data.putAll(trace.json());
        data.put("outages", outages);
        verdict.cause()
                .flatMap(cause -> cause.example().step())
                .ifPresent(step -> data.put("cause", ms(step.timeNanos())));
        data.put(
                "findings",
                findings.stream().map(found -> new FindingsView(verdict, found)).toList());
        data.put("records", records.json());
        double[] moments = allExtents().limit(100).mapToDouble(ExtentView::at).toArray();
        data.put("lines", ReportLogs.lines(run, logs, moments, omissions::add));
        return data;
    }
}
