package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.report.HtmlTemplates;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The work that a campaign was given.
 *
 * @param entries one entry for each of its runs
 * @param seeds their seeds in the user's notation, such as {@code 1..50}
 * @param settings one line per scenario name that describes its settings, starting with the target
 * @param options the arguments that {@code sunder run} needs to repeat a run in the same way
 */
public record CampaignPlan(List<PlanEntry> entries, String seeds, Map<String, String> settings, List<String> options) {
    public CampaignPlan {
        entries = List.copyOf(entries);
        options = List.copyOf(options);
    }

    /**
     * One scenario with one seed.
     *
     * @param scenario the name of the scenario
     * @param seed the seed of the run, which overrides that of the scenario
     * @param source the argument for {@code sunder run}: the scenario's file, or its name in the library
     */
    public record PlanEntry(String scenario, long seed, String source) {
        public RunKey key() {
            return new RunKey(scenario, seed);
        }
    }

    public CampaignPlan withEntries(List<PlanEntry> entries) {
        return new CampaignPlan(entries, seeds, settings, options);
    }

    List<RunKey> keys() {
        return entries.stream().map(PlanEntry::key).toList();
    }

    /** Returns the entries that have no result in the list. */
    public List<RunKey> notRun(List<RunSummary> results) {
        Set<RunKey> run = results.stream().map(RunSummary::key).collect(Collectors.toSet());
        return keys().stream().filter(key -> !run.contains(key)).toList();
    }

    /** Returns the shell command that repeats a run. */
    String command(RunKey key) {
        String source = entries.stream()
                .filter(planned -> planned.key().equals(key))
                .map(PlanEntry::source)
                .findFirst()
                .orElse(key.scenario());
        return Stream.concat(Stream.of("sunder", "run", source, "--seed", Long.toString(key.seed())), options.stream())
                .map(HtmlTemplates::shellQuote)
                .collect(Collectors.joining(" "));
    }
}
