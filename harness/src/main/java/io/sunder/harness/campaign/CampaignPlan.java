package io.sunder.harness.campaign;

import io.sunder.harness.report.Pages;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a campaign was asked to do.
 *
 * @param cases all of them
 * @param seeds theirs, as they were asked for: {@code 1..50}
 * @param settings by scenario, what it is run with, as of {@link CampaignSettings#words}
 * @param options those that {@code sunder run} needs, too, to run a case alike, as words of a command line
 */
public record CampaignPlan(List<CampaignCase> cases, String seeds, Map<String, String> settings, List<String> options) {

    public CampaignPlan {
        cases = List.copyOf(cases);
        options = List.copyOf(options);
    }

    /** The same with other cases. */
    public CampaignPlan withCases(List<CampaignCase> others) {
        return new CampaignPlan(others, seeds, settings, options);
    }

    /** The cases that have no result among these. */
    public List<CaseKey> notRun(List<CaseResult> results) {
        Set<CaseKey> run = results.stream().map(CaseResult::key).collect(Collectors.toSet());
        return cases.stream()
                .map(CampaignCase::key)
                .filter(key -> !run.contains(key))
                .toList();
    }

    /** The command that runs a case again, for a shell. */
    public String command(CaseKey key) {
        String source = cases.stream()
                .filter(one -> one.key().equals(key))
                .map(CampaignCase::source)
                .findFirst()
                .orElse(key.scenario());
        return Stream.concat(Stream.of("sunder", "run", source, "--seed", Long.toString(key.seed())), options.stream())
                .map(Pages::shellWord)
                .collect(Collectors.joining(" "));
    }

    /**
     * What tells a case from a campaign's others.
     *
     * @param scenario the scenario's name
     * @param seed the run's seed
     */
    public record CaseKey(String scenario, long seed) {
        @Override
        public String toString() {
            return scenario + " seed " + seed;
        }
    }

    /**
     * One scenario with one seed.
     *
     * @param scenario the scenario's name
     * @param text its YAML
     * @param seed the run's seed, over the scenario's own
     * @param source what names the scenario to {@code sunder run}: its file, or its name in the library
     */
    public record CampaignCase(String scenario, String text, long seed, String source) {
        /** One of a scenario that is known by its name alone. */
        public CampaignCase(String scenario, String text, long seed) {
            this(scenario, text, seed, scenario);
        }

        /** What tells it from the campaign's other cases. */
        public CaseKey key() {
            return new CaseKey(scenario, seed);
        }
    }
}
