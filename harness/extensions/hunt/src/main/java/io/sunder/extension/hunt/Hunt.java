package io.sunder.extension.hunt;

import io.sunder.extension.hunt.coverage.Coverage;
import io.sunder.extension.hunt.feature.Features;
import io.sunder.harness.broker.InternalNames;
import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.CampaignDirectory;
import io.sunder.harness.campaign.ShardFile;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.decision.Item;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.report.SimulationSummary;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A search for bugs. Its directory is laid out like a campaign's: each episode has a run whose seed is the
 * episode's number. A hunt in an existing directory resumes.
 *
 * <pre>{@code
 * try (Hunt hunt = Hunt.open(settings, new OngoingRuns(), console)) {
 *     List<RunSummary> results = hunt.run();
 *     hunt.summarize(); // writes summary.html, junit.xml and the coverage report
 * }
 * }</pre>
 */
public final class Hunt implements AutoCloseable {
    static final String NAME = RunKey.HUNT;
    static final String CLUSTERS = "clusters";
    static final String SHRUNK = "shrunk.yaml";
    static final String SLICE = "slice.jsonl";

    private static final Duration MAX_GRACE = Duration.ofMinutes(5);

    private static final int MAX_KEPT_ERRORS = 5;
    private static final int MAX_KEPT_KNOWN = 5;

    /** Two bugs can share a symptom, and only the evidence separates them. An episode on Kafka takes 7 to 35 MB. */
    private static final int MAX_KEPT_PER_SYMPTOM = 50;

    /** The treatment of an episode's directory. */
    enum Disposition {
        DELETE,
        KEEP,
        /** It is kept, and it is the first with its symptom, which is not a known bug. */
        NEW_FINDING
    }

    private final HuntSettings settings;
    private final OngoingRuns runs;
    private final Console console;
    private final Episodes generator;
    private final CampaignDirectory directory;
    private final ShardFile shardFile;
    private final Optional<Coverage> coverage;
    private final TimeBudget budget;
    private final double earlierSeconds;
    private final Map<String, List<Long>> findings;
    private final UnfinishedWork unfinished;
    private final List<String> untested;
    private final Set<String> shrunk = new HashSet<>();
    private int episodes;
    private int vacuous;
    private int savedResults;
    private int errors;

    /** The episodes of this invocation, and how many of them were valid or invalid. */
    private int executedNow;

    private int verdictsNow;
    private double lastNewSeconds;
    private volatile boolean foundViolation;
    private volatile String comparing = "";
    private BooleanSupplier stopCondition = () -> false;
    private Consumer<RunSummary> listener = result -> {};

    private Hunt(
            HuntSettings settings, Episodes generator, CampaignDirectory directory, OngoingRuns runs, Console console)
            throws IOException {
        this.settings = settings;
        this.generator = generator;
        this.directory = directory;
        this.runs = runs;
        this.console = console;
        Path path = settings.directory();
        Optional<HuntState> saved = HuntState.read(path);
        if (saved.isEmpty() && (directory.results().exists() || Files.exists(path.resolve(CLUSTERS)))) {
            throw new UsageException(path + " has files that no hunt wrote; choose another directory with --folder");
        }
        directory.runs().requireOwnership(saved.isPresent());
        CampaignPlan plan =
                new CampaignPlan(List.of(), Long.toString(settings.seed()), Map.of(NAME, settings.identity()));
        shardFile = new ShardFile(settings.shard().orElse(WorkShard.ALL), plan, Optional.of(settings.target()), false);
        directory.register(shardFile, "");
        directory.results().classify(settings.baseline());

        coverage = settings.base().isPresent() || settings.runtime().mayUseImages()
                ? Optional.empty()
                : Coverage.of(settings.target(), path);
        settings.reference()
                .ifPresent(reference ->
                        coverage.ifPresent(own -> own.trackChangesSince(reference.target(), console::progress)));
        untested = untested(settings, coverage.isPresent());

        HuntState state = saved.orElse(HuntState.EMPTY);
        earlierSeconds = state.seconds();
        findings = new LinkedHashMap<>(state.findings());
        List<RunSummary> earlier = directory.results().latest();
        unfinished = new UnfinishedWork(earlier, directory.runs());
        // A killed hunt may not have saved its latest numbers. Reusing one would replace that episode's result.
        episodes = earlier.stream()
                .mapToInt(result ->
                        (int) ((result.key().seed() - 1) / shardFile.shard().count() + 1))
                .reduce(state.episodes(), Math::max);

        savedResults = Math.max(state.savedResults(), earlier.size());
        vacuous = state.vacuous();
        lastNewSeconds = state.lastNewSeconds();
        budget = new TimeBudget(settings.budget());
    }

