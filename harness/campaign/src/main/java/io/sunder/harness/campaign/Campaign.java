package io.sunder.harness.campaign;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.parallel.Repetitions;
import io.sunder.harness.campaign.parallel.SharedMachine;
import io.sunder.harness.campaign.parallel.StarvationProbe;
import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSource;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.suite.SuiteWork;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.CampaignTrend;
import io.sunder.harness.campaign.triage.ReferenceBuild;
import io.sunder.harness.campaign.triage.Triage;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Matrix;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs every scenario with every seed, and saves the results and summaries in a directory. A campaign on a directory
 * that already has results performs only the missing runs.
 *
 * <pre>{@code
 * CampaignReport report = new Campaign(List.of("quickstart"), Path.of("nightly"))
 *         .seeds(Seeds.parse("1..10"))
 *         .jobs(2)
 *         .run(new ParallelRunner(new OngoingRuns(RunReporter::new)),
 *                 (planned, result) -> System.out.println(result.reason()));
 * }</pre>
 */
public final class Campaign {
    /** The default for {@link #keep}. */
    public static final int DEFAULT_RUNS_WITH_NODES = 5;

    /** Up to this number, the runs do not repay an optimizing compiler. */
    private static final int FEW_RUNS_PER_JOB = 10;

    private final List<String> sources;
    private final Path path;
    private Optional<Seeds> seeds = Optional.empty();
    private OptionalInt jobs = OptionalInt.of(1);
    private BiPredicate<Instant, Instant> starved = (_, _) -> false;
    private Duration budget = TimeBudget.UNLIMITED;
    private WorkShard shard = WorkShard.ALL;
    private Baseline baseline = Baseline.NONE;
    private Optional<ReferenceBuild> reference = Optional.empty();
    private boolean fresh;
    private boolean keepAll;
    private int runsWithNodes = DEFAULT_RUNS_WITH_NODES;
    private Optional<Path> compareWith = Optional.empty();

    private Supplier<List<String>> skipped = List::of;
    private Consumer<ClusterRuntime> preparation = runtime -> {};
    private Optional<FailedRuns> failed = Optional.empty();
    private List<SuiteWork> suites = List.of();
    private Function<String, List<MatrixCell>> reader =
            source -> Matrix.cells(source, ScenarioLibrary.resolve(source), List.of());
    private RunConfigurer configurer = (cell, store) -> new RunSettings(
            cell.compile(Overrides.NONE), store, new LinkEngine.Auto(), RunSettings.DEFAULT_READY_TIMEOUT);

    /** Decides how a scenario is run. The campaign sets only the seed. */
    @FunctionalInterface
    public interface RunConfigurer {
        /** Returns the settings for the runs of a scenario, which go into the directory {@code store}. */
        RunSettings settings(MatrixCell cell, Path store);
    }

    /**
     * Creates a campaign that runs each scenario once, as it is written, one at a time, on the default runtime.
     *
     * @param sources scenario files, directories of them, or names from the library
     * @param directory receives results, summaries, and the runs that did not end as expected
     */
    public Campaign(List<String> sources, Path directory) {
        this.sources = List.copyOf(sources);
        this.path = directory;
    }

    /** Runs every scenario with each of these seeds, instead of its own. */
    public Campaign seeds(Seeds seeds) {
        this.seeds = Optional.of(seeds);
        return this;
    }

    /** Sets the number of parallel runs, at least 1. */
    public Campaign jobs(int jobs) {
        this.jobs = OptionalInt.of(jobs);
        return this;
    }

    /** Lets the machine and the load of each scenario decide the number of parallel runs. */
    public Campaign jobsByLoad() {
        this.jobs = OptionalInt.empty();
        return this;
    }

    /** Repeats a run alone if a probe shows that the machine has starved it, and that explains its result. */
    public Campaign watchWith(StarvationProbe probe) {
        this.starved = probe::starvedBetween;
        return this;
    }

    /** Sets the time after which no new run starts, not even for {@link Triage}. */
    public Campaign budget(Duration budget) {
        this.budget = budget;
        return this;
    }

    /** Restricts the campaign to one shard of its runs. A {@link Merge} joins the directories of the shards. */
    public Campaign shard(WorkShard shard) {
        this.shard = shard;
        return this;
    }

    /** Sets whether the earlier results and runs in the directory are deleted first. */
    public Campaign fresh(boolean fresh) {
        this.fresh = fresh;
        return this;
    }

    /**
     * Sets which files of the runs are kept.
     *
     * @param all whether to keep everything, including the runs that ended as expected
     * @param runsWithNodes for how many unexpected runs per scenario and status the nodes' logs and data are kept
     */
    public Campaign keep(boolean all, int runsWithNodes) {
        this.keepAll = all;
        this.runsWithNodes = runsWithNodes;
        return this;
    }

    /** Sets the known findings. They also apply to the results that the directory already has. */
    public Campaign baseline(Baseline baseline) {
        this.baseline = baseline;
        return this;
    }

