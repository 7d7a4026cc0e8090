package io.sunder.harness.campaign;

import io.sunder.harness.campaign.Nights.GridCell;
import io.sunder.harness.campaign.Nights.NightResult;
import io.sunder.harness.report.Pages;
import io.sunder.harness.report.Pages.FileLink;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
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

/** The pages of a whole store, made from what is in its folders at the moment. */
final class StorePages {
    /** Enough for {@code downloads/2026-12-24/nightly/runs/quickstart/RUN}. */
    private static final int DEPTH = 7;

    private final Path store;
    private final List<RunDirectory> runs = new ArrayList<>();
    private final List<Path> campaigns = new ArrayList<>();

    /** Looks through a store; links are not followed. */
    StorePages(Path store) {
        this.store = store;
        search(store, DEPTH);
        runs.sort(Comparator.comparing(RunDirectory::began).reversed());
    }

    private void search(Path folder, int depth) {
        if (RunDirectory.isName(String.valueOf(folder.getFileName()))) {
            runs.add(RunDirectory.of(folder));
            return;
        }
        if (Files.isRegularFile(folder.resolve(Nights.FILE))) {
            campaigns.add(folder);
        }
        // Null where a campaign has removed the folder just now.
        File[] inside = depth == 0
                ? null
                : folder.toFile().listFiles(file -> Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS));
        Stream.ofNullable(inside).flatMap(Stream::of).sorted().forEach(file -> search(file.toPath(), depth - 1));
    }

    /** @param facts what two runs are compared by */
    record StoredRun(FileLink link, String verdict, String summary, Map<String, String> facts) {}

    private StoredRun read(RunDirectory run) {
        JsonNode json;
        try {
            json = JsonMapper.shared().readTree(run.verdict());
        } catch (JacksonException e) {
            json = MissingNode.getInstance();
        }
        String verdict = json.path("verdict").asString(run.live().isPresent() ? "running" : "no verdict");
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
                                        .map(target -> target.asString(""))
                                        .collect(Collectors.joining(", "))));
        json.path("operations")
                .forEachEntry((f, counts) -> facts.put(
                        f,
                        counts.path("ok") + " ok, " + counts.path("fail") + " failed, " + counts.path("info")
                                + " unknown"));
        json.path("availability")
                .forEachEntry((key, times) -> facts.put("longest outage of " + key, times.path("longest-ms") + " ms"));
        String summary = json.path("anomalies")
                .valueStream()
                .filter(found -> found.path("class").asString("").equals("violation"))
                .map(found -> found.at("/extents/0/summary"))
                .findFirst()
                .orElse(json.at("/unknown/0"))
                .asString("");
        Path shown = Stream.of(run.page(), run.verdict())
                .filter(Files::exists)
                .findFirst()
                .orElse(run.log());
        return new StoredRun(FileLink.to(store.relativize(shown), name(run)), verdict, summary, facts);
    }

    /** Target and seed, as the run's schedule has them. */
    private static Map<String, String> settings(RunDirectory run) {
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

    /** What one date has. */
    record StoreDay(LocalDate date, List<Map<String, Object>> campaigns, List<StoredRun> runs) {
        StoreDay(LocalDate date) {
            this(date, new ArrayList<>(), new ArrayList<>());
        }
    }

    /** A grid of scenarios by date, then campaigns and runs, the newest first. */
    String overview() {
        Map<LocalDate, StoreDay> days = new TreeMap<>(Comparator.reverseOrder());
        List<String> problems = new ArrayList<>();
        Nights known = new Nights(List.of(), List.of());
        for (Path campaign : campaigns) {
            Nights nights;
            try {
                nights = Nights.read(campaign);
            } catch (RunException e) {
                problems.add(String.valueOf(e.getMessage()));
                continue;
            }
            known = known.after(nights);
            FileLink link = FileLink.to(
                    store.relativize(campaign.resolve("summary.html")),
                    store.resolveSibling("").relativize(campaign).toString());
            nights.own().stream()
                    .findFirst()
                    .ifPresent(night -> days.computeIfAbsent(night.date(), StoreDay::new)
                            .campaigns
                            .add(Map.of("link", link, "cell", GridCell.of(nights.own()))));
        }
        List<NightResult> all = new ArrayList<>(known.all());
        for (RunDirectory run : runs) {
            StoredRun stored = read(run);
            int ok = stored.verdict.equals("valid") ? 1 : 0;
            int failed = stored.verdict.equals("invalid") ? 1 : 0;
            NightResult night = new NightResult(
                    run.began(),
                    String.valueOf(run.path().resolveSibling("").getFileName()),
                    ok,
                    failed,
                    1 - ok - failed);
            days.computeIfAbsent(night.date(), StoreDay::new).runs.add(stored);
            if (!stored.verdict.equals("running")
                    && campaigns.stream().noneMatch(campaign -> run.path().startsWith(campaign.resolve("runs")))) {
                all.add(night);
            }
        }
        return Pages.render(
                "store",
                "Runs in " + store,
                Map.of("grid", Nights.grid(all), "days", days.values(), "problems", problems));
    }

    /** The screens of the runs that go on. */
    String live() {
        return Pages.render(
                "live",
                "Running now",
                Map.of(
                        "runs",
                        runs.stream()
                                .flatMap(run ->
                                        run.live().map(screen -> Map.of("name", name(run), "screen", screen)).stream())
                                .toList()));
    }

    /** Two runs side by side; empty unless these are the names of two. */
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
        return Optional.of(
                Pages.render("compare", "Two runs side by side", Map.of("runs", two, "differences", differences)));
    }
}
