package io.sunder.harness.cli;

import io.sunder.harness.cli.Converters.NameValue;
import io.sunder.harness.report.Console;
import io.sunder.harness.trial.Reproduction;
import io.sunder.harness.trial.SavedRun;
import io.sunder.harness.trial.Trial;
import io.sunder.harness.trial.TrialRunner;
import io.sunder.harness.trial.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder replay}: repeats a run, and measures how often it has the same result. */
@Command(
        name = "replay",
        description = {
            "Repeats a run, and reports how often the same anomalies appear.",
            "It uses the run's schedule.yaml: the same target, defects and settings, replicas on the same brokers, and",
            "the faults that were injected. The rate comes with a 95 %% confidence interval.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder replay latest",
            "  sunder replay store/quickstart/20261202T165412.878Z --times 20",
            "  sunder replay latest --times 10 --json | jq .reproduced.rate",
            "",
            "RUN is a run directory, or its name in the store: latest, quickstart (its latest run), quickstart/2026...",
            "Exit code: that of the worst replay: 1 invalid, 255 harness error, 2 unknown or stopped, 0 valid;",
            "           254 if there is no such run, or it needs --trust."
        })
final class ReplayCommand implements Callable<Integer> {
    @Mixin
    private ReplayOptions options = new ReplayOptions();

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "Number of replays, which run one after another (default: ${DEFAULT-VALUE}).")
    private int times = 1;

    @Option(
            names = "--keep-all",
            description = "Keep all replays, not only the first that reproduces the run and the first that does not.")
    private boolean keepAll;

    @Option(names = "--json", description = "Print one JSON object at the end, and all other output to standard error.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        UsageException.requireAtLeast(1, "--times", times);
        SavedRun saved = options.open();
        Reproduction reproduction = new Reproduction(saved.outcome(), saved.select(options.anomalyNames), keepAll);
        Trial trial = saved.trial(saved.scenario(options.exact), options.store.directory);
        Console console = StandardOutput.console(json ? System.err : System.out);
        console.print("replay    " + saved.directory() + "  (" + saved.outcome().json() + "; looking for "
                + reproduction.symptom() + ")");
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            TrialRunner runner = new TrialRunner(shutdown.runs());
            for (int number = 1; number <= times && !runner.isStopped(); number++) {
                console.progress("replay " + number + " of " + times);
                console.print(reproduction.replay(runner, trial).isPresent() ? reproduction.lastRow(times) : "stopped");
            }
            console.print(reproduction.summary());
            reproduction.kept().forEach(replay -> console.print("see        " + replay.runPath()));
            if (json) {
                System.out.println(reproduction.json(saved.directory(), times));
            }
            return shutdown.exitWith(reproduction.replays().stream()
                    .map(replay -> ExitCode.of(replay.status()))
                    .reduce(
                            reproduction.replays().size() < times ? ExitCode.UNKNOWN : ExitCode.VALID,
                            ExitCode::worse));
        }
    }

    /** The arguments that {@code replay} and {@code shrink} share. */
    static final class ReplayOptions {
        @Parameters(paramLabel = "RUN", description = "The run, such as latest.")
        private String run = "latest";

        @Mixin
        private StoreOption store = new StoreOption();

        @Option(
                names = "--anomaly",
                paramLabel = "ANOMALY",
                description = "Look only for this anomaly instead of all violations of the run; may be repeated.")
        List<String> anomalyNames = new ArrayList<>();

        @Option(
                names = "--exact",
                description = "Use the recorded node ids and times instead of the planned roles and events.")
        boolean exact;

        @Option(
                names = "--property",
                paramLabel = "KEY=VALUE",
                description =
                        "Set a node property, such as a password, which is not saved with a run; may be repeated.")
        private List<NameValue> properties = new ArrayList<>();

        @Mixin
        private TrustOption trust = new TrustOption();

        SavedRun open() {
            return SavedRun.open(run, store.directory, trust.policy()).withProperties(NameValue.map(properties));
        }
    }
}
