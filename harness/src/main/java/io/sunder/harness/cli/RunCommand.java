package io.sunder.harness.cli;

import io.sunder.harness.cli.Converters.NameValue;
import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.Interruption;
import io.sunder.harness.run.Interruption.StoppedException;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.SecretSettings;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.histories.verdict.VerdictText;
import io.sunder.workloads.client.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder run}: one scenario, from an empty folder to a verdict. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a scenario: starts a cluster, injects faults while clients work, and checks the result.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder run                            the quickstart",
            "  sunder run acks-1-leader-lost         one of 'sunder list scenarios'",
            "  sunder run --target kafka:4.3.1 --seed 7",
            "  sunder run quickstart --print > my.yaml",
            "  sunder run my.yaml --property replica.lag.time.max.ms=5000",
            "  sunder run defect-kip-101 --defect KIP-101",
            "",
            "Ctrl-C heals all faults, checks the history, and leaves nothing running; the verdict is unknown, or invalid."
        })
final class RunCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SCENARIO",
            defaultValue = "quickstart",
            description = "A scenario file, or a name from the library (default: ${DEFAULT-VALUE}).")
    private String scenario = "quickstart";

    @Mixin
    private ScenarioOverrides overrides = new ScenarioOverrides();

    @Mixin
    private RunOptions options = new RunOptions();

    @Option(
            names = "--toxiproxy",
            paramLabel = "PATH|HOST:PORT|embedded|container",
            description = "What drives the links: a toxiproxy-server program that the run starts and ends, a Toxiproxy"
                    + " that runs on this machine already (with -proxy-metrics), the embedded engine, or Toxiproxy's"
                    + " image (with --runtime docker). Default: embedded; in containers, whichever can prove all of"
                    + " the scenario's faults, Toxiproxy first.")
    private LinkEngine toxiproxy = new LinkEngine.Fitting();

    @Option(
            names = "--keep-data",
            description =
                    "Keep the brokers' log segments however large they are, and dump them whole. On a cluster that runs already, keep the run's topics.")
    private boolean keepData;

    @Option(
            names = "--image",
            paramLabel = "KIND=IMAGE",
            description =
                    "The image for kafka, target-broker or toxiproxy, with --runtime docker; may be repeated. Without it, the"
                            + " published ones or those of 'sunder images build'.")
    private List<NameValue> images = new ArrayList<>();

    @Option(
            names = "--print",
            description = "Check the scenario, apply the options, and print it as YAML. Starts nothing.")
    private boolean print;

    @Override
    public Integer call() throws InterruptedException {
        String text = text(scenario);
        Scenario asWritten = ScenarioFile.parse(scenario, text, overrides::over);
        Scenario wanted = overrides.over(asWritten).withSeed(options.seed.orElse(asWritten.seed()));
        RunSettings settings = new RunSettings(
                named(wanted), asRun(text), options.store, toxiproxy, options.readyTimeout, containers(wanted));
        try {
            settings.cluster();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
        if (print) {
            settings.requireRunnable();
            // Only the text itself has its author's comments.
            System.out.print(describes(text, wanted) ? text : ScenarioWriter.text(wanted));
            return ExitCode.VALID;
        }
        Console console = StandardOutput.console();
        console.say("scenario  " + wanted.name() + " on " + settings.scenario().target() + ", seed " + wanted.seed());
        overrides
                .tooLate(asWritten)
                .forEach(fault -> console.say("left out  " + fault.id() + ": it would begin after the time limit"));
        Interruption stop = new Interruption();
        try (OrderlyEnd end = new OrderlyEnd(stop)) {
            return conduct(
                    new RunSettings(
                            wanted, asRun(text), options.store, toxiproxy, options.readyTimeout, containers(wanted)),
                    console,
                    stop,
                    end);
        }
    }

    /** Whether no option has changed the scenario. */
    private boolean describes(String text, Scenario wanted) {
        try {
            return ScenarioFile.parse(scenario, text).equals(wanted);
        } catch (ScenarioException e) {
            return false; // it needs the options, such as more brokers
        }
    }

    private RunSettings.Containers containers(Scenario wanted) {
        boolean server = toxiproxy instanceof LinkEngine.Program || toxiproxy instanceof LinkEngine.Running;
        if (options.runtime == RunSettings.RuntimeKind.PROCESS && toxiproxy instanceof LinkEngine.Container) {
            throw new ParameterException(
                    command.commandLine(),
                    "--toxiproxy container drives nodes in containers only; add --runtime docker, or name a"
                            + " toxiproxy-server program");
        }
        if (options.runtime != RunSettings.RuntimeKind.PROCESS && server) {
            throw new ParameterException(
                    command.commandLine(),
                    "--toxiproxy names a server on this machine, which containers can't use; name an image of it with"
                            + " --image toxiproxy=IMAGE");
        }
        try {
            return new RunSettings.Containers(
                    options.runtime,
                    ImageSettings.of(NameValue.map(images), wanted.cluster().images(), System.getenv()));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    /** The scenario with its target named in full: {@code kafka:4.4.0} rather than {@code kafka}. */
    private Scenario named(Scenario wanted) {
        try {
            return wanted.withTarget(Target.parse(wanted.target()).toString());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    /** What happens in here is told and decided before the shutdown may go on, which ends the JVM at once. */
    private int conduct(RunSettings settings, Console console, Interruption stop, OrderlyEnd end)
            throws InterruptedException {
        try {
            ScenarioRun.Result result = new ScenarioRun(settings, console, stop, Clock.system())
                    .keepingData(keepData)
                    .execute(Instant.now());
            console.say("");
            console.say(VerdictText.render(result.verdict(), StandardOutput.colours()));
            String expected = settings.scenario().expect();
            if (!result.verdict().outcome().json().equals(expected)) {
                console.say("expected   " + expected + " (says the scenario, of a broker without bugs)");
            }
            console.say("see        "
                    + (Files.exists(result.directory().page())
                            ? result.directory().page()
                            : result.directory().path()));
            return end.exitWith(ExitCode.of(result.verdict().outcome()));
        } catch (StoppedException e) {
            console.say("sunder: " + e.getMessage());
            return end.exitWith(ExitCode.UNKNOWN);
        } catch (RuntimeException e) {
            end.exitWith(ExitCode.HARNESS);
            if (stop.isAsked()) {
                console.say("sunder: " + e.getMessage());
            }
            throw e;
        }
    }

    /** The scenario's text with what the command line changed, so that the run's folder tells what was run. */
    private String asRun(String text) {
        List<String> arguments = command.commandLine().getParseResult().originalArgs().stream()
                .map(SecretSettings::masked)
                .toList();
        return arguments.isEmpty() ? text : "# as run by: sunder " + String.join(" ", arguments) + "\n" + text;
    }

    /** A name that is a file is that file; otherwise it is one of the library's. */
    static String text(String scenario) {
        Path file = Path.of(scenario);
        Optional<String> ofLibrary = ScenarioLibrary.text(scenario);
        if (Files.isRegularFile(file) || (Files.exists(file) && ofLibrary.isEmpty())) {
            return ScenarioFile.text(file);
        }
        return ofLibrary.orElseThrow(() -> new ScenarioException(
                scenario,
                0,
                0,
                "no such file, and no scenario of that name; "
                        + Suggestion.of(scenario, ScenarioLibrary.names())
                        + "'sunder list scenarios' shows all"));
    }
}
