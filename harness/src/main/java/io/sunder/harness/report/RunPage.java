package io.sunder.harness.report;

import static io.sunder.harness.report.PageSeries.ms;
import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.harness.evidence.ReplicaDump;
import io.sunder.harness.evidence.ServerLogs;
import io.sunder.harness.evidence.ServerLogs.LogLine;
import io.sunder.harness.report.Pages.FileLink;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.HistoryIndex;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryReader;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.FaultSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code report.html}: what happened in a run, when, and who did it, in one file that needs nothing but a browser. Its sentences and tables
 * are plain HTML; run.js draws the time axis and tells the story of a record.
 */
public final class RunPage {
    private static final int MOST_PARTITIONS = 24;
    private static final int MOST_LOG_LINES = 20_000;

    private final Verdict verdict;
    private final HistoryIndex index;
    private final Optional<Path> run;
    /** The gravest first. */
    private final List<Findings> findings;

    private final List<String> keys;
    private final PageRecords records;
    private final PageSeries series;
    private final List<String> thinned = new ArrayList<>();

    private RunPage(CheckedHistory checked, Path history, Optional<Path> run) {
        this.verdict = checked.verdict();
        this.index = checked.history();
        this.run = run;
        findings = verdict.findings().stream()
                .sorted(Comparator.comparing(Findings::anomalyClass).reversed())
                .toList();
        List<String> all = Stream.of(
                        findings.stream()
                                .flatMap(found -> found.extents().stream())
                                .map(Extent::key),
                        IntStream.range(0, index.keys())
                                .mapToObj(key -> index.key(key).name())
                                .sorted(),
                        Stream.of("__consumer_offsets", "__transaction_state")
                                .flatMap(topic -> index.leaders().partitionsOf(topic).stream()))
                .flatMap(some -> some)
                .distinct()
                .toList();
        keys = all.stream().limit(MOST_PARTITIONS).toList();
        records = new PageRecords(checked, findings);
        series = new PageSeries(index, keys, records);
        HistoryReader.read(history, index.keyNumbers(), index.values(), series);
        thinned.addAll(records.thinned());
        if (keys.size() < all.size()) {
            thinned.add("Leaders, offsets and lag are shown of " + keys.size() + " of " + all.size()
                    + " partitions, those with anomalies first.");
        }
    }

    /**
     * Makes the page, with one more pass over the history.
     *
     * @param checked what a check of the history found
     * @param run the run's folder, with its evidence; empty for a bare history
     * @param folder where the page is going to be, for its links
     * @throws IOException if the evidence can't be read
     */
    public static String of(CheckedHistory checked, Path history, Optional<Path> run, Path folder) throws IOException {
        return new RunPage(checked, history, run).render(history, folder.toRealPath());
    }

