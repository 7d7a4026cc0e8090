package io.sunder.testkit.cli;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.cli.Subcommand;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.testkit.defect.DefectResult;
import io.sunder.testkit.defect.DefectRuns;
import io.sunder.testkit.history.ConfusionMatrix;
import io.sunder.testkit.history.SelfTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sunder selftest}: tests whether Sunder's verdicts are correct. */
@Command(
        name = "selftest",
        subcommands = {CorpusCommands.Save.class, CorpusCommands.Recheck.class},
        description = {
            "Tests that Sunder finds planted bugs, without false alarms.",
            "Runs the scenario of every defect of the built-in broker twice: the defect must be found, and the run without it",
            "must be valid. With --histories, it generates valid histories instead, plants one anomaly in a copy of each,",
            "checks both, and prints the anomalies that were found, missed, or found in addition.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder selftest --jobs 2",
            "  sunder selftest --defect KIP-101,KIP-207 --json | tail -n 1 | jq .",
            "  sunder selftest --histories",
            "  sunder selftest --histories --count 10000 --seed 7 --json | jq .diagonal",
            "",
            "Exit code: 0 if every planted bug was found and nothing else was, otherwise 255; 2 if it was stopped."
        })
public final class SelfTestCommand implements Subcommand, Callable<Integer> {
    private static final int PROGRESS_INTERVAL = 50;

    @Option(names = "--histories", description = "Test the checkers on mutated histories; starts no cluster.")
    private boolean histories;

    @Option(
            names = "--defect",
            paramLabel = "DEFECT",
            split = ",",
            description = "Test only these defects (comma-separated).")
    private List<String> only = new ArrayList<>();

    @Mixin
    private SharedOptions.Jobs jobs = new SharedOptions.Jobs(1);

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "1140",
            description =
                    "With --histories: number of mutated histories, and of valid ones (default: ${DEFAULT-VALUE}).")
    private int count;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "The seed for --histories (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "The directory for runs and histories with a wrong result (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("store/selftest");

    @Option(names = "--json", description = "Print one line of JSON at the end; with --histories, print nothing else.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!histories) {
            return defects();
        }
        if (!only.isEmpty()) {
            throw new UsageException("--defect cannot be combined with --histories");
        }
        UsageException.requireAtLeast(1, "--count", count);
        Path work = Files.createTempDirectory("sunder-selftest");
        try {
            ConfusionMatrix matrix = SelfTest.run(count, seed, work, directory, progress());
            System.out.println(json ? matrix.toJson() : matrix.toText());
            return matrix.diagonal() ? ExitCode.VALID : ExitCode.HARNESS;
        } finally {
            Files.deleteIfExists(work);
        }
    }

    private int defects() throws InterruptedException {
        int jobCount = jobs.count();
        DefectCatalogue catalogue = DefectCatalogue.ofBuiltInBroker();
        List<PlantedDefect> withScenario = catalogue.defects().stream()
                .filter(defect -> defect.scenarioText().isPresent())
                .toList();
        List<PlantedDefect> defects = only.isEmpty()
                ? withScenario
                : UsageException.wrapInvalid(() -> only.stream()
                        .map(String::trim)
                        .map(catalogue::find)
                        .distinct()
                        .toList());
        try (Console console = StandardOutput.console().ticking();
                GracefulShutdown shutdown = new GracefulShutdown()) {
            console.print(DefectResult.heading());
            console.progressIfSlow("running the defects' scenarios");
            List<DefectResult> results = new DefectRuns(new ParallelRunner(shutdown.runs()), directory)
                    .run(defects, jobCount, result -> console.print(result.row()));
            boolean passed = results.stream().allMatch(DefectResult::passed);
            return finish(shutdown, console, DefectResult.summary(results), DefectResult.json(results), passed);
        }
    }

    private int finish(GracefulShutdown shutdown, Console console, String summary, String jsonLine, boolean passed) {
        console.endPhase();
        if (shutdown.runs().isStopped()) {
            console.print("stopped");
            return ExitCode.UNKNOWN;
        }
        console.print(summary + (passed ? "" : "\nsee " + directory));
        if (json) {
            console.verbatim(jsonLine);
        }
        return passed ? ExitCode.VALID : ExitCode.HARNESS;
    }

    /** Returns a progress counter for the terminal. It prints nothing if the output is redirected. */
    private IntConsumer progress() {
        if (!StandardOutput.isTerminal()) {
            return done -> {};
        }
        Console console = StandardOutput.console();
        return done -> {
            if (done == count) {
                console.screen(List.of());
            } else if (done % PROGRESS_INTERVAL == 0) {
                console.progress("  " + done + " of " + count + " histories");
            }
        };
    }
}