    private static List<String> untested(HuntSettings settings, boolean measuresCoverage) {
        Target target = Target.parse(settings.target());
        List<String> remarks = new ArrayList<>(InternalNames.missingIn(target));
        List<String> ruledOut = settings.base().isPresent() ? List.of() : Features.ruledOutBy(target);
        if (!ruledOut.isEmpty()) {
            remarks.add("not tested (the target lacks them): " + String.join(", ", ruledOut));
        }
        if (!settings.features().excluded().isEmpty()) {
            remarks.add("not tested (--without): "
                    + String.join(", ", settings.features().excluded()));
        }
        if (settings.reference().isPresent() && !measuresCoverage) {
            remarks.add(
                    "not measured: which changed lines ran; that needs a hunt without a scenario, outside containers");
        }
        return remarks;
    }

    /**
     * Locks the hunt's directory until {@link #close}, and reads the results and the coverage of earlier invocations.
     *
     * @param runs {@link OngoingRuns#stop} stops the hunt
     * @param console receives progress and findings
     * @throws UsageException if a custom fault is invalid, or the directory is in use or belongs to other work
     */
    public static Hunt open(HuntSettings settings, OngoingRuns runs, Console console) throws IOException {
        Episodes generator = Episodes.of(settings);
        CampaignDirectory directory = CampaignDirectory.lock(settings.directory());
        try {
            return new Hunt(settings, generator, directory, runs, console);
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /**
     * Runs episodes until the budget is exhausted or the hunt is stopped. No node is running when it returns.
     *
     * @return the results of all invocations, without the episodes whose faults had no effect
     * @throws RunException if several episodes in a row cannot be carried out
     * @throws io.sunder.harness.error.ScenarioException if the first episode of a scenario cannot start
     */
    public List<RunSummary> run() throws InterruptedException, IOException {
        return run(() -> false, result -> {});
    }

    /** Like {@link #run()}, but also ends once {@code stopCondition} holds, and passes each result to a listener. */
    public List<RunSummary> run(BooleanSupplier stopCondition, Consumer<RunSummary> listener)
            throws InterruptedException, IOException {
        this.stopCondition = stopCondition;
        this.listener = listener;
        boolean fresh = !settings.runtime().reusesClusters() || settings.base().isPresent();
        return run(() -> fresh ? new FreshClusterExecutor(runs) : new ReusedClusterExecutor(runs));
    }

    List<RunSummary> run(Supplier<EpisodeExecutor> executors) throws InterruptedException, IOException {
        console.print(
                "hunt       " + settings.base().map(base -> base.name() + " ").orElse("") + "on " + settings.target()
                        + settings.runtime().qualifier().map(" "::concat).orElse("") + " for "
                        + DurationText.format(settings.budget()) + ", in " + settings.directory());
        saveState();
        Path clusters = settings.directory().resolve(CLUSTERS);
        DirectoryTree.delete(clusters);
        Files.createDirectories(clusters);
        ParallelRunner runner = new ParallelRunner(runs);
        FindingComparison comparison = new FindingComparison(this, settings, generator, runner);
        try {
            runner.runJobs(
                    settings.jobs(),
                    () -> new Hunter(this, settings, generator, runner, executors.get(), comparison),
                    this::showProgress);
        } finally {
            saveState();
            comparison.save();
        }
        DirectoryTree.delete(clusters);
        List<RunSummary> results = directory.results().latest();
        directory.runs().removeAllBut(results);
        directory.runs().unlink();
        if (!runs.isStopped()) {
            shardFile.asEnded().write(settings.directory());
        }
        return results;
    }

    /** Writes the summaries of all invocations, and returns their report. */
    public CampaignReport summarize() throws IOException {

        CampaignReport report =
                state().report(settings.directory(), shardFile.plan().identities(), coverage, console);
        return directory.summarize(report.withShortfalls(shortfalls()).withBaseline(settings.baseline()));
    }

    /** Earlier invocations cannot make this one pass: the program under test may have changed since. */
    private synchronized List<String> shortfalls() {
        if (runs.isStopped()) {
            return List.of("the hunt was stopped before its budget was used up");
        }
        boolean resumed = executedNow < savedResults + vacuous;
        return resumed && !Item.Sample.isEnough(verdictsNow, executedNow)
                ? List.of("only " + verdictsNow + " of the " + executedNow + " episodes of this call reached a verdict")
                : List.of();
    }

    /** Unlocks the directory. */
    @Override
    public void close() {
        directory.close();
    }

    /** Notes the result of an episode that is complete, apart from shrinking. */
    void judged(RunSummary result) {
        if (result.result() == Result.FAILED) {
            foundViolation = true;
        }
    }

    /** Returns whether a compared episode has failed, and is the first that has failed for its cause. */
    synchronized boolean claimShrinking(RunSummary compared) {
        return compared.result() == Result.FAILED
                && shrunk.add(compared.findings().attributions().get(0).cause());
    }

    boolean isOver() {
        return runs.isStopped()
                || budget.isExhausted()
                || isEndedByCaller()
                || (settings.firstOnly() && foundViolation);
    }

    /**
     * Returns whether shrinking and confirmation must stop. Once the hunt has failed they may outlast the budget, so
     * that a late finding gets them.
     */
    boolean isFollowUpOver() {
        Duration grace = foundViolation
                ? Collections.min(List.of(MAX_GRACE, settings.budget().dividedBy(2)))
                : Duration.ZERO;
        return runs.isStopped()
                || isEndedByCaller()
                || budget.remaining().plus(grace).isNegative();
    }

    boolean isEndedByCaller() {
        return stopCondition.getAsBoolean();
    }

    /** Returns whether an episode of this invocation has been valid or invalid. */
    synchronized boolean hasVerdicts() {
        return verdictsNow > 0;
    }

    boolean measuresCoverage() {
        return coverage.isPresent();
    }

    UnfinishedWork unfinished() {
        return unfinished;
    }

    synchronized int nextEpisode() {
        return shardFile.shard().episode(++episodes);
    }

    EpisodePlan plan(int episode) {
        return generator.plan(settings.seed(), episode);
    }

    ResultFile results() {
        return directory.results();
    }

    TimeBudget budget() {
        return budget;
    }

    /** Saves a result of the comparison with the reference under the next number, and returns it. */
    synchronized RunSummary addAsEpisode(RunSummary result) {
        RunSummary saved = directory.results().add(result.withKey(new RunKey(NAME, nextEpisode())));
        savedResults++;
        saveState();
        return saved;
    }

    /** Adds the code coverage that an episode has written to a directory. */
    synchronized void collectCoverage(Path episodeDirectory, Scenario episode) {
        if (coverage.isPresent() && coverage.get().collect(episodeDirectory, episode)) {
            lastNewSeconds = state().seconds();
        }
    }

    /** Saves the result of an episode, and deletes its directory unless that is evidence. */
    synchronized Disposition record(RunSummary result, Optional<Diagnosis> diagnosis) {
        listener.accept(result);

        executedNow++;
        verdictsNow += HuntState.isConclusive(result) ? 1 : 0;
        int vacuousBefore = vacuous;
        Disposition disposition = Disposition.DELETE;
        if (diagnosis.flatMap(Diagnosis::symptom).isPresent()) {
            disposition = recordFinding(result, diagnosis.get());
        } else if (diagnosis.filter(Diagnosis::isVacuous).isPresent()) {
            vacuous++;
            result.deleteRun();
        } else if (result.status() == Status.VALID) {
            directory.results().add(result.deleteRun());
        } else {
            disposition = ++errors <= MAX_KEPT_ERRORS ? Disposition.KEEP : Disposition.DELETE;
            directory.results().add(disposition == Disposition.KEEP ? result : result.deleteRun());
            note("episode " + result.key().seed() + " has no verdict: " + result.headline());
        }
        boolean rerun = unfinished.isRerun(result.key().seed());
        savedResults += (vacuous == vacuousBefore ? 1 : 0) - (rerun ? 1 : 0);
        saveState();
        if (rerun && vacuous > vacuousBefore) {
            // No result replaces the earlier harness error.
            directory.results().remove(result.key());
        }
        return disposition;
    }

    private Disposition recordFinding(RunSummary result, Diagnosis diagnosis) {
        String symptom = diagnosis.symptom().orElseThrow();
        List<Long> numbers = findings.computeIfAbsent(symptom, first -> new ArrayList<>());
        numbers.add(result.key().seed());
        if (numbers.size() == 1) {
            directory.results().add(result);
            Colour colour = diagnosis.known() ? Colour.PLAIN : result.isPending() ? Colour.YELLOW : Colour.RED;
            console.print(colour.of("found      " + symptom + " in episode "
                    + result.key().seed() + ", at " + Console.clock(budget.elapsed()) + ": " + result.headline()));
            return diagnosis.known() ? Disposition.KEEP : Disposition.NEW_FINDING;
        }
        // Each finding is compared with the reference by itself, which takes its run.
        boolean keep = numbers.size() <= (diagnosis.known() ? MAX_KEPT_KNOWN : MAX_KEPT_PER_SYMPTOM)
                || (!diagnosis.known() && settings.reference().isPresent());
        RunSummary repeat = result.withDetails(List.of("the same symptom as episode " + numbers.get(0)));
        directory.results().add(keep ? repeat : repeat.deleteRun());
        return keep ? Disposition.KEEP : Disposition.DELETE;
    }

    /** Returns whether an earlier invocation's finding is new, and the first with its symptom. */
    synchronized boolean isFirstOfNewSymptom(Diagnosis diagnosis) {
        long number = diagnosis.result().key().seed();
        // A killed hunt may have saved only the result.
        Optional<List<Long>> numbers = diagnosis
                .symptom()
                .map(symptom -> findings.computeIfAbsent(symptom, first -> new ArrayList<>(List.of(number))));
        return !diagnosis.known() && numbers.filter(all -> all.get(0) == number).isPresent();
    }

    /** Saves the verdict and the report of an earlier invocation's finding, and replays it if it is new. */
    void conclude(RunSettings episode, RunDirectory run, CheckedHistory checked, boolean isNew) {
        FollowUp followUp = isNew ? FollowUp.REPORT_AND_REPLAY : FollowUp.REPORT;
        runs.conclude(episode.withSimulation(SimulationOptions.DEFAULT.withFollowUp(followUp)), run, checked);
    }

    /** Prints a remark on a finding, and adds it to the saved result. Returns that result. */
    RunSummary annotate(RunSummary finding, String remark) {
        RunSummary annotated = directory
                .results()
                .update(
                        finding.key(),
                        saved -> saved.withDetails(finding.details()).withRemark(remark));
        console.print("           episode " + finding.key().seed() + ": " + remark);
        return annotated;
    }

    /** Prints the result of an episode's automatic replay, if its finding is new or the replay has diverged. */
    void showReplay(RunSummary finding, boolean isNew) {
        SimulationSummary.of(Path.of(finding.runPath()), true)
                .filter(summary -> isNew || summary.diverged())
                .ifPresent(summary -> {
                    List<String> lines = new ArrayList<>(summary.replay());
                    if (!lines.isEmpty()) {
                        lines.set(0, "episode " + finding.key().seed() + ", " + lines.get(0));
                    }
                    SimulationSummary.labelled("replayed", lines).forEach(console::print);
                });
    }

    void note(String message) {
        console.result("note       " + message);
    }

    private synchronized void showProgress() {
        console.progress(Console.clock(budget.elapsed()) + "/" + Console.clock(settings.budget()) + "  episode "
                + episodes + "  findings " + findings.size() + (comparing.isEmpty() ? "" : "  comparing " + comparing));
    }

    void showComparing(String state) {
        comparing = state;
    }

    /** Prints the answers of the comparison with the reference for an episode. */
    void showCompared(RunSummary result) {
        Colour colour = result.result() == Result.FAILED ? Colour.RED : Colour.PLAIN;
        console.print(colour.of("compared   episode " + result.key().seed() + ", at " + Console.clock(budget.elapsed())
                + ": " + result.findings().describeComparison()));
    }

    private synchronized HuntState state() {
        double seconds = earlierSeconds + budget.elapsed().toMillis() / 1e3;
        OptionalInt skipped = OptionalInt.of(Math.max(0, episodes - vacuous - savedResults));
        return new HuntState(episodes, seconds, lastNewSeconds, vacuous, skipped, findings, untested);
    }

    private synchronized void saveState() {
        state().write(settings.directory());
    }
}
