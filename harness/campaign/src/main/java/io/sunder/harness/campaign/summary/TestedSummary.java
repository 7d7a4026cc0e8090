package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.ChangedSetting;
import io.sunder.histories.verdict.DurabilitySettings;
import io.sunder.histories.verdict.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a set of runs tested. The template {@code campaign.html} reads the components.
 *
 * @param programs one line for each combination of broker, client, planted defects and requirements, and then for each
 *     combination of effective settings
 * @param settings one line for each setting that differs from Kafka's defaults
 * @param warnings one line for each way in which runs may differ from their scenarios
 */
public record TestedSummary(List<String> programs, List<String> settings, List<String> warnings) {
    private static final int MAX_NAMED_SCENARIOS = 3;

    /** Summarizes results. A line that does not hold for all of their scenarios names those for which it does. */
    public static TestedSummary of(List<RunSummary> results) {
        return new TestedSummary(
                Stream.concat(lines(results, tested -> List.of(tested.describe())).stream(), effective(results))
                        .toList(),
                lines(results, TestedSummary::settings).stream()
                        .sorted(Comparator.naturalOrder())
                        .toList(),
                lines(results, Provenance::warnings));
    }

    private static Stream<String> effective(List<RunSummary> results) {
        Map<String, List<String>> scenarios = new LinkedHashMap<>();
        for (ScenarioResults row : ScenarioResults.of(results)) {
            row.results().stream()
                    .map(result -> result.guarantees().settings())
                    .reduce(DurabilitySettings::plus)
                    .flatMap(DurabilitySettings::describe)
                    .ifPresent(line -> scenarios
                            .computeIfAbsent(line, _ -> new ArrayList<>())
                            .add(row.scenario()));
        }
        return scenarios.entrySet().stream()
                .map(entry -> Printable.line(
                        entry.getKey() + (scenarios.size() == 1 ? "" : ", in " + names(entry.getValue()))));
    }

    private static List<String> settings(Provenance tested) {
        return tested.settings().stream().map(ChangedSetting::describe).toList();
    }

    private static List<String> lines(List<RunSummary> results, Function<Provenance, List<String>> facts) {
        long all = results.stream()
                .filter(result -> result.provenance().isPresent())
                .map(result -> result.key().scenario())
                .distinct()
                .count();
        List<String> lines = new ArrayList<>();
        scenariosByFact(results, facts)
                .forEach((fact, scenarios) ->
                        lines.add(Printable.line(scenarios.size() == all ? fact : fact + ", in " + names(scenarios))));
        return lines;
    }

    private static Map<String, List<String>> scenariosByFact(
            List<RunSummary> results, Function<Provenance, List<String>> facts) {
        Map<String, List<String>> byFact = new LinkedHashMap<>();
        for (RunSummary result : results) {
            for (String fact : result.provenance().map(facts).orElse(List.of())) {
                List<String> scenarios = byFact.computeIfAbsent(fact, _ -> new ArrayList<>());
                if (!scenarios.contains(result.key().scenario())) {
                    scenarios.add(result.key().scenario());
                }
            }
        }
        return byFact;
    }

    private static String names(List<String> scenarios) {
        int more = scenarios.size() - MAX_NAMED_SCENARIOS;
        return more <= 0
                ? String.join(", ", scenarios)
                : String.join(", ", scenarios.subList(0, MAX_NAMED_SCENARIOS)) + " and " + more + " more";
    }

    /**
     * Returns one line for each change of a program, a planted defect or a requirement, with the affected scenarios.
     */
    static List<String> differences(List<RunSummary> earlier, List<RunSummary> now) {
        Map<String, List<String>> scenariosByChange = new LinkedHashMap<>();
        for (ScenarioResults row : ScenarioResults.of(now)) {
            List<String> before = parts(ScenarioResults.of(row.scenario(), earlier));
            List<String> after = parts(row);
            if (!before.isEmpty() && !after.isEmpty() && !(before.containsAll(after) && after.containsAll(before))) {
                scenariosByChange
                        .computeIfAbsent(
                                "then " + onlyIn(before, after) + "; now " + onlyIn(after, before),
                                _ -> new ArrayList<>())
                        .add(row.scenario());
            }
        }
        return scenariosByChange.entrySet().stream()
                .map(entry -> "other programs (" + entry.getKey() + "): " + names(entry.getValue()))
                .toList();
    }

    private static List<String> parts(ScenarioResults scenario) {
        return List.copyOf(
                scenariosByFact(scenario.results(), Provenance::parts).keySet());
    }

    private static String onlyIn(List<String> parts, List<String> other) {
        List<String> own = parts.stream().filter(part -> !other.contains(part)).toList();
        return own.isEmpty() ? "none" : String.join(", ", own);
    }

    /** Returns the text for a step summary, in which the settings are collapsed. */
    String markdown() {
        if (programs.isEmpty()) {
            return "";
        }
        // Markdown renders indented lines as code, so they need no escaping.
        return "### Tested\n\n" + String.join("\n", programs).indent(4)
                + warnings.stream().map(line -> "    warning: " + line + "\n").collect(Collectors.joining())
                + "\n<details><summary>" + settings.size()
                + " settings differ from Kafka's defaults</summary>\n\n"
                + String.join("\n", settings).indent(4) + "\n</details>\n\n";
    }
}
