package io.sunder.harness.cli;

import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.summary.CampaignHtml;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.FindingSummary;
import io.sunder.harness.campaign.summary.GitHubNotes;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.Console.ScreenLine;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.io.console.TerminalSummary.Rank;
import io.sunder.harness.report.SimulationSummary;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the progress and the summary of a campaign. */
public final class CampaignOutput implements ResultListener {
    private static final int MAX_LISTED_RUNS = 3;

    private final Console console;
    private final TimeBudget budget;
    private final IntConsumer exitCodeSoFar;
    private final List<RunSummary> results = new ArrayList<>();
    private final Map<RunKey, Duration> startTimes = new LinkedHashMap<>();
    private int done;
    private int planned;

    /** Creates a listener. After each result, {@code exitCodeSoFar} receives the exit code for an interrupt. */
    CampaignOutput(Console console, TimeBudget budget, IntConsumer exitCodeSoFar) {
        this.console = console;
        this.budget = budget;
        this.exitCodeSoFar = exitCodeSoFar;
    }

    @Override
    public void planned(List<RunSummary> earlier, int remaining) {
        results.addAll(earlier);
        planned = remaining;
        console.print("campaign   " + Plurals.counted(earlier.size() + remaining, "run")
                + (earlier.isEmpty() ? "" : ", " + earlier.size() + " of them already done"));
    }

    @Override
    public void started(PlannedRun run) {
        startTimes.put(run.key(), budget.elapsed());
    }

    @Override
    public void completed(PlannedRun plannedRun, RunSummary result) {
        startTimes.remove(plannedRun.key());
        results.add(result);
        done++;
        exitCodeSoFar.accept(exitCodeIfInterrupted(results));
        String message = result.headline().lines().findFirst().orElse("");
        boolean damaged = result.guarantees().hasAllowedDamage();
        console.print(result.result()
                .colour(damaged)
                .of(String.format(
                        Locale.ROOT,
                        "%4d/%d  %-40s %-13s %6.1f s%s%s",
                        done,
                        planned,
                        result.key(),
                        result.status(),
                        result.seconds(),
                        done == planned ? "" : "  (" + timeLeft() + ")",
                        result.result() == Result.PASSED && !result.hasOnlyKnownFindings() && !damaged
                                ? ""
                                : "  " + message)));
        result.directory()
                .flatMap(run ->
                        SimulationSummary.of(run.path(), !result.violations().isEmpty()))
                .ifPresent(summary ->
                        SimulationSummary.labelled("replayed", summary.replay()).forEach(console::print));
    }

    @Override
    public void repeating(RunSummary voided, String remark) {
        console.print("again      " + voided.key() + " is " + remark);
    }

    @Override
    public void compared(RunSummary result) {
        console.print(result.result()
                .colour(false)
                .of("compared   " + result.key() + ": " + result.findings().describeComparison()));
    }

    @Override
    public void triaging(String step) {
        console.progress(step);
    }

    @Override
    public void followedUp(RunSummary result, String remark) {
        console.print("triage     " + result.key() + ": " + remark);
    }

    @Override
    public void tick() {
        List<ScreenLine> lines = new ArrayList<>();
        lines.add(Colour.BOLD.of(Console.bar(done, planned) + " " + done + " of " + planned + " runs, "
                + Console.clock(budget.elapsed()) + (done == 0 ? "" : ", " + timeLeft())));
        results.stream()
                .collect(Collectors.groupingBy(RunSummary::result, TreeMap::new, Collectors.counting()))
                .forEach((result, count) ->
                        lines.add(result.colour(false).of("so far     " + count + " " + result.json())));
        startTimes.forEach((key, start) -> lines.add(Colour.PLAIN.of(
                "running    " + key + ", " + Console.clock(budget.elapsed().minus(start)))));
        console.progressIfSlow(
                "running " + startTimes.keySet().stream().map(RunKey::toString).collect(Collectors.joining(", ")));
        console.screen(lines);
    }

    private String timeLeft() {
        Duration needed = budget.elapsed().multipliedBy(planned - done).dividedBy(done);
        long minutes = Math.min(needed.toMinutes(), budget.remaining().toMinutes());
        return "about " + Math.max(1, minutes) + " min left";
    }

