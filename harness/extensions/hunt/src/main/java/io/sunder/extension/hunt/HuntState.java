package io.sunder.extension.hunt;

import io.sunder.extension.hunt.coverage.Coverage;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.io.console.Console;
import io.sunder.histories.verdict.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The progress of a hunt over all its invocations: {@code hunt.json}.
 *
 * @param episodes the number of episodes that were planned
 * @param lastNewSeconds the time into the hunt at which new code was last reached
 * @param vacuous the number of episodes without a verdict because too many faults had no effect
 * @param skipped the number of planned episodes that have not run; the rest are vacuous or have a result
 * @param findings the numbers of the episodes that showed each symptom
 * @param untested a remark for each reason why no episode has had some feature, fault or evidence
 */
record HuntState(
        int episodes,
        double seconds,
        double lastNewSeconds,
        int vacuous,
        OptionalInt skipped,
        Map<String, List<Long>> findings,
        List<String> untested) {
    static final HuntState EMPTY = new HuntState(0, 0, 0, 0, OptionalInt.empty(), Map.of(), List.of());
    static final String FILE = "hunt.json";

    HuntState {
        if (vacuous < 0 || skipped.orElse(0) < 0 || episodes < vacuous || findings.containsValue(List.of())) {
            throw new IllegalArgumentException("the numbers of episodes are inconsistent");
        }
    }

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
                OptionalInt.of(skipped.orElse(0) + other.skipped.orElse(0)),
                merged,
                Stream.concat(untested.stream(), other.untested.stream())
                        .distinct()
                        .toList());
    }

    /** Returns the number of results that the hunt has saved. */
    int savedResults() {
        return episodes - vacuous - skipped.orElse(0);
    }

    private List<String> shortfalls(List<RunSummary> results) {
        List<String> shortfalls = new ArrayList<>();
        if (results.size() < savedResults()) {
            shortfalls.add(FILE + " counts " + savedResults() + " results, but results.jsonl has " + results.size());
        }
        Set<Long> notValid = results.stream()
                .filter(result -> result.status() != Status.VALID)
                .map(result -> result.key().seed())
                .collect(Collectors.toSet());
        findings.forEach((symptom, numbers) -> numbers.stream()
                .filter(number -> !notValid.contains(number))
                .findFirst()
                .ifPresent(number -> shortfalls.add(
                        "episode " + number + " found " + Printable.line(symptom) + ", but its result is missing")));
        // These findings have no violation, so their episodes would merely count as not judged.
        Stream.of(Diagnosis.NEVER_READY, Symptom.NO_RECOVERY.toString())
                .filter(findings::containsKey)
                .forEach(symptom -> shortfalls.add("episode "
                        + Objects.requireNonNull(findings.get(symptom)).get(0) + " found " + symptom));
        return shortfalls;
    }

    static boolean isConclusive(RunSummary result) {
        return result.status() == Status.VALID || result.status() == Status.INVALID;
    }

    /** Returns the episodes as a campaign report, with remarks on the hunt's thoroughness. Writes JaCoCo's report. */
    CampaignReport report(
            Path directory, Map<String, JobIdentity> identities, Optional<Coverage> coverage, Console console)
            throws IOException {
        ResultFile file = new ResultFile(directory);
        List<RunSummary> results = file.latest();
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
        untested.stream().map(Printable::line).forEach(remarks::add);
        if (coverage.isPresent() && !coverage.get().isEmpty()) {
            remarks.add(String.format(
                    Locale.ROOT,
                    "%s; last new coverage after %.1f min: see coverage/index.html",
                    coverage.get().report(directory.resolve("coverage"), console::progress),
                    lastNewSeconds / 60));
            remarks.addAll(coverage.get().reportChanges(console::progress));
        }
        Map<Long, String> scenarios = new HashMap<>();
        for (RunSummary result : results) {
            if (!result.runPath().isEmpty()) {
                String name = Files.exists(Path.of(result.runPath(), Hunt.SHRUNK)) ? Hunt.SHRUNK : "scenario.yaml";
                scenarios.put(
                        result.key().seed(), Path.of(result.runPath(), name).toString());
            }
        }
        findings.forEach((symptom, numbers) -> {
            String first = scenarios.getOrDefault(numbers.get(0), Hunt.NAME);
            remarks.add(Printable.line(symptom) + ", in " + numbers.size() + " of the episodes: " + first);
        });
        List<RunKey> entries = results.stream().map(RunSummary::key).toList();
        String seeds = "1.." + entries.stream().mapToLong(RunKey::seed).reduce(episodes, Math::max);
        return CampaignReport.of(new CampaignPlan(entries, seeds, identities), file, new RunStore(directory))
                .asEpisodes(executed)
                .withRemarks(remarks)
                .withShortfalls(shortfalls(results));
    }
}
