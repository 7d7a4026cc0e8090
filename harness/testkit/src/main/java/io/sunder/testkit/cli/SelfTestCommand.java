package io.sunder.testkit.cli;

import io.sunder.harness.cli.ExitCode;
import io.sunder.harness.cli.Main;
import io.sunder.harness.cli.OrderlyEnd;
import io.sunder.testkit.defect.RealBugRuns;
import io.sunder.harness.cli.StandardOutput;
import io.sunder.harness.campaign.DefectCatalogue;
import io.sunder.harness.campaign.DefectCatalogue.PlantedDefect;
import io.sunder.testkit.defect.DefectResult;
import io.sunder.testkit.defect.DefectResult.Trial;
import io.sunder.testkit.defect.DefectTrials;
import io.sunder.testkit.defect.RealBug;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.testkit.history.ConfusionMatrix;
import io.sunder.testkit.history.SelfTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code sunder selftest}: are Sunder's own judgements right? */
@Command(
        name = "selftest",
        mixinStandardHelpOptions = true,
        description = {
            "Tests that Sunder finds planted bugs and reports no false alarms.",
            "Runs the scenario of every defect of the target broker with the defect, which must be found, and without,",
            "which must show nothing. With --histories instead: draws valid histories, plants one anomaly in a copy of",
            "each, checks both, and prints what was found, missed, and found besides.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder selftest --jobs 2",
            "  sunder selftest --only KIP-101,KIP-207 --json | tail -n 1 | jq .",
            "  sunder selftest --real --times 10 --only KAFKA-20734",
            "  sunder selftest --histories",
            "  sunder selftest --histories --count 10000 --seed 7 --json | jq .diagonal",
            "",
            "Exit code: 0 if all that was planted was found and nothing else was, else 255; 2 if it was stopped."
        })
public final class SelfTestCommand implements Main.Subcommand, Callable<Integer> {
    private static final int STEP = 50;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(names = "--histories", description = "Test the checkers on mutated histories; starts no cluster.")
    private boolean histories;

    @Option(
            names = "--real",
            description = "Run the known bugs of released Kafka, each on a version with the bug and on one without.")
    private boolean real;

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "With --real: runs on each version, with seeds from --seed on (default: 1).")
    private Optional<Integer> times = Optional.empty();

    @Option(
            names = "--only",
            paramLabel = "DEFECT",
            split = ",",
            description = "Only these defects or real bugs, with commas between.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of parallel runs (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "1140",
            description = "With --histories: mutated ones; as many valid ones are checked (default: ${DEFAULT-VALUE}).")
    private int count;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "The same seed gives the same histories (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            defaultValue = "store/selftest",
            description = "Where runs and histories go that were judged wrongly (default: ${DEFAULT-VALUE}).")
    private Path keep;

    @Option(names = "--json", description = "End with one line of JSON; with --histories print nothing else.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (real) {
            return realBugs();
        }
        if (times.isPresent()) {
            throw new ParameterException(command.commandLine(), "--times belongs to --real");
        }
        if (!histories) {
            return defects();
        }
        if (!only.isEmpty()) {
            throw new ParameterException(command.commandLine(), "--only names defects; --histories has none");
        }
        if (count < 1) {
            throw new ParameterException(command.commandLine(), "--count must be at least 1, got " + count);
        }
        Path work = Files.createTempDirectory("sunder-selftest");
        try {
            ConfusionMatrix matrix = SelfTest.run(count, seed, work, keep, progress());
            System.out.println(json ? matrix.toJson() : matrix.toText());
            return matrix.diagonal() ? ExitCode.VALID : ExitCode.HARNESS;
        } finally {
            Files.deleteIfExists(work);
        }
    }

    private int realBugs() throws InterruptedException {
        if (histories || jobs != 1) {
            throw new ParameterException(command.commandLine(), "--real takes neither --histories nor --jobs");
        }
        int runs = times.orElse(1);
        if (runs < 1) {
            throw new ParameterException(command.commandLine(), "--times must be at least 1, not " + runs);
        }
        List<RealBug> bugs;
        try {
            bugs = only.isEmpty()
                    ? RealBug.ALL
                    : only.stream().map(RealBug::find).distinct().toList();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
        return new RealBugRuns(keep, seed, runs).run(bugs, json);
    }

    private int defects() throws InterruptedException {
        if (jobs < 1) {
            throw new ParameterException(command.commandLine(), "--jobs must be at least 1, not " + jobs);
        }
        DefectCatalogue catalogue = DefectCatalogue.ofTargetBroker();
        try {
            List<PlantedDefect> chosen = only.isEmpty()
                    ? catalogue.defects().stream()
                            .filter(defect -> defect.scenarioText().isPresent())
                            .toList()
                    : only.stream()
                            .map(String::trim)
                            .map(catalogue::find)
                            .distinct()
                            .toList();
            return run(chosen);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    /** On a terminal a line that counts, else nothing: a log needs no counting. */
    private IntConsumer progress() {
        if (!StandardOutput.isTerminal()) {
            return done -> {};
        }
        Console console = StandardOutput.console();
        return done -> {
            if (done == count) {
                console.screen(List.of());
            } else if (done % STEP == 0) {
                console.working("  " + done + " of " + count + " histories");
            }
        };
    }

    private record Running(PlantedDefect defect, Future<Trial> with, Future<Trial> without) {}

    /** Several runs at a time, and a line for each defect as it is done; the exit code tells whether everything was as it has to be. */
    private int run(List<PlantedDefect> defects) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(jobs);
        try (OrderlyEnd end = new OrderlyEnd()) {
            return results(defects, new DefectTrials(keep, end.runs()), end.runs(), threads);
        } finally {
            threads.shutdownNow();
        }
    }

    private int results(List<PlantedDefect> defects, DefectTrials test, OngoingRuns runs, ExecutorService threads)
            throws InterruptedException {
        List<Running> running = new ArrayList<>();
        for (PlantedDefect defect : defects) {
            running.add(new Running(
                    defect,
                    threads.submit(() -> test.trial(defect, true)),
                    threads.submit(() -> test.trial(defect, false))));
        }
        Console console = StandardOutput.console();
        console.say(DefectResult.heading());
        List<DefectResult> results = new ArrayList<>();
        for (Running one : running) {
            DefectResult result = new DefectResult(one.defect(), outcome(one.with()), outcome(one.without()));
            if (runs.isStopped()) {
                console.say("stopped");
                return ExitCode.UNKNOWN;
            }
            results.add(result);
            console.say(result.row());
        }
        boolean right = results.stream().allMatch(DefectResult::right);
        console.say(DefectResult.summary(results) + (right ? "" : "; see " + keep));
        if (json) {
            console.say(DefectResult.json(results));
        }
        return right ? ExitCode.VALID : ExitCode.HARNESS;
    }

    private static Trial outcome(Future<Trial> run) throws InterruptedException {
        try {
            return run.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a run broke down: " + e.getCause(), e.getCause());
        }
    }
}
