package io.sunder.harness.cli;

import io.sunder.harness.cli.option.Converters;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.RunOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.cli.up.UpListener;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runner.ScenarioRunner;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.workloads.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code sunder up}: starts a cluster with fault injection for the user's own programs. */
@Command(
        name = "up",
        customSynopsis = "sunder up [OPTIONS] [SCENARIO] [-- COMMAND...]",
        description = {"Starts a cluster with faults for your own tests and tools.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder up                        stays up until 'sunder fault quit'",
            "  sunder up quickstart -- pytest   a test suite under a scenario's faults",
            "",
            "The command's environment has SUNDER_HISTORY, SUNDER_RUN, and an application's variables, such as SUNDER_BOOTSTRAP.",
            "The exit code is 1 if the command fails, otherwise that of the verdict, which is unknown if a fault was refused or your clients' writes were not checked."
        })
final class UpCommand implements Callable<Integer> {
    private static final String DEFAULT_SCENARIO = "name: up\nworkload: {producers: 1, consumers: 1, rate: 20}\n";

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "SCENARIO -- COMMAND",
            description =
                    "A scenario file or a name from the library (default: three brokers, the topic orders, no faults)."
                            + " After --, the command to run; without one, the cluster stays up, and 'sunder fault' controls it.")
    private List<String> positionals = new ArrayList<>();

    @Mixin
    private RunOptions options = new RunOptions();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Override
    public Integer call() throws InterruptedException {
        if (options.runtime.orDefault().runsInWorker()) {
            throw new UsageException("'sunder up' cannot use --runtime "
                    + options.runtime.orDefault().name()
                    + ", because your programs cannot connect to"
                    + " a simulated cluster; use --runtime process or docker");
        }
        ParseResult parsed = command.root().commandLine().getParseResult();
        List<String> program = afterDashes(parsed.originalArgs());
        List<String> named = positionals.subList(
                0, positionals.size() - afterDashes(parsed.expandedArgs()).size());
        if (named.size() > 1) {
            throw new UsageException("write -- before the command: sunder up SCENARIO -- COMMAND");
        }
        program.stream().findFirst().ifPresent(this::requireExecutable);
        options.expectOwnClients();
        Scenario written = named.isEmpty()
                ? options.parse("up", DEFAULT_SCENARIO)
                : options.parse(named.get(0), ScenarioLibrary.resolve(named.get(0)));
        if (written.workload().application().isPresent()) {
            throw new UsageException("the workload application starts its own instances; use 'sunder run'");
        }
        Console console = verbosity.open();
        Interruption stop = new Interruption();
        try (console;
                GracefulShutdown shutdown = new GracefulShutdown(stop);
                UpListener listener = new UpListener(written, program, console, stop, Clock.system())) {
            RunSettings settings = options.settings(listener.scenario());
            Console plain = console.withoutLiveStatus();
            RunReporter reporter = new RunReporter(plain, (decided, decision) -> {
                RunOutput output = new RunOutput(console, decided, decision);
                listener.describeAppended().ifPresent(output::appended);
                output.printVerdict();
                shutdown.exitWith(ExitCode.of(decision));
            });
            RunResult result = new ScenarioRunner(settings, plain, stop, Clock.system(), reporter)
                    .with(listener.clients())
                    .requiring(diagnosed -> options.withSkipped(listener.criteria(diagnosed.verdict())))
                    .execute(Instant.now(), listener);
            RunOutput.printSequel(console, result.directory(), result.verdict());
            return shutdown.exitCode();
        } catch (StoppedException e) {
            console.result("sunder: " + e.getMessage());
            return ExitCode.UNKNOWN;
        }
    }

    private static List<String> afterDashes(List<String> arguments) {
        return arguments.stream()
                .dropWhile(argument -> !argument.equals("--"))
                .skip(1)
                .toList();
    }

    /** Fails early, before a cluster is started, if the program does not exist. */
    private void requireExecutable(String program) {
        if (!(program.contains("/") ? Converters.isProgram(program) : CommandOutput.hasProgram(program))) {
            throw new UsageException(
                    "'" + program + "' is not an executable; to run a shell command, write: -- sh -c 'COMMAND'");
        }
    }
}