    private String render(Path history, Path folder) throws IOException {
        Optional<HistoryHeader> header = index.header();
        String name =
                header.map(HistoryHeader::run).filter(text -> !text.isEmpty()).orElse(verdict.history());
        Map<String, Object> model = new HashMap<>();
        model.put("verdict", verdict);
        model.put("headline", headline());
        model.put(
                "about",
                name
                        + header.filter(told -> !told.target().isEmpty())
                                .map(told -> " on " + told.target() + ", seed " + told.seed())
                                .orElse(""));
        model.put(
                "contract",
                index.contract().toJson().properties().stream()
                        .map(field -> field.getKey() + "=" + field.getValue().asString())
                        .collect(Collectors.joining(", ")));
        model.put(
                "lead",
                findings.stream()
                        .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                        .flatMap(RunPage::extents)
                        .limit(1)
                        .toList());
        model.put(
                "findings",
                findings.stream()
                        .map(found ->
                                Map.of("found", found, "extents", extents(found).toList()))
                        .toList());
        model.put(
                "operations",
                verdict.operations().entrySet().stream()
                        .map(each -> Map.of("f", each.getKey(), "counts", each.getValue()))
                        .toList());
        model.put("faults", verdict.faults().stream().map(this::fault).toList());
        List<Outage> outages = Outage.all(verdict, series);
        model.put("outages", outages);
        model.put(
                "longest",
                outages.stream().max(Comparator.comparingDouble(outage -> outage.to() - outage.from())).stream()
                        .toList());
        model.put("tables", tables());
        String subject =
                Pages.shellWord(run.isPresent() ? run.get().toRealPath().toString() : history.toString());
        model.put("subject", subject);
        model.put("inRun", run.isPresent() && Files.isSameFile(run.get(), folder));
        model.put("commands", commands());
        model.put("files", files(history, folder));
        model.put("data", data(outages));
        model.put("thinned", thinned);
        model.put("chartStyle", Pages.chartLibrary("dist/uPlot.min.css"));
        model.put(
                "script",
                "/*\n" + Pages.chartLibrary("LICENSE") + "\n*/\n" + Pages.chartLibrary("dist/uPlot.iife.min.js")
                        + Pages.resource("timeline.js") + Pages.resource("run.js"));
        return Pages.render("run", verdict.outcome().json() + ": " + name, model);
    }

    private String headline() {
        return switch (verdict.outcome()) {
            case INVALID ->
                findings.get(0).extents().get(0).headline(findings.get(0).kind());
            case UNKNOWN -> "No violation was found, but the run shows too little to call it valid";
            case VALID ->
                "No guarantee was broken: " + counted(index.acknowledged(), "acknowledged record") + ", "
                        + counted(verdict.faults().size(), "fault");
        };
    }

    private static String counted(long count, String noun) {
        return Pages.grouped(count) + " " + noun + (count == 1 ? "" : "s");
    }

    private static Stream<Map<String, Object>> extents(Findings found) {
        return found.extents().stream()
                .map(extent -> Map.of(
                        "key",
                        extent.key(),
                        "headline",
                        extent.headline(found.kind()),
                        "when",
                        extent.when(found.kind()),
                        "from",
                        ms(extent.from()),
                        "to",
                        ms(extent.to()),
                        "first",
                        extent.offsets().isEmpty()
                                ? -1
                                : extent.offsets().get(0).first(),
                        "last",
                        extent.offsets().isEmpty()
                                ? -1
                                : extent.offsets()
                                        .get(extent.offsets().size() - 1)
                                        .last(),
                        "causes",
                        extent.causes().stream()
                                .map(cause -> Map.of("at", ms(cause.time()), "text", cause.text()))
                                .toList()));
    }

    private Map<String, Object> fault(FaultSummary fault) {
        return Map.of(
                "id",
                fault.id(),
                "what",
                fault.what(),
                "witness",
                fault.witness().orElse("no effect was measured"),
                "from",
                ms(fault.beginNanos()),
                "to",
                ms(fault.endNanos().orElse(index.times().lastTime())),
                "span",
                seconds(fault.beginNanos()) + " to "
                        + (fault.endNanos().isPresent()
                                ? seconds(fault.endNanos().getAsLong())
                                : "the end"));
    }

