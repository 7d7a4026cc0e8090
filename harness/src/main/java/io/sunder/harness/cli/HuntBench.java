package io.sunder.harness.cli;

import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.DefectCatalogue;
import io.sunder.harness.campaign.DefectCatalogue.PlantedDefect;
import io.sunder.harness.campaign.SavedRun;
import io.sunder.harness.cli.CampaignSources.Seeds;
import io.sunder.harness.hunt.Hunt;
import io.sunder.harness.hunt.HuntSettings;
import io.sunder.harness.nemesis.NemesisKind;
import io.sunder.harness.nemesis.NemesisSpec;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.target.OwnBroker;
import io.sunder.harness.yaml.YamlValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code sunder bench hunt}: how long three searches take to a planted bug that they know nothing of. */
@Command(
        name = "hunt",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the time to the first violation for each planted bug: guided, unguided, and by single runs with random faults.",
            "All get the same time and jobs on this machine, in turns. With the defaults it takes many hours."
        })
final class HuntBench implements Callable<Integer> {
    enum Search {
        GUIDED,
        UNGUIDED,
        NEMESIS
    }

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--only",
            paramLabel = "DEFECT",
            split = ",",
            description = "Only these defects (default: all that have a scenario and break a guarantee).")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--searches",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "guided,unguided,nemesis",
            description = "Which searches (default: ${DEFAULT-VALUE}).")
    private List<Search> searches = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            defaultValue = "1..3",
            description = "Medians are taken over these (default: ${DEFAULT-VALUE}).")
    private Seeds seeds = new Seeds("1", List.of(1L));

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "5m",
            description = "For each try (default: ${DEFAULT-VALUE}).")
    private Duration budget = Duration.ZERO;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "2",
            description = "Clusters at a time (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            defaultValue = "store/bench-hunt",
            description = "Keeps what was found, to be looked into (default: ${DEFAULT-VALUE}).")
    private Path folder = Path.of("");

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        List<PlantedDefect> defects = defects();
        System.out.println(row("defect", searches.stream().map(YamlValue::word)));
        try (OrderlyEnd end = new OrderlyEnd()) {
            for (PlantedDefect defect : defects) {
                Map<Search, List<Optional<Duration>>> times = new LinkedHashMap<>();
                for (long seed : seeds.values()) {
                    for (Search search : searches) {
                        times.computeIfAbsent(search, none -> new ArrayList<>())
                                .add(measure(defect, search, seed, end.runs())
                                        .filter(time -> time.compareTo(budget) <= 0));
                        if (end.runs().isStopped()) {
                            return ExitCode.UNKNOWN;
                        }
                    }
                }
                System.out.println(row(defect.id(), times.values().stream().map(HuntBench::median)));
            }
        }
        return ExitCode.VALID;
    }

    private List<PlantedDefect> defects() {
        DefectCatalogue catalogue = DefectCatalogue.ofTargetBroker();
        if (jobs < 1) {
            throw new ParameterException(command.commandLine(), "--jobs must be at least 1, not " + jobs);
        }
        try {
            return only.isEmpty()
                    ? catalogue.defects().stream()
                            .filter(defect -> defect.scenarioText().isPresent()
                                    && !defect.anomaly().equals(PlantedDefect.UNAVAILABLE))
                            .toList()
                    : only.stream().map(catalogue::find).toList();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    private static String row(String name, Stream<String> cells) {
        return Stream.concat(Stream.of(name), cells)
                .map("%-20s"::formatted)
                .collect(Collectors.joining())
                .strip();
    }

    /** A try that found nothing is slower than all others. */
    static String median(List<Optional<Duration>> tries) {
        List<Duration> found = tries.stream().flatMap(Optional::stream).sorted().toList();
        return (tries.size() / 2 < found.size() ? found.get(tries.size() / 2).toSeconds() + " s" : "-") + " ("
                + found.size() + " of " + tries.size() + ")";
    }

    private Optional<Duration> measure(PlantedDefect defect, Search search, long seed, OngoingRuns runs)
            throws IOException, InterruptedException, ExecutionException {
        Path own = Files.createTempDirectory(
                Files.createDirectories(folder), defect.id() + "-" + YamlValue.word(search) + "-" + seed + "-");
        HuntSettings settings = new HuntSettings(
                OwnBroker.NAME,
                HuntCommand.planted(Map.of(), List.of(defect.id())),
                budget,
                jobs,
                seed,
                search == Search.GUIDED,
                true,
                own,
                own);
        return search == Search.NEMESIS
                ? singleRuns(settings, runs)
                : new Hunt(settings, runs, OngoingRuns.silent()).run();
    }

    /** The quickstart with random faults, on a new cluster each time. */
    private Optional<Duration> singleRuns(HuntSettings settings, OngoingRuns runs)
            throws InterruptedException, ExecutionException {
        Scenario base = ScenarioFile.parse(
                "quickstart",
                ScenarioLibrary.text("quickstart").orElseThrow(),
                cluster -> cluster.withProperties(settings.properties()));
        Scenario random = base.withTarget(settings.target())
                .withFaults(List.of())
                .withLimits(base.limits().withTime(Duration.ofSeconds(25)))
                .withNemesis(new NemesisSpec(
                        Stream.of("kill", "pause", "partition", "link", "elect", "controller", "disk")
                                .map(word -> NemesisKind.of(word).orElseThrow())
                                .toList(),
                        Duration.ofSeconds(3)));
        SavedRun.Reruns reruns = new SavedRun.Reruns(Map.of(), settings.folder(), runs);
        AtomicLong seed = new AtomicLong(1_000 * settings.seed());
        List<Duration> found = new CopyOnWriteArrayList<>();
        long begun = System.nanoTime();
        Callable<Void> job = () -> {
            while (found.isEmpty() && !runs.isStopped() && System.nanoTime() - begun < budget.toNanos()) {
                reruns.run(random.withSeed(seed.incrementAndGet())).ifPresent(result -> {
                    if (result.ending() == CaseResult.Ending.INVALID) {
                        found.add(Duration.ofNanos(System.nanoTime() - begun));
                    } else if (!result.folder().isEmpty()) {
                        RunDirectory.of(Path.of(result.folder())).delete();
                    }
                });
            }
            return null;
        };
        ExecutorService threads = Executors.newFixedThreadPool(jobs);
        try {
            for (Future<Void> ended : threads.invokeAll(Collections.nCopies(jobs, job))) {
                ended.get();
            }
        } finally {
            threads.shutdown();
        }
        return found.stream().findFirst();
    }
}
