package io.sunder.testkit.bench;

import static io.sunder.harness.nemesis.NemesisKind.CONTROLLER;
import static io.sunder.harness.nemesis.NemesisKind.DISK;
import static io.sunder.harness.nemesis.NemesisKind.ELECT;
import static io.sunder.harness.nemesis.NemesisKind.KILL;
import static io.sunder.harness.nemesis.NemesisKind.LINK;
import static io.sunder.harness.nemesis.NemesisKind.PARTITION;
import static io.sunder.harness.nemesis.NemesisKind.PAUSE;

import io.sunder.harness.baseline.Baseline;
import io.sunder.harness.campaign.Seeds;
import io.sunder.harness.cli.ExitCode;
import io.sunder.harness.cli.GracefulShutdown;
import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.hunt.Hunt;
import io.sunder.harness.hunt.HuntSettings;
import io.sunder.harness.hunt.feature.FeatureChoice;
import io.sunder.harness.nemesis.NemesisSpec;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.target.BuiltInBroker;
import io.sunder.harness.trial.DefectCatalogue;
import io.sunder.harness.trial.DefectCatalogue.PlantedDefect;
import io.sunder.harness.trial.JsonFile;
import io.sunder.harness.trial.Trial;
import io.sunder.harness.trial.TrialExecutor;
import io.sunder.harness.trial.TrialResult;
import io.sunder.harness.trial.TrialRunner;
import io.sunder.harness.trial.TrialSource;
import io.sunder.harness.trial.UsageException;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code sunder bench hunt}: measures how long three kinds of search take to find each planted defect. */
@Command(
        name = "hunt",
        description = {
            "Measures the time to the first violation for each planted defect: guided, unguided, and by single runs with random faults.",
            "The row 'none' has no defect, so nothing should be found there.",
            "The searches run one after another, with the same CPU time and jobs. The defaults take many hours.",
            "Trials that are already in --folder are not repeated, so it can run in parts and on several machines."
        })
public final class HuntBench implements Callable<Integer> {
    enum Search {
        GUIDED,
        UNGUIDED,
        NEMESIS
    }

    /** The content of {@code trial.json}: the cost of the first violation, or empty if the search found none. */
    record SavedSearch(Optional<SearchCost> found) {}

    /** The control row without a defect. Anything found there could be mistaken for any of the defects. */
    private static final String NONE = "none";

