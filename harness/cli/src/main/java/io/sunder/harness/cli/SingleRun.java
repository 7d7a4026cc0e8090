package io.sunder.harness.cli;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.FindingSummary;
import io.sunder.harness.cli.option.DebugOptions;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.OptionGroup;
import io.sunder.harness.cli.option.RunOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runner.ScenarioRunner;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.MatrixAxis;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.ReproducedBug;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.history.SunderException;
import io.sunder.workloads.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The form of {@code sunder run} that runs one scenario once, on a new cluster, and prints the verdict. */
final class SingleRun {
    private final CommandSpec command;
    private final String scenario;
    private final Function<String, List<MatrixCell>> reader;
    private final RunOptions options;
    private final Options own;
    private final VerbosityOptions verbosity;

    /** The options that a campaign does not have. */
    static final class Options implements OptionGroup {
        @Option(
                names = "--keep-data",
                description =
                        "Keep and dump the brokers' log segments in full, whatever their size. On an existing cluster, keep the run's topics.")
        private boolean keepData;

        @Option(
                names = "--print",
                description = "Validate the scenario, apply the options, and print it as YAML without running it.")
        boolean print;

        @Option(
                names = "--watch",
                description = "Run the scenario again, with the same seed, whenever its file is saved. Ctrl-C ends the"
                        + " command, with the exit code of the last try.")
        boolean watch;

        @Mixin
        DebugOptions debug = new DebugOptions();

        @Override
        public String form() {
            return "a single run";
        }
    }

    /** Creates a run of a file or of a name in the library. The reader gives its current cells. */
    SingleRun(
            CommandSpec command,
            String scenario,
            Function<String, List<MatrixCell>> reader,
            RunOptions options,
            Options own,
            VerbosityOptions verbosity) {
        this.command = command;
        this.scenario = scenario;
        this.reader = reader;
        this.options = options;
        this.own = own;
        this.verbosity = verbosity;
    }

    /** Runs, watches or prints the scenario, and returns the exit code. */
    int run(Baseline known) throws InterruptedException {
        if (own.watch) {
            return watch(known);
        }
        if (own.print && reader.apply(scenario).size() > 1 && !hasEdits()) {
            List<MatrixCell> cells = reader.apply(scenario);
            MatrixCell.forEach(cells, cell -> DryRun.validate(cell, resolve(cell)));
            System.out.print(cells.getFirst().text());
            return ExitCode.VALID;
        }
        MatrixCell cell = onlyCell();
        RunSettings settings = resolve(cell);
        if (own.print) {
            DryRun.validate(cell, settings);
            System.out.print(printed(settings.scenario()));
            return ExitCode.VALID;
        }
        settings.runtime().expectFewRuns();
        Interruption stop = new Interruption();
        try (Console console = verbosity.open();
                GracefulShutdown shutdown = new GracefulShutdown(stop)) {
            return execute(settings, known, console, stop, shutdown);
        }
    }

    private boolean hasEdits() {
        ParseResult parsed = command.commandLine().getParseResult();
        return !options.overrides().isEmpty()
                || parsed.hasMatchedOption(MatrixAxis.OPTION)
                || parsed.hasMatchedOption("--adapt");
    }

    private MatrixCell onlyCell() {
        List<MatrixCell> cells = reader.apply(scenario);
        if (cells.size() > 1) {
            String choice = cells.getFirst().coordinates().values().keySet().stream()
                    .map(key -> " " + MatrixAxis.OPTION + " " + key + "=VALUE")
                    .collect(Collectors.joining());
            throw new UsageException((own.print ? "--print with options" : "--watch") + " needs one scenario, but "
                    + scenario + " has " + cells.size() + " cells; choose one with" + choice);
        }
        return cells.getFirst();
    }

    private RunSettings resolve(MatrixCell cell) {
        Scenario parsed = options.parse(cell);
        return own.debug.applyTo(options.settings(own.print ? parsed : asRun(parsed)));
    }

    /** Omits what a recorded schedule says about its run, such as the runtime, because only a replay uses that. */
    private static String printed(Scenario scenario) {
        return scenario.document().at("run").isPresent()
                ? ScenarioWriter.text(scenario)
                : scenario.document().uneditedText().orElseGet(() -> ScenarioWriter.file(scenario));
    }

