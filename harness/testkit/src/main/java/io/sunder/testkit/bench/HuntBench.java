package io.sunder.testkit.bench;

import io.sunder.harness.cli.ExitCode;
import io.sunder.harness.cli.HuntCommand;
import io.sunder.harness.cli.OrderlyEnd;
import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.DefectCatalogue;
import io.sunder.harness.campaign.DefectCatalogue.PlantedDefect;
import io.sunder.harness.campaign.JsonFile;
import io.sunder.harness.campaign.SavedRun;
import io.sunder.harness.cli.CampaignSources.Seeds;
import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.hunt.Hunt;
import io.sunder.harness.hunt.HuntSettings;
import io.sunder.harness.hunt.SearchCost;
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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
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
            "The row 'none' has no bug: nothing should be found there.",
            "All get the same processor time and jobs, in turns. With the defaults it takes many hours.",
            "Tries that its folder has already are not repeated, so it can run in parts and on several machines."
        })
public final class HuntBench implements Callable<Integer> {
    enum Search {
        GUIDED,
        UNGUIDED,
        NEMESIS
    }

    record EndedTry(Optional<SearchCost> found) {}

    /** The row without a bug: what a search finds there, it may take for any of the defects. */
    private static final String NONE = "none";

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--only",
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
                    "Medians are taken over these; once half have missed a bug, the others are left out (default: ${DEFAULT-VALUE}).")
    private Seeds seeds = new Seeds("1", List.of(1L));

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "10m",
            description =
                    "Processor time for each try, of Sunder and its nodes together; on the clock it ends after three times as long (default: ${DEFAULT-VALUE}).")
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
            description =
                    "Keeps each try, and what it found; take a new one for a new build (default: ${DEFAULT-VALUE}).")
    private Path folder = Path.of("");

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        List<String> rows = rows();
        Map<Search, List<Optional<SearchCost>>> medians = new LinkedHashMap<>();
        System.out.println(
                "Medians to the first violation: seconds of processor time, seconds on the clock, tries that found it");
        System.out.println(row("defect", searches.stream().map(YamlValue::word)));
        try (OrderlyEnd end = new OrderlyEnd()) {
            for (String planted : rows) {
                Map<Search, List<Optional<SearchCost>>> costs = new LinkedHashMap<>();
                for (long seed : seeds.values()) {
                    for (Search search : searches) {
                        List<Optional<SearchCost>> tries = costs.computeIfAbsent(search, none -> new ArrayList<>());
                        if (planted.equals(NONE) || !isMissed(tries) || Files.exists(file(planted, search, seed))) {
                            tries.add(cost(planted, search, seed, end.runs()));
                        }
                        if (end.runs().isStopped()) {
                            return ExitCode.UNKNOWN;
                        }
                    }
                }
                System.out.println(row(planted, costs.values().stream().map(HuntBench::cell)));
                if (!planted.equals(NONE)) {
                    costs.forEach((search, tries) -> medians.computeIfAbsent(search, none -> new ArrayList<>())
                            .add(median(tries)));
                }
            }
        }
        if (!medians.isEmpty()) {
            System.out.println(row("of the defects", medians.values().stream().map(HuntBench::cell)));
        }
        return ExitCode.VALID;
    }

    /** Whether the median is a miss, whatever the other seeds would find. */
    private boolean isMissed(List<Optional<SearchCost>> tries) {
        return 2 * tries.stream().filter(Optional::isEmpty).count()
                >= seeds.values().size();
    }

    private boolean isUsedUp(SearchCost cost) {
        return cost.processor().compareTo(budget) > 0 || cost.wall().compareTo(longest()) > 0;
    }

    /** A search whose clusters hang takes no processor time. */
    private Duration longest() {
        return budget.multipliedBy(3);
    }

    private List<String> rows() {
        DefectCatalogue catalogue = DefectCatalogue.ofTargetBroker();
        if (jobs < 1) {
            throw new ParameterException(command.commandLine(), "--jobs must be at least 1, not " + jobs);
        }
        try {
            Stream<String> all = catalogue.defects().stream()
                    .filter(defect -> defect.scenarioText().isPresent()
                            && !defect.anomaly().equals(PlantedDefect.UNAVAILABLE))
                    .map(PlantedDefect::id);
            return only.isEmpty()
                    ? Stream.concat(Stream.of(NONE), all).toList()
                    : only.stream()
                            .map(name -> name.equals(NONE)
                                    ? NONE
                                    : catalogue.find(name).id())
                            .toList();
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

    /** By processor time. A try that found nothing costs more than all others. */
    private static Optional<SearchCost> median(List<Optional<SearchCost>> tries) {
        return tries.stream()
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(SearchCost::processor))
                .skip(tries.size() / 2)
                .findFirst();
    }

    private static String cell(List<Optional<SearchCost>> tries) {
        return String.format(
                Locale.ROOT,
                "%4s %4s  %d of %d",
                median(tries).map(cost -> "" + cost.processor().toSeconds()).orElse("-"),
                median(tries).map(cost -> "" + cost.wall().toSeconds()).orElse("-"),
                tries.stream().filter(Optional::isPresent).count(),
                tries.size());
    }

    private Path file(String planted, Search search, long seed) {
        return folder.resolve(planted + "-" + YamlValue.word(search) + "-seed" + seed + "-jobs" + jobs + "-"
                        + budget.toSeconds() + "s")
                .resolve("try.json");
    }

    /** What a try took to its first violation, as its folder tells, or else as it is measured now; empty if it found none. */
    private Optional<SearchCost> cost(String planted, Search search, long seed, OngoingRuns runs)
            throws IOException, InterruptedException, ExecutionException {
        Path file = file(planted, search, seed);
        Path own = file.resolveSibling("");
        Optional<EndedTry> before = JsonFile.read(file, EndedTry.class);
        if (before.isPresent()) {
            return before.get().found();
        }
        DirectoryTree.delete(own);
        Optional<SearchCost> found = measure(planted, search, seed, Files.createDirectories(own), runs)
                .filter(cost -> !isUsedUp(cost));
        if (!runs.isStopped()) {
            JsonFile.write(file, new EndedTry(found));
        }
        return found;
    }

    private Optional<SearchCost> measure(String planted, Search search, long seed, Path own, OngoingRuns runs)
            throws IOException, InterruptedException, ExecutionException {
        HuntSettings settings = new HuntSettings(
                OwnBroker.NAME,
                HuntCommand.planted(Map.of(), planted.equals(NONE) ? List.of() : List.of(planted)),
                List.of(),
                longest(),
                jobs,
                seed,
                search == Search.GUIDED,
                Set.of(),
                true,
                own,
                own);
        return search == Search.NEMESIS
                ? singleRuns(settings, runs)
                : new Hunt(settings, runs, OngoingRuns.silent()).run(this::isUsedUp);
    }

    /** The quickstart with random faults, on a new cluster each time. */
    private Optional<SearchCost> singleRuns(HuntSettings settings, OngoingRuns runs)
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
        List<SearchCost> found = new CopyOnWriteArrayList<>();
        Supplier<SearchCost> meter = SearchCost.meter();
        Callable<Void> job = () -> {
            while (found.isEmpty() && !runs.isStopped() && !isUsedUp(meter.get())) {
                reruns.run(random.withSeed(seed.incrementAndGet())).ifPresent(result -> {
                    if (result.ending() == CaseResult.Ending.INVALID) {
                        found.add(meter.get());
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