    /** Prints the summary of the campaign, hunt or merge in a directory, also for GitHub Actions. */
    public static void print(Path directory, CampaignReport report, Console console) {
        console.endPhase();
        console.print("");
        report.tested().forEach(line -> console.print("tested     " + line));
        report.remarks().forEach(console::print);
        console.print("\n" + report.groupedTable().text());
        FindingSummary findings = report.findings();
        List<String> lines = console.isVerbose() ? findings.lines() : findings.briefLines();
        if (!lines.isEmpty()) {
            console.print("\n" + String.join("\n", lines));
        }
        report.comparison().ifPresent(comparison -> console.print(comparison.text()));
        for (RunSummary result : report.unexpected()) {
            console.detail(result.key() + ": " + result.reason());
            result.details().forEach(line -> console.detail("  " + line));
        }
        GitHubNotes.annotations(report.counted(), System.getenv()).forEach(console::printWorkflowCommand);
        GitHubNotes.summarize(report, System.getenv());
        console.conclude(summary(directory, report));
    }

    private static TerminalSummary summary(Path directory, CampaignReport report) {
        TerminalSummary summary = report.decision().summary();
        report.damage().ifPresent(damage -> summary.add(Rank.ESSENTIAL, "damage", damage));
        List<RunSummary> unexpected = report.unexpected();
        summary.addAll(Rank.ESSENTIAL, "because", reasons(unexpected), MAX_LISTED_RUNS);
        summary.addAll(Rank.ESSENTIAL, "warning", report.warnings(), MAX_LISTED_RUNS);
        // An unfinished shard of a hunt counts as a missing run, even if its first episode has a result.
        int notRun = Math.max(
                report.plan().notRun(report.results()).size(),
                report.plan().entries().size() - report.results().size());
        if (notRun > 0) {
            summary.add(
                    Rank.ESSENTIAL,
                    "missing",
                    notRun + " of " + report.plan().entries().size() + " runs not done"
                            + (Merge.isMerged(directory)
                                    ? ""
                                    : "; to resume, repeat the command with --folder " + NextCommands.word(directory)));
        }
        String firstLine = report.decision().sentence();
        report.shortfalls().stream()
                .filter(reason -> !firstLine.contains(reason))
                .forEach(reason -> summary.addInFull("missing", reason));
        summary.addPath("report", NextCommands.relative(directory.resolve(CampaignHtml.FILE)));
        FindingSummary.unacceptedBugs(unexpected).entrySet().stream()
                .limit(MAX_LISTED_RUNS)
                .forEach(bug -> summary.addNext(
                        NextCommands.command(
                                "baseline add " + NextCommands.word(bug.getValue()) + " --ticket " + bug.getKey()),
                        "accept this known bug of Kafka"));
        summary.addNext(NextCommands.command("report open " + NextCommands.word(directory)), "the HTML report");
        unexpected.stream()
                .filter(result -> result.hasVerdict(Outcome.INVALID))
                .flatMap(result -> result.directory().stream())
                .findFirst()
                .ifPresent(run -> summary.addNext(
                        NextCommands.command("explain " + NextCommands.word(run.path())), "the first violation"));
        unexpected.stream()
                .flatMap(result -> result.directory().stream())
                .map(RunDirectory::shrunk)
                .filter(Files::exists)
                .findFirst()
                .ifPresent(file -> summary.addPath("shrunk", NextCommands.relative(file)));
        return summary;
    }

    /**
     * Explains the worst result, and each different one that has no line among the findings, such as a harness error.
     */
    private static List<String> reasons(List<RunSummary> unexpected) {
        Set<String> listed = new HashSet<>();
        List<String> reasons = new ArrayList<>();
        for (RunSummary result : unexpected) {
            String reason = result.reason().lines().findFirst().orElse("");
            boolean hasCause = !result.newFindings().isEmpty()
                    || FindingCause.ofCluster(result).isPresent();
            if ((reasons.isEmpty() || !hasCause) && listed.add(Signature.withoutNumbers(reason))) {
                reasons.add(result.key() + ": " + reason);
            }
        }
        return reasons;
    }

    /** Returns the exit code of a job that ends with these results, before its summary. */
    public static int exitCodeIfInterrupted(List<RunSummary> results) {
        Stream<Criterion> rest = Stream.of(new Criterion.Untested("the job was interrupted"));
        return ExitCode.of(Decision.of(
                Stream.concat(results.stream().map(RunSummary::criterion), rest).toList()));
    }
}
