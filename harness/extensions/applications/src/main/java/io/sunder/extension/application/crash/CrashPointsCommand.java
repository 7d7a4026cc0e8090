package io.sunder.extension.application.crash;

import io.sunder.extension.application.crash.CrashSweep.Conclusion;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.cli.RunOutput;
import io.sunder.harness.cli.Subcommand;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.RunOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.report.CrashPointSummary;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.Warning.Advice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder crash-points}: finds where a crash of an application loses or duplicates results. */
@Command(
        name = "crash-points",
        description = {
            "Finds where a crash of your application loses or repeats work.",
            "It runs the application once, with a backlog and slow sends in place of the scenario's faults. It then repeats"
                    + " that run with a crash before and after each effect of one cycle. A java command is simulated if possible.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder crash-points billing.yaml",
            "  sunder crash-points billing.yaml --runtime process --keep-faults",
            "",
            "Exit code: 1 if there is an unsafe window, or the first run is invalid; else 255 after a harness error;",
            "else 2 if a point is undecided, or a program, call site or destination was never tried; else 0."
        })
public final class CrashPointsCommand implements Callable<Integer>, Subcommand {

    @Parameters(
            paramLabel = "SCENARIO",
            description = "The scenario of an application, or the run of an interrupted command, which then continues.")
    private String scenario = "";

    @Option(names = "--all", description = "Try every point, and not only those of one cycle.")
    private boolean all;

    @Option(
            names = "--keep-faults",
            description = "Inject the scenario's faults, in place of a backlog and slow sends.")
    private boolean keepFaults;

    @Option(names = "--json", description = "Print the result as JSON, and all other output to standard error.")
    private boolean json;

    @Mixin
    private RunOptions options = new RunOptions();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Override
    public Integer call() throws InterruptedException {
        Runtimes.all().forEach(ClusterRuntime::expectFewRuns);
        try (Console console = verbosity.open(json);
                GracefulShutdown shutdown = new GracefulShutdown()) {
            Path directory = Path.of(scenario);
            if (!Files.isDirectory(directory)) {
                RunResult first = runWithoutCrash(shutdown.runs(), console);
                List<RunCriterion> run = List.of(RunCriterion.of(first.verdict()));
                Decision withoutCrash = Decision.of(keepFaults ? options.withSkipped(run) : run);
                if (withoutCrash.result() != Result.PASSED) {
                    console.note(
                            Advice.ALSO_DECIDED.of("no crash was tried, because the run is not valid without one"));
                    new RunOutput(console, first, withoutCrash).printVerdict();
                    RunOutput.printSequel(console, first.directory(), first.verdict());
                    return shutdown.exitWith(ExitCode.of(withoutCrash));
                }
                directory = first.directory().path();
            } else if (!options.overrides().isEmpty()) {
                throw new UsageException("a run continues with its own settings; to change them, name its scenario");
            }
            SavedRun saved = SavedRun.open(directory.toString(), directory, options.trust.policy(), Overrides.NONE);
            saved.runtime().prepare(console);
            CrashSweep sweep = new CrashSweep(saved, all, new ParallelRunner(shutdown.runs()), console);
            Optional<Conclusion> conclusion = sweep.execute();
            if (conclusion.isEmpty()) {
                Decision stopped = Decision.of(List.of(new Criterion.Untested("stopped before all points were tried")));
                String again = "crash-points " + NextCommands.word(directory) + (all ? " --all" : "");
                console.conclude(stopped.summary().addNext(NextCommands.command(again), "continues"));
                return shutdown.exitWith(ExitCode.of(stopped));
            }
            print(conclusion.get(), RunDirectory.of(saved.directory()), sweep, console);
            return shutdown.exitWith(ExitCode.of(conclusion.get().decision()));
        }
    }

    private RunResult runWithoutCrash(OngoingRuns runs, Console console) throws InterruptedException {
        Scenario written = options.parse(scenario, ScenarioLibrary.resolve(scenario));
        if (options.hasNemesis() && !keepFaults) {
            throw new UsageException(
                    "--nemesis needs --keep-faults; otherwise a backlog and slow sends replace all faults");
        }
        RunSettings settings = settings(written, options.runtime.choice(), SweepSchedule.SLOW_TIME);
        if (options.runtime.choice().runtime().isEmpty()) {
            settings = simulated(written, console).orElse(settings);
        }
        Validation.require(settings);
        settings.runtime().prepare(console);
        console.print(
                "scenario  " + written.name() + " on " + settings.cluster().target()
                        + settings.runtime().qualifier().map(" "::concat).orElse("") + ", first without a crash");
        Consumer<RunDirectory> announce =
                created -> console.print("run       " + NextCommands.relative(created.path()));
        RunResult result = runs.execute(settings, announce);
        if (result.verdict().outcome() != Outcome.VALID
                || !CrashSweep.needsLongerSlowSends(settings.scenario(), result.directory())) {
            return result;
        }
        console.note(Advice.METHOD.of("the application rarely commits offsets, so its sends must be slow for longer"));
        return runs.execute(
                settings(written, options.runtime.choice().on(settings.runtime()), SweepSchedule.LONG_SLOW_TIME),
                announce);
    }

    private Optional<RunSettings> simulated(Scenario written, Console console) {
        Optional<String> obstacle;
        try {
            RunSettings settings =
                    settings(written, options.runtime.choice().on(Runtimes.forExactReplay()), SweepSchedule.SLOW_TIME);
            Validation.require(settings);
            obstacle = Runtimes.forExactReplay().whyUnavailable(console::progress);
            if (obstacle.isEmpty()) {
                return Optional.of(settings);
            }
        } catch (ScenarioException | UsageException e) {
            obstacle = Optional.of("this application cannot be simulated, and --runtime simulation says why");
        }
        console.note(Advice.METHOD.of("using real nodes, which takes longer than simulation: " + obstacle.get()));
        return Optional.empty();
    }

    private RunSettings settings(Scenario written, RuntimeChoice choice, Duration slowTime) {
        ApplicationSpec application = CrashSweep.applicationOf(written);
        Scenario swept = keepFaults
                ? written
                : SweepSchedule.replacingFaults(
                        written, application, choice.orDefault().replaysExactly(), slowTime);
        return options.settings(swept, choice);
    }

    private void print(Conclusion conclusion, RunDirectory run, CrashSweep sweep, Console console) {
        CrashPointSummary summary = conclusion.summary();
        console.conclude(conclusion.decision().summary());
        summary.lines().forEach(console::result);
        console.verbatim(console.render(TerminalSummary.sequel()
                .addPath("report", NextCommands.relative(run.report()))
                .addPath("junit", NextCommands.relative(sweep.junitFile()))));
        if (json) {
            System.out.println(summary.json());
        }
    }
}
