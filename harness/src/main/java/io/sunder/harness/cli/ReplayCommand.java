package io.sunder.harness.cli;

import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.CaseResult.Ending;
import io.sunder.harness.campaign.Reproduction;
import io.sunder.harness.campaign.SavedRun;
import io.sunder.harness.campaign.SavedRun.Reruns;
import io.sunder.harness.cli.Converters.NameValue;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder replay}: a run again, and how often it shows the same. */
@Command(
        name = "replay",
        mixinStandardHelpOptions = true,
        description = {
            "Repeats a run, and reports how often the same anomalies appear.",
            "It uses the run's schedule.yaml: the same target, defects and settings, replicas on the same brokers, and",
            "the faults that struck. The rate comes with a 95 %% interval.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder replay latest",
            "  sunder replay store/quickstart/20261202T165412.878Z --times 20",
            "  sunder replay latest --times 10 --json | jq .reproduced.rate",
            "",
            "RUN is a run's folder, or its name in the store: latest, quickstart (its latest run), quickstart/2026...",
            "Exit code: that of the worst replay: 1 invalid, 255 harness error, 2 unknown or stopped, 0 valid;",
            "           254 if there is no such run."
        })
final class ReplayCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "RUN", description = "The run, such as latest.")
    private String run = "latest";

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "1",
            description = "How many replays, one after the other (default: ${DEFAULT-VALUE}).")
    private int times;

    @Mixin
    private ReplayOptions options = new ReplayOptions();

    @Option(
            names = "--keep-all",
            description = "Keep the folders of all replays, not only of the first that shows it and the"
                    + " first that does not.")
    private boolean keepAll;

    @Option(names = "--json", description = "Print one JSON object at the end, and all else to standard error.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        if (times < 1) {
            throw new ParameterException(command.commandLine(), "--times must be at least 1, not " + times);
        }
        SavedRun saved = options.open(run);
        List<AnomalyKind> wanted = options.wanted(saved);
        Console console = StandardOutput.console(json ? System.err : System.out);
        Reproduction reproduction = new Reproduction(saved.outcome(), wanted);
        console.say("replay    " + saved.folder() + "  (" + saved.outcome().json() + "; looking for "
                + reproduction.words() + ")");
        try (OrderlyEnd end = new OrderlyEnd()) {
            conduct(saved, reproduction, new Reruns(saved.schedule().run(), options.store(), end.runs()), console);
            console.say(reproduction.summary());
            reproduction.worthKeeping(keepAll).forEach(one -> console.say("see        " + one.folder()));
            if (json) {
                System.out.println(reproduction.json(saved.folder(), times));
            }
            return end.exitWith(exitCode(reproduction));
        }
    }

    private void conduct(SavedRun saved, Reproduction reproduction, Reruns runs, Console console)
            throws InterruptedException {
        Scenario scenario = saved.scenario(options.exact());
        for (int number = 1; number <= times; number++) {
            console.working("replay " + number + " of " + times);
            Optional<CaseResult> replay = runs.run(scenario);
            if (replay.isEmpty()) {
                console.say("stopped");
                return;
            }
            reproduction.add(replay.get());
            console.say(reproduction.row(replay.get(), times));
            if (!reproduction.worthKeeping(keepAll).contains(replay.get())) {
                delete(replay.get());
            }
        }
    }

    private static void delete(CaseResult replay) {
        if (replay.ending() != Ending.HARNESS_ERROR) {
            RunDirectory.of(Path.of(replay.folder())).delete();
        }
    }

    private int exitCode(Reproduction reproduction) {
        int code = reproduction.replays().size() < times ? ExitCode.UNKNOWN : ExitCode.VALID;
        for (CaseResult replay : reproduction.replays()) {
            code = ExitCode.worse(
                    code,
                    switch (replay.ending()) {
                        case VALID -> ExitCode.VALID;
                        case INVALID -> ExitCode.INVALID;
                        case UNKNOWN -> ExitCode.UNKNOWN;
                        case HARNESS_ERROR -> ExitCode.HARNESS;
                    });
        }
        return code;
    }

    /** What a run that is run again is told: where it is, what is looked for, and how its faults are taken. */
    static final class ReplayOptions {
        @Spec(Spec.Target.MIXEE)
        private CommandSpec command = CommandSpec.create();

        @Option(
                names = "--store",
                paramLabel = "DIR",
                defaultValue = "store",
                description = "Folder of all runs (default: '${DEFAULT-VALUE}' in the current directory).")
        private Path store = Path.of("store");

        @Option(
                names = "--anomaly",
                paramLabel = "ANOMALY",
                description = "Look for this anomaly only; may be repeated. Without it, for all violations of the run.")
        private List<String> anomalies = new ArrayList<>();

        @Option(
                names = "--exact",
                description = "Use the recorded node ids and times, instead of the planned roles and events.")
        private boolean exact;

        @Option(
                names = "--property",
                paramLabel = "KEY=VALUE",
                description =
                        "Set a node property, such as a password, which a run's files don't keep; may be repeated.")
        private List<NameValue> properties = new ArrayList<>();

        Path store() {
            return store;
        }

        boolean exact() {
            return exact;
        }

        /** Whether anomalies were named. */
        boolean named() {
            return !anomalies.isEmpty();
        }

        SavedRun open(String run) {
            SavedRun saved = SavedRun.open(run, store);
            RecordedSchedule schedule = saved.schedule().withProperties(NameValue.map(properties));
            schedule.concrete().requireSecrets();
            return new SavedRun(saved.folder(), schedule, saved.outcome(), saved.anomalies());
        }

        /** The kinds that are looked for; none if the run showed none. */
        List<AnomalyKind> wanted(SavedRun saved) {
            if (anomalies.isEmpty()) {
                return saved.anomalies();
            }
            return anomalies.stream().map(word -> shown(word, saved)).toList();
        }

        private AnomalyKind shown(String word, SavedRun saved) {
            return saved.anomalies().stream()
                    .filter(kind -> kind.json().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new ParameterException(
                            command.commandLine(),
                            "the run has no violation '" + word + "'; it has: "
                                    + (saved.anomalies().isEmpty()
                                            ? "none"
                                            : saved.anomalies().stream()
                                                    .map(AnomalyKind::json)
                                                    .collect(Collectors.joining(", ")))));
        }
    }
}
