package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.campaign.runs.Migrations;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.harness.report.HtmlTemplates;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of each scenario by date, saved as {@value #FILE} in a campaign's directory. A campaign inherits the
 * trend of the campaign that it is compared with, so a nightly job needs to keep only its latest directory.
 *
 * @param earlier the results of earlier campaigns
 * @param own the results in this directory
 */
public record CampaignTrend(List<TrendEntry> earlier, List<TrendEntry> own) {
    private static final String FILE = "nights.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-nights", 1, Migrations::nights);

    /** The trend of a directory without results. */
    public static final CampaignTrend EMPTY = new CampaignTrend(List.of(), List.of());

    private static final int MAX_DATES = 30;

    /**
     * The results of one scenario in one campaign.
     *
     * @param at the time of the campaign's first summary
     * @param unknown the number of unknown verdicts and harness errors
     * @param lossy how many of the {@code ok} runs have lost acknowledged records
     */
    public record TrendEntry(Instant at, String scenario, int ok, int failed, int unknown, int lossy) {

        public TrendEntry {
            // Not every instant has a date.
            var _ = LocalDate.ofInstant(at, ZoneOffset.UTC);
        }

        LocalDate date() {
            return LocalDate.ofInstant(at, ZoneOffset.UTC);
        }
    }

    public CampaignTrend {
        earlier = List.copyOf(earlier);
        own = List.copyOf(own);
    }

    /**
     * Reads the trend of a directory, which is empty if the file does not exist.
     *
     * @throws RunException if the file cannot be read
     */
    public static CampaignTrend read(Path directory) {
        return JsonFile.read(directory.resolve(FILE), FORMAT, CampaignTrend.class)
                .orElse(EMPTY);
    }

    public void write(Path directory) {
        JsonFile.write(directory.resolve(FILE), FORMAT, this);
    }

    /** Returns the trend for a new campaign in the same directory: the current results become earlier ones. */
    public CampaignTrend closed() {
        return new CampaignTrend(all(), List.of());
    }

    /** Returns this trend with the results of another campaign added as earlier ones. */
    public CampaignTrend after(CampaignTrend other) {
        Map<String, TrendEntry> each = new LinkedHashMap<>();
        Stream.concat(earlier.stream(), other.all().stream())
                .forEach(entry -> each.put(entry.at + " " + entry.scenario, entry));
        own.forEach(entry -> each.remove(entry.at + " " + entry.scenario));
        return new CampaignTrend(List.copyOf(each.values()), own);
    }

    /** Returns this trend with the directory's current results. A resumed campaign keeps its original date. */
    public CampaignTrend with(List<RunSummary> results, Instant now) {
        Instant at = own.isEmpty() ? now : own.get(0).at;
        List<LocalDate> dates = dates(earlier);
        return new CampaignTrend(
                earlier.stream().filter(entry -> dates.contains(entry.date())).toList(),
                ScenarioResults.of(results).stream()
                        .map(row -> new TrendEntry(
                                at,
                                row.scenario(),
                                row.count(Result.PASSED),
                                row.count(Result.FAILED),
                                row.unknown() + row.count(Result.ERROR),
                                row.passedWithLoss()))
                        .toList());
    }

    List<TrendEntry> all() {
        return Stream.concat(earlier.stream(), own.stream()).toList();
    }

    private static List<LocalDate> dates(List<TrendEntry> entries) {
        return entries.stream()
                .map(TrendEntry::date)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(MAX_DATES)
                .toList();
    }

    /** Returns the model for {@code nights.html}: scenarios by date, the newest date first. */
    static Map<String, Object> grid(List<TrendEntry> entries) {
        List<LocalDate> dates = dates(entries);
        Map<String, List<TrendEntry>> scenarios = entries.stream()
                .collect(Collectors.groupingBy(TrendEntry::scenario, TreeMap::new, Collectors.toList()));
        List<Map<String, Object>> rows = new ArrayList<>();
        scenarios.forEach((name, all) -> rows.add(Map.of("name", name, "cells", cells(all, dates))));
        return Map.of("dates", dates, "scenarios", rows);
    }

    private static List<GridCell> cells(List<TrendEntry> entries, List<LocalDate> dates) {
        Map<LocalDate, List<TrendEntry>> byDate = entries.stream().collect(Collectors.groupingBy(TrendEntry::date));
        return dates.stream()
                .map(date -> GridCell.of(byDate.getOrDefault(date, List.of())))
                .toList();
    }

    /** One cell of the grid. Its tone is a class in {@code page.css}. */
    record GridCell(String tone, String text) {
        static GridCell of(List<TrendEntry> entries) {
            int failed = entries.stream().mapToInt(TrendEntry::failed).sum();
            int unknown = entries.stream().mapToInt(TrendEntry::unknown).sum();
            int ok = entries.stream().mapToInt(TrendEntry::ok).sum();
            int all = failed + unknown + ok;
            if (failed > 0) {
                return new GridCell("failed", failed + " of " + all + " failed");
            }
            if (unknown > 0) {
                return new GridCell("unknown", unknown + " of " + all + " unknown");
            }
            int lossy = entries.stream().mapToInt(TrendEntry::lossy).sum();
            if (lossy > 0) {
                return new GridCell(HtmlTemplates.tone("valid", true), lossy + " of " + all + " lost records");
            }
            return new GridCell(all == 0 ? "faint" : "valid", all == 0 ? "not run" : all + " ok");
        }
    }
}
