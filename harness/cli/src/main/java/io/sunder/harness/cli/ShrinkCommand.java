package io.sunder.harness.cli;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.shrink.OtherResults;
import io.sunder.harness.campaign.shrink.ShrinkDirectory;
import io.sunder.harness.campaign.shrink.ShrinkListener;
import io.sunder.harness.campaign.shrink.ShrinkReport;
import io.sunder.harness.campaign.shrink.ShrinkResult;
import io.sunder.harness.campaign.shrink.ShrinkTask;
import io.sunder.harness.cli.ReplayCommand.ReplayOptions;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.io.console.TerminalSummary.Rank;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.AnomalySelector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sunder shrink}: finds the smallest scenario that reproduces the anomaly of a run. */
@Command(
        name = "shrink",
        description = {
            "Finds out which faults and settings the anomaly of a run needs.",
            "It answers needed, not needed or not tried for each, and writes your scenario file without those that are",
            "not needed. In a generated scenario, it also reduces the load. Repeat the command to resume.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder shrink latest",
            "  sunder shrink store/my-scenario/20261202T165412.878Z --budget 2h --times 10",
            "",
            "RUN is a run directory, or its name in the store. A smaller scenario is kept if its rate is not lower than",
            "the original's (Fisher's exact test, one-sided, level 0.5). In simulation, it is kept if it shows the",
            "anomaly, and the result is a scenario with a seed that replays exactly. Without --runtime, the search is",
            "simulated if that shows the anomaly, and its result is the smallest scenario that also fails on real nodes.",
            "Exit code: 0 the search is complete; 2 the budget was used up, the command was stopped, or the anomaly was",
            "           not reproduced; 1 a run of the search has shown another violation, and was kept;",
            "           254 no such run, or the run has no anomaly; 255 harness error."
        })
final class ShrinkCommand implements Callable<Integer> {
    @Mixin
    private ReplayOptions options = new ReplayOptions();

    @Option(names = "--budget", paramLabel = "TIME", description = "Maximum duration of this call (default: 30m).")
    private Duration budget = Duration.ofMinutes(30);

