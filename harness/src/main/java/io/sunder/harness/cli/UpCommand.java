package io.sunder.harness.cli;

import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.Interruption;
import io.sunder.harness.run.Interruption.StoppedException;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.up.UpScript;
import io.sunder.histories.verdict.VerdictText;
import io.sunder.workloads.client.Clock;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code sunder up}: a cluster under faults for somebody's own programs. */
@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        customSynopsis = "sunder up [OPTIONS] [SCENARIO] [-- COMMAND...]",
        description = {"Starts a cluster under faults for your own tests and tools.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder up                        stays up; type 'kill leader(orders-0)'",
            "  sunder up quickstart -- pytest   a test suite under a scenario's faults",
            "",
            "The command gets SUNDER_BOOTSTRAP, SUNDER_HISTORY and SUNDER_RUN.",
            "The exit code is 1 if it fails, else that of the verdict."
        })
final class UpCommand implements Callable<Integer> {
    private static final String QUIET = "name: up\nworkload: {producers: 1, consumers: 1, rate: 20}\n";

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "SCENARIO -- COMMAND",
            description =
                    "A scenario file or a name from the library (default: three brokers, the topic orders, no faults)."
                            + " After --, the command to run; without one the cluster stays up and takes orders.")
    private List<String> words = new ArrayList<>();

    @Mixin
    private ScenarioOverrides overrides = new ScenarioOverrides();

    @Mixin
    private RunOptions options = new RunOptions();

    @Override
    public Integer call() throws InterruptedException {
        ParseResult parsed = command.root().commandLine().getParseResult();
        List<String> program = afterDashes(parsed.originalArgs());
        List<String> named = words.subList(
                0, words.size() - afterDashes(parsed.expandedArgs()).size());
        if (named.size() > 1) {
            throw new ParameterException(
                    command.commandLine(), "write -- before the command: sunder up SCENARIO -- COMMAND");
        }
        program.stream().findFirst().ifPresent(this::requireExecutable);
        Scenario written = named.isEmpty()
                ? ScenarioFile.parse("up", QUIET, overrides::over)
                : ScenarioFile.parse(named.get(0), RunCommand.text(named.get(0)), overrides::over);
        Console console = StandardOutput.console();
        Interruption stop = new Interruption();
        try (OrderlyEnd end = new OrderlyEnd(stop);
                UpScript script = new UpScript(
                        overrides.over(written).withSeed(options.seed.orElse(written.seed())),
                        program,
                        console,
                        stop,
                        Clock.system())) {
            RunSettings settings = settings(script.scenario());
            console.say(
                    "scenario  " + written.name() + " on " + settings.cluster().target() + ", seed "
                            + settings.scenario().seed());
            ScenarioRun.Result result =
                    new ScenarioRun(settings, console, stop, Clock.system()).execute(Instant.now(), script);
            console.say("\n" + VerdictText.render(result.verdict(), StandardOutput.colours()));
            console.say("see        " + result.directory().page());
            return end.exitWith(
                    script.commandFailed()
                            ? ExitCode.INVALID
                            : ExitCode.of(result.verdict().outcome()));
        } catch (StoppedException e) {
            console.say("sunder: " + e.getMessage());
            return ExitCode.UNKNOWN;
        }
    }

    private static List<String> afterDashes(List<String> arguments) {
        return arguments.stream().dropWhile(word -> !word.equals("--")).skip(1).toList();
    }

    /** Said before a cluster is started for it. */
    private void requireExecutable(String program) {
        Stream<Path> places = program.contains("/")
                ? Stream.of(Path.of(program))
                : Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                        .map(folder -> Path.of(folder, program));
        if (places.noneMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file))) {
            throw new ParameterException(
                    command.commandLine(),
                    "'" + program + "' is no program that can be run; for a line of the shell write: -- sh -c 'LINE'");
        }
    }

    private RunSettings settings(Scenario scenario) {
        try {
            RunSettings settings = new RunSettings(
                    scenario,
                    ScenarioWriter.text(scenario),
                    options.store,
                    new LinkEngine.Fitting(),
                    options.readyTimeout,
                    new RunSettings.Containers(
                            options.runtime,
                            ImageSettings.of(Map.of(), scenario.cluster().images(), System.getenv())));
            settings.cluster();
            return settings;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }
}
