package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CauseSummary.Group;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.histories.verdict.Printable;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
     * @param maxBriefLines how many of its lines the last screen of a job has
     */
    public record FindingSection(String label, String title, List<String> lines, int maxBriefLines) {
        private FindingSection briefly(int maximum) {
            return new FindingSection(label, title, lines, maximum);
        }

        private Stream<String> labelled(int maximum) {
            int shown = Math.min(maximum, lines.size());
            String more = shown < lines.size() ? " (and " + (lines.size() - shown) + " more)" : "";
            return IntStream.range(0, shown)
                    .mapToObj(i ->
                            String.format(Locale.ROOT, "%-9s  %s%s", label, lines.get(i), i == shown - 1 ? more : ""));
        }
    }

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
        List<CauseSummary> fresh =
                causes.stream().filter(cause -> cause.group() == Group.NEW).toList();
        GuaranteeSummary guarantees = new GuaranteeSummary(results);
        Function<Group, Stream<String>> lines =
                group -> causes.stream().filter(cause -> cause.group() == group).map(CauseSummary::line);
        return new FindingSummary(Stream.of(
                        section("regression", "Regressions", lines.apply(Group.REGRESSION)),
                        section("new", "New findings", lines.apply(Group.NEW)),
                        section("pending", "Findings that may be regressions", lines.apply(Group.PENDING)),
                        section("stalled", "Clusters that did not start or recover", lines.apply(Group.STALLED)),
                        section("allowed", "Allowed losses and duplicates", guarantees.allowed())
                                .briefly(3),
                        section("presumed", "Findings that are presumed to be old", lines.apply(Group.PRESUMED)),
                        section("pre-existing", "Pre-existing findings", lines.apply(Group.PRE_EXISTING)),
                        section("known", "Known findings", lines.apply(Group.KNOWN)),
                        section(
                                "no longer seen",
                                "No longer seen",
                                Stream.of(String.join(", ", absent)).filter(line -> !line.isEmpty())),
                        section("baseline", "Similar known bugs", resemblances(fresh, baseline))
                                .briefly(2),
                        section("baseline", "Accepting a known bug", acceptances(fresh, true))
                                .briefly(0),
                        section(
                                "baseline",
                                "Accepting a finding",
                                acceptances(fresh, false).limit(1)),
                        section("triage", "Triage", triageCost(results)).briefly(0),
                        section("unchecked", "Not checked", guarantees.unchecked()))
                .filter(section -> !section.lines.isEmpty())
                .toList());
    }

    private static Stream<String> resemblances(List<CauseSummary> fresh, Baseline baseline) {
        return fresh.stream().flatMap(cause -> {
            RunSummary run = cause.example();
            return baseline
                    .resemblance(cause.signature().orElseThrow(), run.key().testedScenario(), run.provenance())
                    .map(text -> (text.contains(cause.name()) ? "a new finding" : cause.name()) + " " + text)
                    .stream();
        });
    }

    /** Gives the command that accepts each cause that is, or is not, a recognized bug. */
    private static Stream<String> acceptances(List<CauseSummary> fresh, boolean recognized) {
        return fresh.stream()
                .filter(cause -> cause.bug().isPresent() == recognized)
                .flatMap(cause -> cause.example().directory().stream()
                        .map(run ->
                                "to accept " + cause.bug().map("only "::concat).orElse("a finding")
                                        + ": sunder baseline add " + HtmlTemplates.shellWord(run.path())
                                        + " --ticket " + cause.bug().orElse("ID")));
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
        return new FindingSection(label, title, lines.map(Printable::line).toList(), Integer.MAX_VALUE);
    }

    /** Returns the lines for the terminal, each with the label of its section. */
    public List<String> lines() {
        return sections.stream()
                .flatMap(section -> section.labelled(Integer.MAX_VALUE))
                .toList();
    }

    /** Like {@link #lines}, with every cause, but without most of what only adds to one. */
    public List<String> briefLines() {
        return sections.stream()
                .flatMap(section -> section.labelled(section.maxBriefLines))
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
