package io.sunder.testkit.bench;

import io.sunder.extension.simulation.runtime.SimulationWorker;
import io.sunder.harness.campaign.Seeds;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.testkit.bench.TimedHunt.Outcome;
import io.sunder.testkit.mutant.Mutant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code sunder bench hunt}: measures how long hunts take to find the mutants of Kafka and the planted defects. */
@Command(
        name = "hunt",
        description = {
            "Measures how long a default hunt in simulation takes to find each mutant of Kafka, or each planted defect.",
            "A violation is a hit only if the same episode does not have it without the defect.",
            "Hunts that are already in --folder are not repeated, so it can run in parts and on several machines."
        })
public final class HuntBench implements Callable<Integer> {
    @Option(
            names = "--defect",
            paramLabel = "DEFECT",
            split = ",",
            defaultValue = "tuning",
            description =
                    "Mutants, planted defects, or sets: 'tuning' and 'held-out' mutants, 'planted' defects that have"
                            + " a scenario, and 'none' for Kafka without a mutant (default: ${DEFAULT-VALUE}).")
    private List<String> selected = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            defaultValue = "1",
            description =
                    "Seeds for the medians; once half of them have missed a defect, the rest are skipped (default: ${DEFAULT-VALUE}).")
    private Seeds seeds = new Seeds("1", List.of(1L));

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "20m",
            description =
                    "CPU time per hunt, of Sunder and its workers together (default: ${DEFAULT-VALUE}, which is 10 minutes on two cores).")
    private Duration budget = Duration.ZERO;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of concurrent simulations (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--cold",
            description = "Start new workers for each hunt, as a user's hunt does. Otherwise hunts share warm workers.")
    private boolean cold;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            defaultValue = "store/bench-hunt",
            description =
                    "Directory for the hunts and their findings; use a new one for a new build (default: ${DEFAULT-VALUE}).")
    private Path outputDirectory = Path.of("");

    @Override
    public Integer call() throws IOException, InterruptedException {
        UsageException.requireAtLeast(1, "--jobs", jobs);
        List<String> defects = UsageException.wrapInvalid(
                () -> selected.stream().flatMap(HuntBench::defects).distinct().toList());
        Map<String, List<Outcome>> medians = new LinkedHashMap<>();
        System.out.println(HuntFigures.heading());
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            for (String defect : defects) {
                List<Outcome> outcomes = outcomes(defect, shutdown.runs());
                if (shutdown.runs().isStopped()) {
                    return ExitCode.UNKNOWN;
                }
                System.out.println(HuntFigures.row(defect, outcomes));
                if (!defect.equals(TimedHunt.NONE)) {
                    String kind = Mutant.named(defect).isPresent() ? "mutants" : "planted defects";
                    medians.computeIfAbsent(kind, title -> new ArrayList<>()).add(HuntFigures.median(outcomes));
                }
            }
        }
        medians.forEach((title, each) -> HuntFigures.summary(title, each).forEach(System.out::println));
        return ExitCode.VALID;
    }

    private static Stream<String> defects(String name) {
        return switch (name) {
            case TimedHunt.NONE -> Stream.of(name);
            case "tuning" -> Mutant.TUNING.stream().map(Mutant::name);
            case "held-out" -> Mutant.HELD_OUT.stream().map(Mutant::name);
            case "planted" ->
                DefectCatalogue.ofBuiltInBroker().defects().stream()
                        .filter(defect -> defect.scenarioText().isPresent())
                        .map(PlantedDefect::id);
            default -> Stream.of(DefectCatalogue.canonicalId(name));
        };
    }

    /** Returns the saved outcome of each seed, or measures it if it can still change the median. */
    private List<Outcome> outcomes(String defect, OngoingRuns runs) throws IOException, InterruptedException {
        List<Outcome> outcomes = new ArrayList<>();
        for (long seed : seeds.values()) {
            Path directory = outputDirectory.resolve(
                    defect + "-seed" + seed + "-jobs" + jobs + "-" + budget.toSeconds() + "s" + (cold ? "-cold" : ""));
            Optional<Outcome> saved = TimedHunt.saved(directory);
            long misses = outcomes.stream().filter(outcome -> !outcome.hit()).count();
            boolean needed =
                    defect.equals(TimedHunt.NONE) || 2 * misses < seeds.values().size();
            if (saved.isPresent()) {
                outcomes.add(saved.get());
            } else if (needed && !runs.isStopped()) {
                if (cold) {
                    SimulationWorker.stopIdle();
                }
                outcomes.add(new TimedHunt(defect, seed, jobs, budget, directory).run(runs));
            }
        }
        return outcomes;
    }
}
