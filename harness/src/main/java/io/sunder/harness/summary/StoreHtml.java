package io.sunder.harness.summary;

import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.report.HtmlTemplates.FileLink;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.summary.CampaignTrend.GridCell;
import io.sunder.harness.summary.CampaignTrend.TrendEntry;
import io.sunder.histories.history.LinkNames;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Renders the HTML views of a store from the current content of its directories. A damaged file affects only its own entry. */
final class StoreHtml {
    /** The search depth, sufficient for {@code downloads/2026-12-24/nightly/runs/quickstart/RUN}. */
    private static final int DEPTH = 7;

    private final PublicFiles files;
    private final Path store;
    private final List<RunDirectory> runs = new ArrayList<>();
    private final List<Path> campaigns = new ArrayList<>();

    /** Scans a store without following symbolic links. */
    StoreHtml(PublicFiles files) {
        this.files = files;
        this.store = files.store();
        search(store, DEPTH);
        runs.sort(Comparator.comparing(RunDirectory::startTime).reversed());
    }

    private void search(Path directory, int depth) {
        if (RunDirectory.isName(String.valueOf(directory.getFileName()))) {
            runs.add(RunDirectory.of(directory));
            return;
        }
        if (files.isParsable(directory.resolve(CampaignTrend.FILE))) {
            campaigns.add(directory);
        }
        // listFiles returns null if a campaign has just deleted the directory.
        File[] children = depth == 0
                ? null
                : directory.toFile().listFiles(file -> Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS));
        Stream.ofNullable(children).flatMap(Stream::of).sorted().forEach(file -> search(file.toPath(), depth - 1));
    }

    /** A run in the store. Two runs are compared by their facts. */
    record StoredRun(FileLink link, String verdict, String summary, Map<String, String> facts) {}

    private StoredRun read(RunDirectory run) {
        try {
            return read(
                    run,
                    files.isParsable(run.verdict())
                            ? JsonMapper.shared().readTree(run.verdict())
                            : MissingNode.getInstance());
        } catch (JacksonException e) {
            return read(run, MissingNode.getInstance());
        }
    }

    private Optional<String> screen(RunDirectory run) {
        return files.isParsable(run.liveFile()) ? run.live() : Optional.empty();
    }

    private StoredRun read(RunDirectory run, JsonNode json) {
        String verdict = json.path("verdict").asString(screen(run).isPresent() ? "running" : "no verdict");
        Map<String, String> facts = new LinkedHashMap<>(Map.of("verdict", verdict));
        facts.putAll(settings(run));
        json.path("anomalies")
                .forEachEntry((kind, found) -> facts.put(
                        kind, found.path("count") + " (" + found.path("class").asString("") + ")"));
        json.path("contract").forEachEntry((field, value) -> facts.put(field, value.asString("")));
        json.path("faults")
                .forEach(fault -> facts.put(
                        "fault " + fault.path("id").asString(""),
                        fault.path("kind").asString("") + " "
                                + fault.path("targets")
                                        .valueStream()
                                        .map(target -> LinkNames.printed(target.asString("")))
                                        .collect(Collectors.joining(", "))));
        json.path("operations")
                .forEachEntry((f, counts) -> facts.put(
                        f,
                        counts.path("ok") + " ok, " + counts.path("fail") + " failed, " + counts.path("info")
                                + " unknown"));
        json.path("availability")
                .forEachEntry((partition, times) ->
                        facts.put("longest outage of " + partition, times.path("longest-ms") + " ms"));
        String summary = json.path("anomalies")
                .valueStream()
                .filter(found -> found.path("class").asString("").equals("violation"))
                .map(found -> found.at("/extents/0/summary"))
                .findFirst()
                .orElse(json.at("/unknown/0"))
                .asString("");
        Path shown = Stream.of(run.report(), run.verdict())
                .filter(Files::exists)
                .findFirst()
                .orElse(run.log());
        return new StoredRun(FileLink.to(store.relativize(shown), name(run)), verdict, summary, facts);
    }

    /** Returns the target and the seed from the run's schedule. */
    private Map<String, String> settings(RunDirectory run) {
        if (!files.isParsable(run.schedule())) {
            return Map.of();
        }
        try {
            return Pattern.compile("(?m)^(target|seed): (.*)$")
                    .matcher(Files.readString(run.schedule()))
                    .results()
                    .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2), (one, other) -> one));
        } catch (IOException e) {
            return Map.of();
        }
    }

    private String name(RunDirectory run) {
        return store.relativize(run.path()).toString();
    }

    /** The campaigns and runs of one date. */
    record StoreDay(LocalDate date, List<Map<String, Object>> campaigns, List<StoredRun> runs) {
        StoreDay(LocalDate date) {
            this(date, new ArrayList<>(), new ArrayList<>());
        }
    }

    /** Renders a grid of scenarios by date, followed by the campaigns and runs, the newest first. */
    String overview() {
        Map<LocalDate, StoreDay> days = new TreeMap<>(Comparator.reverseOrder());
        List<String> problems = new ArrayList<>();
        CampaignTrend known = CampaignTrend.EMPTY;
        for (Path campaign : campaigns) {
            CampaignTrend trend;
            try {
                trend = CampaignTrend.read(campaign);
            } catch (RunException e) {
                problems.add(String.valueOf(e.getMessage()));
                continue;
            }
            known = known.after(trend);
            FileLink link = FileLink.to(
                    store.relativize(campaign.resolve(CampaignHtml.FILE)),
                    store.resolveSibling("").relativize(campaign).toString());
            trend.own().stream()
                    .findFirst()
                    .ifPresent(entry -> days.computeIfAbsent(entry.date(), StoreDay::new)
                            .campaigns
                            .add(Map.of("link", link, "cell", GridCell.of(trend.own()))));
        }
        List<TrendEntry> all = new ArrayList<>(known.all());
        for (RunDirectory run : runs) {
            StoredRun stored = read(run);
            int ok = stored.verdict.equals("valid") ? 1 : 0;
            int failed = stored.verdict.equals("invalid") ? 1 : 0;
            TrendEntry entry = new TrendEntry(
                    run.startTime(),
                    String.valueOf(run.path().resolveSibling("").getFileName()),
                    ok,
                    failed,
                    1 - ok - failed);
            days.computeIfAbsent(entry.date(), StoreDay::new).runs.add(stored);
            if (!stored.verdict.equals("running")
                    && campaigns.stream().noneMatch(campaign -> run.path().startsWith(campaign.resolve("runs")))) {
                all.add(entry);
            }
        }
        return HtmlTemplates.render(
                "store",
                "Runs in " + store,
                Map.of("grid", CampaignTrend.grid(all), "days", days.values(), "problems", problems));
    }

    /** Renders the progress displays of the runs in progress. */
    String live() {
        List<Map<String, String>> screens = runs.stream()
                .flatMap(run -> screen(run).map(screen -> Map.of("name", name(run), "screen", screen)).stream())
                .toList();
        return HtmlTemplates.render("live", "Running now", Map.of("runs", screens));
    }

    /** Renders two runs side by side. Returns empty unless the names identify exactly two runs. */
    Optional<String> compare(List<String> names) {
        List<StoredRun> two = names.stream()
                .flatMap(name -> runs.stream().filter(run -> name(run).equals(name)))
                .map(this::read)
                .toList();
        if (two.size() != 2) {
            return Optional.empty();
        }
        List<List<String>> differences = two.stream()
                .flatMap(run -> run.facts.keySet().stream())
                .distinct()
                .map(fact -> List.of(
                        fact,
                        two.get(0).facts.getOrDefault(fact, "none"),
                        two.get(1).facts.getOrDefault(fact, "none")))
                .filter(row -> !row.get(1).equals(row.get(2)))
                .toList();
        return Optional.of(HtmlTemplates.render(
                "compare", "Two runs side by side", Map.of("runs", two, "differences", differences)));
    }
}
