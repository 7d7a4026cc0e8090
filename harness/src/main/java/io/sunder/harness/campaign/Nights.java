package io.sunder.harness.campaign;

import io.sunder.harness.campaign.CaseResult.Meaning;
import io.sunder.harness.run.RunException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How each scenario did night by night: {@value #FILE} in a campaign's folder. A campaign takes over the nights of the one that it is
 * compared with, so that a nightly job needs to keep only its last folder.
 *
 * @param own what this folder's results come to
 */
public record Nights(List<NightResult> earlier, List<NightResult> own) {
    static final String FILE = "nights.json";

    private static final int MOST_NIGHTS = 30;

    /**
     * One scenario in one campaign.
     *
     * @param at when the campaign was first summed up
     * @param unknown runs without a verdict, harness errors among them
     */
    public record NightResult(Instant at, String scenario, int ok, int failed, int unknown) {

        LocalDate date() {
            return LocalDate.ofInstant(at, ZoneOffset.UTC);
        }
    }

    public Nights {
        earlier = List.copyOf(earlier);
        own = List.copyOf(own);
    }

    /**
     * Those of a folder; none if it has no such file.
     *
     * @throws RunException if it can't be read
     */
    public static Nights read(Path folder) {
        return JsonFile.read(folder.resolve(FILE), Nights.class).orElse(new Nights(List.of(), List.of()));
    }

    public void write(Path folder) {
        JsonFile.write(folder.resolve(FILE), this);
    }

    /** For a folder whose results are forgotten: they are an earlier night now. */
    public Nights closed() {
        return new Nights(all(), List.of());
    }

    /** With the nights of another campaign as earlier ones. */
    public Nights after(Nights other) {
        Map<String, NightResult> each = new LinkedHashMap<>();
        Stream.concat(earlier.stream(), other.all().stream())
                .forEach(night -> each.put(night.at + " " + night.scenario, night));
        own.forEach(night -> each.remove(night.at + " " + night.scenario));
        return new Nights(List.copyOf(each.values()), own);
    }

    /** With the folder's results as they are now. A campaign that goes on stays the night in which it began. */
    public Nights with(List<CaseResult> results, Instant now) {
        Instant at = own.isEmpty() ? now : own.get(0).at;
        List<LocalDate> dates = dates(earlier);
        return new Nights(
                earlier.stream().filter(night -> dates.contains(night.date())).toList(),
                CampaignReport.rows(results).stream()
                        .map(row -> new NightResult(
                                at,
                                row.scenario(),
                                row.count(Meaning.AS_EXPECTED),
                                row.count(Meaning.FAILED),
                                row.count(Meaning.UNKNOWN) + row.count(Meaning.HARNESS_ERROR)))
                        .toList());
    }

    List<NightResult> all() {
        return Stream.concat(earlier.stream(), own.stream()).toList();
    }

    private static List<LocalDate> dates(List<NightResult> nights) {
        return nights.stream()
                .map(NightResult::date)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(MOST_NIGHTS)
                .toList();
    }

    /** Scenarios by date, the newest first, as nights.html takes them. */
    static Map<String, Object> grid(List<NightResult> nights) {
        List<LocalDate> dates = dates(nights);
        Map<String, List<NightResult>> scenarios = nights.stream()
                .collect(Collectors.groupingBy(NightResult::scenario, TreeMap::new, Collectors.toList()));
        return Map.of(
                "dates",
                dates,
                "scenarios",
                scenarios.entrySet().stream()
                        .map(each -> Map.of(
                                "name",
                                each.getKey(),
                                "cells",
                                dates.stream()
                                        .map(date -> GridCell.of(each.getValue().stream()
                                                .filter(night -> night.date().equals(date))
                                                .toList()))
                                        .toList()))
                        .toList());
    }

    /** @param tone a class of page.css */
    record GridCell(String tone, String text) {
        static GridCell of(List<NightResult> nights) {
            int failed = nights.stream().mapToInt(NightResult::failed).sum();
            int unknown = nights.stream().mapToInt(NightResult::unknown).sum();
            int all =
                    failed + unknown + nights.stream().mapToInt(NightResult::ok).sum();
            if (failed > 0) {
                return new GridCell("failed", failed + " of " + all + " failed");
            }
            if (unknown > 0) {
                return new GridCell("unknown", unknown + " of " + all + " unknown");
            }
            return all == 0 ? new GridCell("faint", "not run") : new GridCell("valid", all + " ok");
        }
    }
}