    @Option(
            names = "--defect",
            paramLabel = "DEFECT",
            split = ",",
            description =
                    "Only these defects, or 'none' (default: 'none', and all that have a scenario and break a guarantee).")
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
            description =
                    "Seeds for the medians; once half of them have missed a defect, the rest are skipped (default: ${DEFAULT-VALUE}).")
    private Seeds seeds = new Seeds("1", List.of(1L));

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "10m",
            description =
                    "CPU time per trial, of Sunder and its nodes together; the elapsed time is limited to three times as much (default: ${DEFAULT-VALUE}).")
    private Duration budget = Duration.ZERO;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of concurrent clusters (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            defaultValue = "store/bench-hunt",
            description =
                    "Directory for the trials and their findings; use a new one for a new build (default: ${DEFAULT-VALUE}).")
    private Path outputDirectory = Path.of("");

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> rows = rows();
        Map<Search, List<Optional<SearchCost>>> medians = new LinkedHashMap<>();
        System.out.println("Medians to the first violation: CPU seconds, elapsed seconds, trials that found it");
        System.out.println(row("defect", searches.stream().map(YamlValue::keyword)));
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            for (String defect : rows) {
                Map<Search, List<Optional<SearchCost>>> costs = new LinkedHashMap<>();
                for (long seed : seeds.values()) {
                    for (Search search : searches) {
                        List<Optional<SearchCost>> trials = costs.computeIfAbsent(search, none -> new ArrayList<>());
                        if (defect.equals(NONE) || !isMissed(trials) || Files.exists(file(defect, search, seed))) {
                            trials.add(cost(defect, search, seed, shutdown.runs()));
                        }
                        if (shutdown.runs().isStopped()) {
                            return ExitCode.UNKNOWN;
                        }
                    }
                }
                System.out.println(row(defect, costs.values().stream().map(HuntBench::cell)));
                if (!defect.equals(NONE)) {
                    costs.forEach((search, trials) -> medians.computeIfAbsent(search, none -> new ArrayList<>())
                            .add(median(trials)));
                }
            }
        }
        if (!medians.isEmpty()) {
            System.out.println(row("of the defects", medians.values().stream().map(HuntBench::cell)));
        }
        return ExitCode.VALID;
    }

    /** Returns whether the median is a miss, whatever the remaining seeds would find. */
    private boolean isMissed(List<Optional<SearchCost>> trials) {
        return 2 * trials.stream().filter(Optional::isEmpty).count()
                >= seeds.values().size();
    }

    private boolean exceedsBudget(SearchCost cost) {
        return cost.cpu().compareTo(budget) > 0 || cost.wall().compareTo(wallLimit()) > 0;
    }

    /** Ends a search whose clusters hang, and therefore use no CPU time. */
    private Duration wallLimit() {
        return budget.multipliedBy(3);
    }

    private List<String> rows() {
        DefectCatalogue catalogue = DefectCatalogue.ofBuiltInBroker();
        UsageException.requireAtLeast(1, "--jobs", jobs);
        try {
            Stream<String> all = catalogue.defects().stream()
                    .filter(defect -> defect.scenarioText().isPresent()
                            && !defect.anomaly().equals(AnomalyKind.UNAVAILABLE.json()))
                    .map(PlantedDefect::id);
            return only.isEmpty()
                    ? Stream.concat(Stream.of(NONE), all).toList()
                    : only.stream()
                            .map(name -> name.equals(NONE)
                                    ? NONE
                                    : catalogue.find(name).id())
                            .toList();
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private static String row(String name, Stream<String> cells) {
        return Stream.concat(Stream.of(name), cells)
                .map("%-20s"::formatted)
                .collect(Collectors.joining())
                .strip();
    }

    /** Returns the median by CPU time. A trial that found nothing counts as the most expensive. */
    private static Optional<SearchCost> median(List<Optional<SearchCost>> trials) {
        return trials.stream()
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(SearchCost::cpu))
                .skip(trials.size() / 2)
                .findFirst();
    }

    private static String cell(List<Optional<SearchCost>> trials) {
        return String.format(
                Locale.ROOT,
                "%4s %4s  %d of %d",
                median(trials).map(cost -> "" + cost.cpu().toSeconds()).orElse("-"),
                median(trials).map(cost -> "" + cost.wall().toSeconds()).orElse("-"),
                trials.stream().filter(Optional::isPresent).count(),
                trials.size());
    }

    private Path file(String defect, Search search, long seed) {
        return outputDirectory
                .resolve(defect + "-" + YamlValue.keyword(search) + "-seed" + seed + "-jobs" + jobs + "-"
                        + budget.toSeconds() + "s")
                .resolve("trial.json");
    }

    /** Returns the saved cost of a trial's first violation, or measures it. Returns empty if it found none. */
    private Optional<SearchCost> cost(String defect, Search search, long seed, OngoingRuns runs)
            throws IOException, InterruptedException {
        Path file = file(defect, search, seed);
        Path directory = file.resolveSibling("");
        Optional<SavedSearch> saved = JsonFile.read(file, SavedSearch.class);
        if (saved.isPresent()) {
            return saved.get().found();
        }
        DirectoryTree.delete(directory);
        Optional<SearchCost> found = measure(defect, search, seed, Files.createDirectories(directory), runs)
                .filter(cost -> !exceedsBudget(cost));
        if (!runs.isStopped()) {
            JsonFile.write(file, new SavedSearch(found));
        }
        return found;
    }

    private Optional<SearchCost> measure(String defect, Search search, long seed, Path directory, OngoingRuns runs)
            throws IOException, InterruptedException {
        HuntSettings settings = new HuntSettings(
                BuiltInBroker.NAME,
                defect.equals(NONE) ? List.of() : List.of(defect),
                Map.of(),
                List.of(),
                FeatureChoice.RANDOM,
                wallLimit(),
                jobs,
                seed,
                search == Search.GUIDED,
                Baseline.NONE,
                true,
                directory,
                Optional.empty(),
                Optional.empty(),
                RunSettings.RuntimeKind.PROCESS);
        Supplier<SearchCost> meter = SearchCost.meter();
        List<SearchCost> violations = new CopyOnWriteArrayList<>();
        BooleanSupplier isOver = () -> !violations.isEmpty() || exceedsBudget(meter.get());
        Consumer<TrialResult> listener = result -> {
            if (result.status() == TrialResult.Status.INVALID) {
                violations.add(meter.get());
            }
        };
        if (search == Search.NEMESIS) {
            TrialRunner runner = new TrialRunner(runs);
            SingleRuns source =
                    new SingleRuns(settings, runner.executor(), isOver, listener, new AtomicLong(1_000 * seed));
            runner.runJobs(jobs, () -> source, () -> {});
        } else {
            try (Hunt hunt = Hunt.open(settings, runs, OngoingRuns.silent())) {
                hunt.run(isOver, listener);
            }
        }
        return violations.stream().findFirst();
    }

    /** The quickstart scenario with random faults and a new seed for each trial. Keeps only invalid runs. */
    private record SingleRuns(
            HuntSettings settings,
            TrialExecutor executor,
            BooleanSupplier isOver,
            Consumer<TrialResult> listener,
            AtomicLong seed)
            implements TrialSource {
        private static final NemesisSpec NEMESIS =
                new NemesisSpec(List.of(KILL, PAUSE, PARTITION, LINK, ELECT, CONTROLLER, DISK), Duration.ofSeconds(3));

        @Override
        public Optional<Trial> next() {
            if (isOver.getAsBoolean()) {
                return Optional.empty();
            }
            Scenario quickstart = ScenarioFile.parse(
                    "quickstart",
                    ScenarioLibrary.text("quickstart").orElseThrow(),
                    cluster -> cluster.withProperties(settings.properties()));
            Scenario scenario = quickstart
                    .withTarget(settings.target())
                    .withFaults(List.of())
                    .withTimeLimit(Duration.ofSeconds(25))
                    .withNemesis(NEMESIS)
                    .withSeed(seed.incrementAndGet());
            String text = ScenarioWriter.text(scenario);
            return Optional.of(Trial.of(new RunSettings(
                    scenario, text, settings.directory(), new LinkEngine.Embedded(), Duration.ofMinutes(2))));
        }

        @Override
        public void completed(Trial trial, TrialResult result) {
            listener.accept(result);
            if (result.status() != TrialResult.Status.INVALID) {
                result.deleteRun();
            }
        }
    }
}
