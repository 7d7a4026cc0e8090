package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Standing;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.histories.verdict.Printable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The findings of some results in sections: regressions, pending, new, allowed, presumed, pre-existing, known, no
 * longer seen, and what was not checked. A section without lines is omitted.
 *
 * @param sections the template {@code campaign.html} reads them
 */
public record FindingSummary(List<FindingSection> sections) {
    private static final int MAX_NAMED_RUNS = 3;

    /**
     * One group of findings.
     *
     * @param label its name on the terminal
     * @param title its heading in a document
     */
    public record FindingSection(String label, String title, List<String> lines) {}

    /** A group of violations in one run. */
    private record Sighting(RunSummary result, ViolationGroup group) {}

    /** Groups results to which the baseline has been applied: new findings by cause, and known ones by ticket. */
    public static FindingSummary of(List<RunSummary> results, Baseline baseline) {
        return of(results, baseline, Set.of());
    }

    /** Like {@link #of(List, Baseline)}, and lists those tickets of an earlier campaign that no result has. */
    static FindingSummary of(List<RunSummary> results, Baseline baseline, Set<String> earlierTickets) {
        Map<FindingCause, List<Sighting>> fresh = new LinkedHashMap<>();
        Map<String, List<Sighting>> known = new TreeMap<>();
        for (RunSummary result : results) {
            result.newFindings().stream()
                    .filter(group -> result.findings().attribution(group).isEmpty())
                    .forEach(group -> fresh.computeIfAbsent(FindingCause.of(group, result), unused -> new ArrayList<>())
                            .add(new Sighting(result, group)));
            for (ViolationGroup group : result.findings().groups()) {
                group.ticket()
                        .filter(ticket -> result.findings().isKnown(group))
                        .ifPresent(ticket -> known.computeIfAbsent(ticket, unused -> new ArrayList<>())
                                .add(new Sighting(result, group)));
            }
        }
        List<String> absent = earlierTickets.stream()
                .filter(ticket -> !known.containsKey(ticket))
                .sorted()
                .toList();
        GuaranteeSummary guarantees = new GuaranteeSummary(results);
        return new FindingSummary(Stream.of(
                        section("regression", "Regressions", compared(results, ReferenceAnswer.REGRESSION)),
                        section(
                                "new",
                                "Findings that the reference cannot run",
                                compared(results, ReferenceAnswer.INCOMPARABLE)),
                        section(
                                "pending",
                                "Findings that may be regressions",
                                compared(results, ReferenceAnswer.PENDING)),
                        section("new", "New findings", fresh.values().stream().map(all -> describeNew(all, baseline))),
                        section("allowed", "Allowed losses and duplicates", guarantees.allowed()),
                        section(
                                "presumed",
                                "Findings that are presumed to be old",
                                compared(results, ReferenceAnswer.PRESUMED)),
                        section(
                                "pre-existing",
                                "Pre-existing findings",
                                compared(results, ReferenceAnswer.PRE_EXISTING)),
                        section(
                                "known",
                                "Known findings",
                                known.entrySet().stream()
                                        .map(all -> "matches " + all.getKey() + ": " + describe(all.getValue()))),
                        section(
                                "no longer seen",
                                "No longer seen",
                                Stream.of(String.join(", ", absent)).filter(line -> !line.isEmpty())),
                        section("compared", "Comparison with the reference", comparisonCost(results)),
                        section("unchecked", "Not checked", guarantees.unchecked()))
                .filter(section -> !section.lines.isEmpty())
                .toList());
    }

    /** Returns a line for the findings that have the same cause and evidence. */
    private static Stream<String> compared(List<RunSummary> results, ReferenceAnswer kind) {
        Map<String, List<Sighting>> byEvidence = new LinkedHashMap<>();
        for (RunSummary result : results) {
            for (ViolationGroup group : result.findings().groups()) {
                result.findings()
                        .attribution(group)
                        .filter(found ->
                                found.kind() == kind && !(group.isKnown() && result.standing(group) == Standing.KNOWN))
                        .ifPresent(found -> byEvidence
                                .computeIfAbsent(found.cause() + ": " + found.evidence(), unused -> new ArrayList<>())
                                .add(new Sighting(result, group)));
            }
        }
        return byEvidence.entrySet().stream().map(same -> same.getKey() + ": " + describe(same.getValue()));
    }

    private static Stream<String> comparisonCost(List<RunSummary> results) {
        double compared = results.stream()
                .mapToDouble(result -> result.findings().compared().seconds())
                .sum();
        double own = results.stream().mapToDouble(RunSummary::seconds).sum();
        return Stream.of(String.format(
                        Locale.ROOT,
                        "comparing took %.0f s, %.0f %% of the time of all runs",
                        compared,
                        100 * compared / (compared + own)))
                .filter(line -> compared > 0);
    }

    private static FindingSection section(String label, String title, Stream<String> lines) {
        return new FindingSection(label, title, lines.map(Printable::line).toList());
    }

    private static String describeNew(List<Sighting> sightings, Baseline baseline) {
        RunSummary first = sightings.get(0).result;
        Signature signature = sightings.get(0).group.signature();
        Optional<String> advice = baseline.resemblance(signature, first.key().scenario(), first.provenance())
                .or(() -> sightings.stream()
                        .map(sighting -> sighting.result.runPath())
                        .filter(path -> !path.isEmpty())
                        .findFirst()
                        .map(path -> "to accept it: sunder baseline add " + HtmlTemplates.shellQuote(path)
                                + " --ticket ID"));
        return describe(sightings) + "; " + commonFacts(sightings).describeFacts()
                + advice.map(text -> "; " + text).orElse("");
    }

    /** Returns the first signature, without the circumstances that some of the others lack. */
    private static Signature commonFacts(List<Sighting> sightings) {
        Signature first = sightings.get(0).group.signature();
        Set<Fact> facts = new HashSet<>(first.facts());
        sightings.forEach(sighting -> facts.retainAll(sighting.group.signature().facts()));
        return first.with(first.anomaly(), facts);
    }

    /** Returns a text such as {@code duplicate 12, in 2 runs (episode 4, episode 9)}. */
    private static String describe(List<Sighting> sightings) {
        Map<String, Long> violations = new LinkedHashMap<>();
        sightings.forEach(sighting ->
                violations.merge(sighting.group.signature().anomaly().json(), sighting.group.count(), Long::sum));
        List<String> keys = sightings.stream()
                .map(sighting -> sighting.result.key().toString())
                .distinct()
                .toList();
        return RunSummary.describe(violations) + ", in " + keys.size() + (keys.size() == 1 ? " run (" : " runs (")
                + keys.stream().limit(MAX_NAMED_RUNS).collect(Collectors.joining(", "))
                + (keys.size() > MAX_NAMED_RUNS ? ", ...)" : ")");
    }

    /** Returns the lines for the terminal, each with the label of its section. */
    public List<String> lines() {
        return sections.stream()
                .flatMap(section ->
                        section.lines.stream().map(line -> String.format(Locale.ROOT, "%-9s  %s", section.label, line)))
                .toList();
    }

    /** Returns the sections as Markdown. Indented lines are code there, so they need no escaping. */
    String markdown() {
        return sections.stream()
                .map(section -> "### " + section.title + "\n\n"
                        + String.join("\n", section.lines).indent(4) + "\n")
                .collect(Collectors.joining());
    }
}