    @Option(
            names = "--times",
            paramLabel = "N",
            description =
                    "Number of runs of the original, at least 3 on real nodes, and the maximum per candidate. The result is confirmed by"
                            + " up to twice as many. In simulation: the number of seeds per candidate for a rare race (default: ${DEFAULT-VALUE}).")
    private int times = 5;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "The directory for runs and results (default: shrink-ANOMALY in the run directory).")
    private Optional<Path> folder = Optional.empty();

    @Mixin
    private SharedOptions.Fresh fresh = new SharedOptions.Fresh();

    @Mixin
    private SharedOptions.BaselineOption baseline = new SharedOptions.BaselineOption();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Override
    public Integer call() throws InterruptedException {
        ShrinkTask task = task();
        ShrinkDirectory directory = new ShrinkDirectory(folder.orElseGet(() -> defaultFolder(task)));
        try (Console console = verbosity.open();
                GracefulShutdown shutdown = new GracefulShutdown()) {
            console.print("shrink    " + NextCommands.relative(task.run().directory()) + ", for "
                    + task.anomaly().json());
            if (!budget.isZero()) {
                options.prepare(task.run(), console);
            }
            OtherResults others = new OtherResults(directory, task.run(), baseline.read(), fresh.enabled);
            ParallelRunner runner = others.watch(new ParallelRunner(shutdown.runs()), task.original());
            TimeBudget time = new TimeBudget(budget);
            Symptom symptom = task.run().symptom(task.anomaly());
            ShrinkListener progress = new ShrinkProgress(console);
            boolean isReal = task.run().runtime().hasRealNodes();
            boolean isChosen = options.runtime.choice().runtime().isPresent();
            Optional<ShrinkTask> simulated = isReal && !isChosen && (fresh.enabled || !task.hasStartedIn(directory))
                    ? task.inSimulation(console::progress)
                    : Optional.empty();
            if (simulated.isPresent()) {
                console.print("          in simulation first; with --runtime, the search stays on real nodes");
                simulated.get().run().runtime().prepare(console);
                console.progress("starting the first run");
                ShrinkReport report = simulated
                        .get()
                        .shrink(symptom, runner, List.of(task.run()), directory, fresh.enabled, time, progress);
                if (report.history().isPresent() || runner.isStopped()) {
                    return shutdown.exitWith(conclude(report, true, others.save(), directory, console));
                }
                console.print("          not shown in simulation; searching on real nodes");
            }
            List<SavedRun> real = isReal || isChosen ? List.of() : onRealNodes(task.run(), console);
            console.progress("starting the first run");
            boolean anew = fresh.enabled || simulated.isPresent();
            ShrinkReport report = task.shrink(symptom, runner, real, directory, anew, time, progress);
            return shutdown.exitWith(conclude(report, isReal, others.save(), directory, console));
        }
    }

    /** Returns a simulated run on each real runtime that this machine has, containers first. */
    private static List<SavedRun> onRealNodes(SavedRun run, Console console) {
        return Runtimes.all().stream()
                .filter(runtime -> runtime.hasRealNodes()
                        && runtime.whyUnavailable(console::progress).isEmpty())
                .sorted(Comparator.comparing(runtime -> !runtime.mayUseImages()))
                .map(run::on)
                .toList();
    }

    /**
     * Prints the result, and returns the exit code. If the original run used real nodes, the shrinking is unfinished
     * until its result has been confirmed on real nodes.
     */
    private static int conclude(
            ShrinkReport report, boolean isReal, List<RunSummary> others, ShrinkDirectory directory, Console console) {
        console.print("");
        console.print(report.summary());
        ShrinkResult result = report.result();
        Optional<String> unfinished = result.unfinished()
                .or(() -> isReal && !report.confirmed()
                        ? Optional.of(
                                "the simulated result is not confirmed; with --runtime and --fresh, the search stays on real nodes")
                        : Optional.empty());
        List<Criterion> criteria =
                new ArrayList<>(others.stream().map(RunSummary::criterion).toList());
        criteria.add(unfinished
                .<Criterion>map(Criterion.Untested::new)
                .orElse(new Criterion.Check(
                        "the smallest scenario that was found for "
                                + report.task().anomaly().json(),
                        1,
                        0)));
        Decision decision = Decision.of(criteria);
        TerminalSummary summary = switch (decision.result()) {
            case PASSED -> new TerminalSummary(Colour.GREEN, "SHRUNK", decision.sentence());
            case PENDING, UNKNOWN ->
                new TerminalSummary(Colour.YELLOW, "UNFINISHED", unfinished.orElse(decision.sentence()));
            case ERROR, FAILED -> decision.summary();
        };
        for (RunSummary other : others) {
            summary.add(Rank.ESSENTIAL, "found", "while shrinking: " + other.headline());
            other.directory().ifPresent(run -> summary.addPath("kept", NextCommands.relative(run.path())));
        }
        if (result.smallest().isEmpty()
                || (result.unfinished().isPresent() && report.history().isPresent())) {
            summary.add(Rank.ESSENTIAL, "resume", "run the command again");
        }
        report.history()
                .ifPresent(history -> summary.add(Rank.ESSENTIAL, "evidence", report.evidence())
                        .addPath("history", NextCommands.relative(history))
                        .addPath("report", NextCommands.relative(directory.summary()))
                        .addNext(report.command(), "run it"));
        console.conclude(summary);
        return ExitCode.of(decision);
    }

    /** The run may have been downloaded, so its author must not be able to redirect the results. */
    private static Path defaultFolder(ShrinkTask task) {
        Path path = task.run().directory().resolve("shrink-" + task.anomaly().json());
        if (Files.isSymbolicLink(path)) {
            throw new UsageException(path + " is a link; remove it, or choose another directory with --folder");
        }
        return path;
    }

    private ShrinkTask task() {
        UsageException.requireAtLeast(1, "--times", times);
        if (options.anomalies.size() > 1) {
            throw new UsageException("shrink takes only one --anomaly");
        }
        SavedRun saved = options.open();
        List<AnomalySelector> anomalies = saved.select(options.anomalies);
        if (anomalies.isEmpty()) {
            throw new UsageException(saved.directory() + " is "
                    + saved.outcome().json() + ": there is no violation, loss or duplicate to reproduce");
        }
        int jobs = Runtimes.findForExactReplay()
                .map(runtime -> runtime.parallelism().orElse(1))
                .orElse(1);
        Optional<Scenario> written =
                options.exact ? Optional.empty() : saved.written(options.trust.policy(), options.overrides());
        return new ShrinkTask(saved, written, anomalies.get(0), options.exact, times, jobs);
    }

    private record ShrinkProgress(Console console) implements ShrinkListener {
        @Override
        public void completed(RunSummary result, Proportion rate, Duration remaining) {
            long seconds = Math.max(0, remaining.toSeconds());
            console.detail(("run       " + result.status() + "  " + result.message()).stripTrailing());
            console.progress(String.format(
                    Locale.ROOT,
                    "last run %s in %.0f s, shown %d of %d; %s left",
                    result.status(),
                    result.seconds(),
                    rate.hits(),
                    rate.runs(),
                    seconds >= 120 ? (seconds + 30) / 60 + " min" : seconds + " s"));
        }

        @Override
        public void decided(ShrinkResult.Decision decision) {
            console.detail(ShrinkReport.row(decision));
        }
    }
}
