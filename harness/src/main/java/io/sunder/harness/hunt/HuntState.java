package io.sunder.harness.hunt;

import io.sunder.harness.report.Console;
import io.sunder.harness.summary.CampaignPlan;
import io.sunder.harness.summary.CampaignPlan.CampaignCase;
import io.sunder.harness.summary.CampaignReport;
import io.sunder.harness.trial.JsonFile;
import io.sunder.harness.trial.ResultFile;
import io.sunder.harness.trial.RunStore;
import io.sunder.harness.trial.TrialResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress of a hunt over all its invocations: {@code hunt.json}.
 *
 * @param episodes the number of episodes that were planned
 * @param lastNewSeconds the time into the hunt at which something new was last reached
 * @param vacuous the number of episodes without a verdict because too many faults had no effect
 * @param findings the numbers of the episodes that showed each symptom
 */
record HuntState(int episodes, double seconds, double lastNewSeconds, int vacuous, Map<String, List<Long>> findings) {
    static final HuntState EMPTY = new HuntState(0, 0, 0, 0, Map.of());
    private static final String FILE = "hunt.json";

    static Optional<HuntState> read(Path directory) {
        return JsonFile.read(directory.resolve(FILE), HuntState.class);
    }

    void write(Path directory) {
        JsonFile.write(directory.resolve(FILE), this);
    }

    /** Combines the states of two shards that ran at the same time. */
    HuntState merge(HuntState other) {
        Map<String, List<Long>> merged = new LinkedHashMap<>(findings);
        other.findings.forEach((symptom, numbers) -> merged.merge(
                symptom,
                numbers,
                (a, b) -> Stream.concat(a.stream(), b.stream()).toList()));
        return new HuntState(
                episodes + other.episodes,
                Math.max(seconds, other.seconds),
                Math.max(lastNewSeconds, other.lastNewSeconds),
                vacuous + other.vacuous,
                merged);
    }

    /** Returns the episodes as a campaign report, with remarks on the hunt's thoroughness. Writes JaCoCo's report. */
    CampaignReport report(
            Path directory, Map<String, String> settings, Corpus corpus, Optional<Coverage> coverage, Console console)
            throws IOException {
        ResultFile file = new ResultFile(directory);
        List<TrialResult> results = file.latest();
        // Less than the number planned: the last episode of a job may only have been prepared.
        int executed = results.size() + vacuous;
        List<String> remarks = new ArrayList<>();
        remarks.add(String.format(
                Locale.ROOT,
                "%d episodes in %.1f min, %.1f per minute, not counting reruns; %d without a verdict (ineffective faults)",
                executed,
                seconds / 60,
                seconds == 0 ? 0 : 60 * executed / seconds,
                vacuous));
        remarks.add(String.format(
                Locale.ROOT, "%s; last new coverage after %.1f min", corpus.describe(), lastNewSeconds / 60));
        if (!corpus.neverReached().isEmpty()) {
            remarks.add("never reached: " + String.join(", ", corpus.neverReached()));
        }
        if (coverage.isPresent()) {
            remarks.add(coverage.get().report(directory.resolve("coverage"), console::progress)
                    + ": see coverage/index.html");
        }
        Map<Long, String> scenarios = new HashMap<>();
        for (TrialResult result : results) {
            if (!result.runPath().isEmpty()) {
                String name = Files.exists(Path.of(result.runPath(), Hunt.SHRUNK)) ? Hunt.SHRUNK : "scenario.yaml";
                scenarios.put(
                        result.key().seed(), Path.of(result.runPath(), name).toString());
            }
        }
        findings.forEach((symptom, numbers) -> {
            String first = scenarios.getOrDefault(numbers.get(0), Hunt.NAME);
            remarks.add(symptom + ", in " + numbers.size() + " of the episodes: " + first);
            numbers.forEach(number -> scenarios.put(number, first));
        });
        List<CampaignCase> cases = results.stream()
                .map(result -> result.key().seed())
                .map(number -> new CampaignCase(Hunt.NAME, number, scenarios.getOrDefault(number, Hunt.NAME)))
                .toList();
        String seeds = "1.." + cases.stream().mapToLong(CampaignCase::seed).reduce(episodes, Math::max);
        return CampaignReport.of(new CampaignPlan(cases, seeds, settings, List.of()), file, new RunStore(directory))
                .withRemarks(remarks);
    }
}
