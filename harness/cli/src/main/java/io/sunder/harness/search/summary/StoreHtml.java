package io.sunder.harness.search.summary;

import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.report.HtmlTemplates.FileLink;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.directory.RunException;
import io.sunder.harness.search.summary.CampaignTrend.GridCell;
import io.sunder.harness.search.summary.CampaignTrend.TrendEntry;
import io.sunder.harness.search.summary.StoredRun.Group;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renders the HTML views of a store from the current content of its directories. A damaged file affects only its own
 * entry.
 */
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

    private StoredRun read(RunDirectory run) {
        return StoredRun.read(files, run, screen(run).isPresent());
    }

    private Optional<String> screen(RunDirectory run) {
        return files.isParsable(run.liveFile()) ? run.live() : Optional.empty();
    }

    private String name(RunDirectory run) {
        return store.relativize(run.path()).toString();
    }

    /** A campaign in the store. */
    record StoredCampaign(FileLink link, LocalDate date, GridCell cell) {}

    /** Renders the results by date, and the runs and campaigns, the newest first. store.js filters them. */
    String overview() {
        List<StoredCampaign> listed = new ArrayList<>();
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
                    .ifPresent(entry -> listed.add(new StoredCampaign(link, entry.date(), GridCell.of(trend.own()))));
        }
        listed.sort(Comparator.comparing(StoredCampaign::date).reversed());
        List<TrendEntry> all = new ArrayList<>(known.all());
        List<StoredRun> stored = new ArrayList<>();
        for (RunDirectory run : runs) {
            StoredRun one = read(run);
            stored.add(one);
            if (!one.verdict().equals("running")
                    && campaigns.stream().noneMatch(campaign -> run.path().startsWith(campaign.resolve("runs")))) {
                int ok = one.verdict().equals("valid") ? 1 : 0;
                int failed = one.verdict().equals("invalid") ? 1 : 0;
                all.add(new TrendEntry(one.started(), one.scenario(), ok, failed, 1 - ok - failed));
            }
        }
        return HtmlTemplates.render(
                "store",
                "Runs in " + store,
                Map.of(
                        "grid",
                        CampaignTrend.grid(all),
                        "runs",
                        stored,
                        "campaigns",
                        listed,
                        "problems",
                        problems,
                        "storeStyle",
                        HtmlTemplates.resource("store.css"),
                        "script",
                        HtmlTemplates.resource("store.js")));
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
        Map<Group, List<List<String>>> groups = new EnumMap<>(Group.class);
        two.stream().flatMap(run -> run.facts().keySet().stream()).distinct().forEach(fact -> {
            String left = two.get(0).facts().getOrDefault(fact, "none");
            String right = two.get(1).facts().getOrDefault(fact, "none");
            if (!left.equals(right)) {
                groups.computeIfAbsent(fact.group(), group -> new ArrayList<>()).add(List.of(fact.name(), left, right));
            }
        });
        var differences = groups.entrySet().stream()
                .map(group -> Map.of("group", group.getKey().title(), "rows", group.getValue()))
                .toList();
        return Optional.of(HtmlTemplates.render(
                "compare", "Two runs side by side", Map.of("runs", two, "differences", differences)));
    }
}
