package io.sunder.harness.campaign.summary;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.suite.SuiteScope;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The work that a campaign was given.
 *
 * @param entries one entry for each of its runs
 * @param seeds their seeds in the user's notation, such as {@code 1..50}
 * @param identities by the name of the scenario
 * @param skipped one sentence for each thing that was asked for and that no run will test
 * @param cells the values of the scenarios that are cells of a matrix, by their names
 */
public record CampaignPlan(
        List<RunKey> entries,
        String seeds,
        Map<String, JobIdentity> identities,
        List<String> skipped,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Coordinates> cells,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<SuiteScope> suites) {
    public CampaignPlan {
        entries = List.copyOf(entries);
        skipped = List.copyOf(skipped);
        suites = List.copyOf(suites);
        cells = Collections.unmodifiableMap(new LinkedHashMap<>(cells));
    }

    /** Creates a plan that skips nothing, and varies nothing. */
    public CampaignPlan(List<RunKey> entries, String seeds, Map<String, JobIdentity> identities) {
        this(entries, seeds, identities, List.of(), Map.of(), List.of());
    }

    public CampaignPlan withEntries(List<RunKey> entries) {
        return new CampaignPlan(entries, seeds, identities, skipped, cells, suites);
    }

    public CampaignPlan withSkipped(List<String> skipped) {
        return new CampaignPlan(entries, seeds, identities, skipped, cells, suites);
    }

    /** Returns the entries that have no result in the list. */
    public List<RunKey> notRun(List<RunSummary> results) {
        Set<RunKey> run = results.stream().map(RunSummary::key).collect(Collectors.toSet());
        return entries.stream().filter(key -> !run.contains(key)).toList();
    }

    /**
     * Returns the shell command that repeats a run, if it was kept. Its files have the seed and all overrides. After a
     * harness error, they may lack the schedule that a replay needs.
     */
    public Optional<String> command(RunSummary result) {
        String runtime = Optional.ofNullable(identities.get(result.key().scenario()))
                .map(identity -> " --runtime " + HtmlTemplates.shellQuote(identity.runtime()))
                .orElse("");
        return result.directory()
                .map(run -> result.hasVerdict()
                        ? "sunder replay " + HtmlTemplates.shellWord(run.path())
                        : "sunder run " + HtmlTemplates.shellWord(run.scenario()) + runtime);
    }
}