    /** Compares the new findings with another build. Those that it has too do not fail the campaign. */
    public Campaign reference(ReferenceBuild reference) {
        this.reference = Optional.of(reference);
        return this;
    }

    /** Compares the results with those in the directory of an earlier campaign, and continues its trend. */
    public Campaign compareWith(Path earlier) {
        this.compareWith = Optional.of(earlier);
        return this;
    }

    /**
     * Performs only the runs that have not passed in an earlier campaign, given the {@link #baseline} that is set.
     *
     * @throws UsageException if the directory has no such run
     */
    public Campaign failedIn(Path earlier) {
        this.failed = Optional.of(FailedRuns.read(earlier, baseline));
        return this;
    }

    /** Changes how a file, or a name in the library, becomes scenarios. */
    public Campaign readWith(Function<String, List<MatrixCell>> reader) {
        this.reader = reader;
        return this;
    }

    /** Declares the suites whose {@linkplain SuiteWork#source sources} the {@linkplain #readWith reader} knows. */
    public Campaign suites(List<SuiteWork> suites) {
        this.suites = suites;
        return this;
    }

    /** Changes how scenarios are run. */
    public Campaign configure(RunConfigurer configurer) {
        this.configurer = configurer;
        return this;
    }

    /** Sets the source of {@link CampaignPlan#skipped}. It is asked after all scenarios have been configured. */
    public Campaign skipping(Supplier<List<String>> skipped) {
        this.skipped = skipped;
        return this;
    }

    /** Sets what is done before the first run with each runtime that has to start nodes. */
    public Campaign prepareWith(Consumer<ClusterRuntime> preparation) {
        this.preparation = preparation;
        return this;
    }

    /**
     * Performs the missing runs until all have a result, the budget is used up or the runner is stopped. Their
     * findings then get their {@link Triage}.
     *
     * @throws ScenarioException if any scenario is invalid; nothing has run then
     * @throws UsageException if the shard has no run, or if the directory is in use or has results of other settings
     */
    public CampaignReport run(ParallelRunner runner, ResultListener listener) throws InterruptedException {
        CampaignSources scenarios =
                new CampaignSources(sources, reader, configurer, new RunStore(path).root(), reference);
        List<RunKey> entries = entries(scenarios.scenarios());
        String seedText = seeds.map(Seeds::text).orElseGet(() -> listSeeds(entries));
        List<String> untested = new ArrayList<>(skipped.get());
        failed.ifPresent(earlier -> untested.addAll(earlier.leftOut(entries)));
        suites.stream().flatMap(suite -> suite.untested().stream()).distinct().forEach(untested::add);
        CampaignPlan all = new CampaignPlan(
                entries,
                seedText,
                scenarios.identities(),
                untested,
                scenarios.cells(),
                suites.stream().map(SuiteWork::scope).toList());
        CampaignPlan plan = all.withEntries(shard.of(all.entries()));
        if (plan.entries().isEmpty()) {
            throw new UsageException("shard " + shard + " has no runs; use fewer shards or more seeds");
        }
        Optional<EarlierCampaign> previous = compareWith.map(earlier -> EarlierCampaign.read(earlier, plan, baseline));
        if (!budget.isZero()) {
            scenarios.runtimes().forEach(preparation);
        }
        List<Path> inputs = Stream.concat(sources.stream().map(Path::of), failed.map(FailedRuns::file).stream())
                .toList();
        try (CampaignDirectory directory = CampaignDirectory.lock(path, FolderKind.CAMPAIGN, inputs)) {
            ResultFile results = directory.results();
            Optional<String> caveat = fresh ? Optional.empty() : checkReuse(scenarios, plan, results);
            List<String> remarks = scenarios.remarks();
            prepare(directory, all, remarks, previous);
            results.classify(baseline);
            CampaignJob job = new CampaignJob(scenarios, Set.copyOf(all.entries()), results, shard, baseline);
            List<String> repeated = perform(job, plan.entries(), runner, listener);
            directory.runs().unlink();
            CampaignReport own =
                    CampaignReport.of(plan, results, directory.runs()).withBaseline(baseline);
            CampaignReport report = own.withRemarks(
                    Stream.of(own.remarks().stream(), caveat.stream(), repeated.stream(), remarks.stream())
                            .flatMap(lines -> lines)
                            .toList());
            return directory.summarize(
                    previous.map(earlier -> earlier.compare(report)).orElse(report));
        }
    }