    private List<WhoTable> tables() throws IOException {
        Map<String, SortedMap<Integer, Path>> files = run.isPresent() ? ReplicaDump.files(run.get()) : Map.of();
        List<WhoTable> tables = new ArrayList<>();
        for (String key : keys) {
            Map<Integer, ReplicaDump> disks = new TreeMap<>();
            for (Map.Entry<Integer, Path> file :
                    files.getOrDefault(key, new TreeMap<>()).entrySet()) {
                disks.put(file.getKey(), dump(file.getValue()));
            }
            List<Cause> causes = findings.stream()
                    .flatMap(found -> found.extents().stream())
                    .filter(extent -> extent.key().equals(key))
                    .flatMap(extent -> extent.causes().stream())
                    .toList();
            WhoTable.of(
                            key,
                            index.replicas(),
                            disks,
                            causes,
                            violations()
                                    .filter(example -> example.key().equals(key))
                                    .findFirst())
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

    private Stream<AnomalyExample> violations() {
        return findings.stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .flatMap(found -> found.examples().stream());
    }

    /** {@code sunder VERB RUN REST}. */
    record NextCommand(String why, String verb, String rest) {}

    private List<NextCommand> commands() {
        List<NextCommand> commands = new ArrayList<>();
        violations().filter(example -> example.offset().isPresent()).findFirst().ifPresent(example -> {
            String place = Pages.shellWord(example.key()) + " --offset "
                    + example.offset().getAsLong();
            commands.add(new NextCommand("Every event of one record", "explain", " --partition " + place));
            run.ifPresent(
                    folder -> commands.add(new NextCommand("What each broker has on disk there", "dump", " " + place)));
        });
        commands.add(new NextCommand("All anomalies as text", "check", " --limit 0"));
        if (run.isPresent()) {
            commands.add(new NextCommand("Run it again", "replay", ""));
            violations()
                    .findAny()
                    .ifPresent(
                            any -> commands.add(new NextCommand("Find the fewest faults that show it", "shrink", "")));
        }
        return commands;
    }

    private List<FileLink> files(Path history, Path folder) throws IOException {
        if (run.isEmpty()) {
            return List.of(FileLink.to(folder.relativize(history.toRealPath()), verdict.history()));
        }
        Path root = run.get().toRealPath();
        try (Stream<Path> files = Files.find(
                root,
                3,
                (path, file) -> file.isRegularFile()
                        && path.toString().matches(".*(\\.(yaml|jsonl?|zst|gz|log)|server\\.properties)"))) {
            return files.sorted(Comparator.comparingInt(Path::getNameCount).thenComparing(Comparator.naturalOrder()))
                    .map(file -> FileLink.to(
                            folder.relativize(file), root.relativize(file).toString()))
                    .toList();
        }
    }

    /** Of very many, those nearest to the causes of the findings. */
    private List<LogLine> logLines() throws IOException {
        List<LogLine> lines = run.isPresent() ? ServerLogs.kept(run.get()) : List.of();
        if (lines.size() <= MOST_LOG_LINES) {
            return lines;
        }
        thinned.add(Pages.grouped(MOST_LOG_LINES) + " of " + Pages.grouped(lines.size())
                + " log lines are here, those nearest to the anomalies; " + ServerLogs.FILE + " has all.");
        double[] moments = findings.stream()
                .flatMap(found -> found.extents().stream())
                .limit(100)
                .mapToDouble(extent -> ms(extent.to()))
                .toArray();
        return lines.stream()
                .sorted(Comparator.comparingDouble(line -> Arrays.stream(moments)
                        .map(at -> Math.abs(at - line.ms()))
                        .min()
                        .orElse(0)))
                .limit(MOST_LOG_LINES)
                .sorted(Comparator.comparingLong(LogLine::ms))
                .toList();
    }

    /** JSON, gzipped, in Base64: a fifth of the size, and nothing in it can end its element. */
    private String data(List<Outage> outages) throws IOException {
        Map<String, Object> data = series.json();
        index.header().flatMap(HistoryHeader::started).ifPresent(start -> data.put("started", start.toEpochMilli()));
        data.put("faults", verdict.faults().stream().map(this::fault).toList());
        data.put("outages", outages);
        data.put(
                "findings",
                findings.stream()
                        .map(found -> Map.of(
                                "kind",
                                found.kind().json(),
                                "grade",
                                found.anomalyClass().json(),
                                "meaning",
                                found.kind().meaning(),
                                "extents",
                                extents(found).toList()))
                        .toList());
        data.put("records", records.json());
        data.put("lines", logLines());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            JsonMapper.shared().writeValue(out, data);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