    /** Runs the scenario now and after each save, until a signal arrives. A save does not abort the current run. */
    private int watch(Baseline known) throws InterruptedException {
        Path file = fileToWatch();
        WatchedFile watched = new WatchedFile(file);
        Interruption stop = new Interruption();
        try (Console console = verbosity.open();
                GracefulShutdown shutdown = new GracefulShutdown(stop)) {
            do {
                shutdown.exitWith(ExitCode.UNKNOWN);
                Runtimes.all().forEach(ClusterRuntime::forgetLocalBuilds);
                options.forgetFiles();
                try {
                    execute(resolve(onlyCell()), known, console, stop, shutdown);
                } catch (SunderException e) {
                    console.endPhase();
                    System.err.println("sunder: " + e.getMessage());
                    shutdown.exitWith(ExitCode.of(e));
                }
                if (!stop.isRequested()) {
                    console.print("\nwatching  " + scenario + "; save it to run it again, or press Ctrl-C\n");
                }
            } while (watched.awaitSave(stop));
            int last = shutdown.exitCode();
            return shutdown.exitWith(watched.hasUnreportedSave() ? ExitCode.worse(last, ExitCode.UNKNOWN) : last);
        }
    }

    private Path fileToWatch() {
        Path file = Path.of(scenario);
        if (!Files.isRegularFile(file)) {
            throw new UsageException("--watch needs a scenario file, but " + scenario
                    + (ScenarioLibrary.text(scenario).isPresent()
                            ? " is in the library; copy it with: "
                                    + NextCommands.command("run " + scenario + " --print > my.yaml")
                            : " is not a file"));
        }
        return file;
    }

    /** Runs the scenario. The output and the exit code are produced here, before a signal may end the JVM. */
    private int execute(
            RunSettings settings, Baseline known, Console console, Interruption stop, GracefulShutdown shutdown)
            throws InterruptedException {
        console.detail("scenario  " + settings.scenario().name() + " on "
                + settings.cluster().target() + ", seed " + settings.scenario().seed());
        own.debug.announce(console);
        try {
            RunReporter reporter = new RunReporter(console, (decided, decision) -> {
                printVerdict(settings, decided, decision, known, console);
                shutdown.exitWith(ExitCode.of(decision));
            });
            RunResult result = new ScenarioRunner(settings, console, stop, Clock.system(), reporter)
                    .keepingData(own.keepData)
                    .requiring(
                            diagnosed -> options.withSkipped(List.of(criterion(settings.scenario(), diagnosed, known))))
                    .execute(Instant.now());
            RunOutput.printSequel(console, result.directory(), result.verdict());
            return shutdown.exitCode();
        } catch (StoppedException e) {
            console.result("sunder: " + e.getMessage());
            return shutdown.exitWith(ExitCode.UNKNOWN);
        } catch (RuntimeException e) {
            shutdown.exitWith(ExitCode.HARNESS);
            if (stop.isRequested()) {
                console.result("sunder: " + e.getMessage());
            }
            throw e;
        }
    }

    /** Returns the criterion of the run, in which the baseline has marked the known violations. */
    private static RunCriterion criterion(Scenario tested, RunResult result, Baseline known) {
        List<ViolationGroup> violations = known.classify(
                result.violations(), tested.name(), result.verdict().provenance());
        return RunCriterion.of(result.verdict(), tested.expected(), violations);
    }

    private void printVerdict(
            RunSettings settings, RunResult result, Decision decision, Baseline known, Console console) {
        Scenario tested = settings.scenario();
        RunOutput output = new RunOutput(console, result, decision);
        ReproducedBug.of(settings.scenario().document()).ifPresent(bug -> output.reproducing(bug, result.directory()));
        tested.takenFrom().ifPresent(output::takenFrom);
        if (console.isVerbose()) { // lists the findings by cause, as a campaign does
            RunSummary listed = RunSummary.of(PlannedRun.of(settings).key(), tested.expected(), result);
            FindingSummary.of(List.of(listed.against(known)), known).lines().forEach(console::detail);
        }
        output.expecting(tested.expected())
                .comparing(criterion(tested, result, known), tested.name(), known)
                .printVerdict();
    }

    /** Prepends the command line to the scenario, so that the run directory records what was run. */
    private Scenario asRun(Scenario parsed) {
        List<String> arguments = command.commandLine().getParseResult().originalArgs().stream()
                .map(SecretSettings::masked)
                .toList();
        return arguments.isEmpty()
                ? parsed
                : parsed.document()
                        .withHeading("as run by: sunder " + String.join(" ", arguments))
                        .compile();
    }
}