    /** Performs those of some runs that have no result, and their triage. Returns remarks on the repeated ones. */
    private List<String> perform(CampaignJob job, List<RunKey> entries, ParallelRunner runner, ResultListener listener)
            throws InterruptedException {
        CampaignSources scenarios = job.sources();
        ResultFile results = job.journal();
        KeepPolicy keep = new KeepPolicy(keepAll, runsWithNodes, results.latest());
        TimeBudget time = runner.startBudget(budget);
        // Without a budget, the runtimes have not been prepared.
        Map<String, Double> shares = jobs.isPresent() || budget.isZero()
                ? scenarios.names().stream().collect(Collectors.toMap(name -> name, _ -> 1.0 / jobs.orElse(1)))
                : scenarios.shares();
        SharedMachine machine = new SharedMachine(shares, jobs.isEmpty(), runner);
        Repetitions repetitions = new Repetitions(
                machine, runner, starved, baseline, new KeepPolicy(keepAll, runsWithNodes, List.of()), listener);
        if (entries.size() <= FEW_RUNS_PER_JOB * machine.jobs()) {
            scenarios.runtimes().forEach(ClusterRuntime::expectFewRuns);
        }
        Triage triage = new Triage(job, results, reference, runner, time, machine.jobs(), listener);
        List<PlannedRun> planned = entries.stream()
                .map(key -> new PlannedRun(key, scenarios.plan(key).settings(), keepAll || reference.isPresent()))
                .toList();
        RunSource missing = machine.admitting(RunSource.missingIn(results, planned, time, listener), time);
        runner.runEach(
                () -> {
                    triage.takeTurnToCompare();
                    return missing.next();
                },
                machine.jobs(),
                (run, result) -> results.add(
                        keep.apply(triage.classify(repetitions.settle(run, result), CampaignJob.origin(run)))),
                listener);
        triage.finish();
        triage.save();
        return repetitions.remarks();
    }

    /** Returns the number of runs that this campaign, or its shard, has with some scenarios. */
    public int countRuns(List<Scenario> scenarios) {
        return shard.of(entries(scenarios)).size();
    }

    /** Returns the runs of all shards. They are ordered by seed, so that a short budget reaches all scenarios. */
    private List<RunKey> entries(List<Scenario> scenarios) {
        List<String> names = scenarios.stream().map(Scenario::name).toList();
        Optional<List<Long>> given = seeds.map(Seeds::values);
        if (failed.isPresent()) {
            return failed.get()
                    .select(key -> names.contains(key.scenario())
                            && (given.isEmpty() || given.get().contains(key.seed())));
        } else if (given.isPresent()) {
            return given.get().stream()
                    .flatMap(seed -> names.stream().map(name -> new RunKey(name, seed)))
                    .toList();
        }
        return scenarios.stream()
                .map(each -> new RunKey(each.name(), each.seed()))
                .toList();
    }

    private static String listSeeds(List<RunKey> entries) {
        return entries.stream()
                .map(entry -> Long.toString(entry.seed()))
                .distinct()
                .collect(Collectors.joining(","));
    }

    /**
     * Decides whether earlier results count although a program under test may have changed unnoticed. They do while an
     * interrupted campaign is being completed. After a campaign has ended, another call is probably for a new build.
     *
     * @return a remark for the summaries if such results are reused
     * @throws UsageException if the results cannot be reused
     */
    private Optional<String> checkReuse(CampaignSources scenarios, CampaignPlan plan, ResultFile file) {
        List<RunSummary> done =
                file.latest().stream().filter(RunSummary::hasVerdict).toList();
        Set<RunKey> planned = Set.copyOf(plan.entries());
        String programs = done.stream()
                .filter(result -> result.against(baseline).result() == Result.PASSED && planned.contains(result.key()))
                .map(result -> result.key().scenario())
                .distinct()
                .flatMap(name -> scenarios.unidentifiedPrograms(name).stream())
                .distinct()
                .collect(Collectors.joining(" or "));
        if (programs.isEmpty()) {
            return Optional.empty();
        }
        boolean interrupted = ShardFile.read(path)
                .filter(earlier -> !earlier.ownPlan().notRun(done).isEmpty())
                .isPresent();
        if (!interrupted || plan.notRun(done).isEmpty()) {
            throw new UsageException(
                    path + " has the results of a finished campaign, and Sunder cannot determine whether " + programs
                            + " has changed since. Start again with --fresh, or choose another directory with --folder");
        }
        return Optional.of(
                "resumed: the results of an earlier call count, assuming that " + programs + " has not changed");
    }

    private void prepare(
            CampaignDirectory directory, CampaignPlan all, List<String> remarks, Optional<EarlierCampaign> previous) {
        JobFile identities = new JobFile(path);
        if (fresh) {
            directory.results().clear();
            CampaignTrend.read(path).closed().write(path);
        }
        if (!directory.results().exists()) {
            identities.clear();
        }
        directory.register(
                new ShardFile(shard, all, Optional.empty(), remarks, OptionalInt.empty()),
                ", or start again with --fresh");
        previous.ifPresent(
                earlier -> CampaignTrend.read(path).after(earlier.trend()).write(path));
        // Runs without a result were in progress when an earlier call was killed.
        directory.runs().removeAllBut(directory.results().latest());
    }
}
