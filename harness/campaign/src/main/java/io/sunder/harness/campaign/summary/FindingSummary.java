package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CauseSummary.Group;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.histories.verdict.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The findings of some results in sections, the worst first, with one line for each cause. A
 * section without lines is omitted.
 *
 * @param sections the template {@code campaign.html} reads them
 */
public record FindingSummary(List<FindingSection> sections) {

    /**
     * One group of findings.
     *
     * @param label its name on the terminal
     * @param title its heading in a document
     */
    public record FindingSection(String label, String title, List<String> lines) {}

    /** Groups results to which the baseline has been applied: new findings by cause, and known ones by ticket. */
    public static FindingSummary of(List<RunSummary> results, Baseline baseline) {
        return of(results, baseline, Set.of());
    }

    /** Like {@link #of(List, Baseline)}, and lists those tickets of an earlier campaign that no result has. */
    static FindingSummary of(List<RunSummary> results, Baseline baseline, Set<String> earlierTickets) {
        List<CauseSummary> causes = CauseSummary.of(results);
        Set<String> known =
                results.stream().flatMap(result -> result.tickets().stream()).collect(Collectors.toSet());
        List<String> absent = earlierTickets.stream()
                .filter(ticket -> !known.contains(ticket))
                .sorted()
                .toList();
        GuaranteeSummary guarantees = new GuaranteeSummary(results);
        Function<Group, Stream<String>> lines =
                group -> causes.stream().filter(cause -> cause.group() == group).map(CauseSummary::line);
        return new FindingSummary(Stream.of(
                        section("regression", "Regressions", lines.apply(Group.REGRESSION)),
                        section("new", "New findings", lines.apply(Group.NEW)),
                        section("pending", "Findings that may be regressions", lines.apply(Group.PENDING)),
                        section("stalled", "Clusters that did not start or recover", lines.apply(Group.STALLED)),
                        section("allowed", "Allowed losses and duplicates", guarantees.allowed()),
                        section("presumed", "Findings that are presumed to be old", lines.apply(Group.PRESUMED)),
                        section("pre-existing", "Pre-existing findings", lines.apply(Group.PRE_EXISTING)),
                        section("known", "Known findings", lines.apply(Group.KNOWN)),
                        section(
                                "no longer seen",
                                "No longer seen",
                                Stream.of(String.join(", ", absent)).filter(line -> !line.isEmpty())),
                        section("baseline", "Accepting a finding", advice(causes, baseline)),
                        section("triage", "Triage", triageCost(results)),
                        section("unchecked", "Not checked", guarantees.unchecked()))
                .filter(section -> !section.lines.isEmpty())
                .toList());
    }

    /**
     * Names the known bugs that new findings resemble. Gives the command that accepts each recognized bug, and the
     * worst of the other findings.
     */
    private static Stream<String> advice(List<CauseSummary> causes, Baseline baseline) {
        List<String> lines = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (CauseSummary cause : causes) {
            if (cause.group() == Group.NEW) {
                RunSummary run = cause.example();
                baseline.resemblance(cause.signature().orElseThrow(), run.key().testedScenario(), run.provenance())
                        .ifPresent(text -> lines.add(cause.name() + " " + text));
                run.directory()
                        .ifPresent(directory -> (cause.bug().isPresent() ? lines : others)
                                .add("to accept "
                                        + cause.bug().map("only "::concat).orElse("a finding")
                                        + ": sunder baseline add " + HtmlTemplates.shellWord(directory.path())
                                        + " --ticket " + cause.bug().orElse("ID")));
            }
        }
        return Stream.concat(lines.stream(), others.stream().limit(1));
    }

    /** Returns a saved run for each recognized bug that nothing has accepted, by its ticket and the worst first. */
    public static Map<String, Path> unacceptedBugs(List<RunSummary> results) {
        Map<String, Path> runs = new LinkedHashMap<>();
        for (CauseSummary cause : CauseSummary.of(results)) {
            if (cause.group() == Group.NEW) {
                cause.bug().ifPresent(bug -> cause.example().directory().ifPresent(run -> runs.put(bug, run.path())));
            }
        }
        return runs;
    }

    private static Stream<String> triageCost(List<RunSummary> results) {
        double triage = results.stream()
                .mapToDouble(result -> result.findings().triageSeconds())
                .sum();
        double own = results.stream().mapToDouble(RunSummary::seconds).sum();
        return Stream.of(String.format(
                        Locale.ROOT,
                        "comparing, shrinking and confirming took %.0f s, %.0f %% of the time of all runs",
                        triage,
                        100 * triage / (triage + own)))
                .filter(line -> triage > 0);
    }

    private static FindingSection section(String label, String title, Stream<String> lines) {
        return new FindingSection(label, title, lines.map(Printable::line).toList());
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
