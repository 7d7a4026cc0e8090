package io.sunder.extension.hunt;

import io.sunder.extension.hunt.coverage.Coverage;
import io.sunder.harness.campaign.Campaign;
import io.sunder.harness.campaign.CampaignDirectory;
import io.sunder.harness.campaign.KeepPolicy;
import io.sunder.harness.campaign.ShardFile;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSource;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.triage.ReferenceBuild;
import io.sunder.harness.campaign.triage.Triage;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.runner.OngoingRuns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A search for bugs: a campaign whose scenarios come from an {@link EpisodeSource}. Each episode appends its result to
 * the journal, {@code results.jsonl}. {@link Triage} reads the findings from there, and every count in the summaries is
 * derived from it. A hunt in an existing directory resumes.
 *
 * <pre>{@code
 * try (Hunt hunt = Hunt.open(settings, new OngoingRuns(RunReporter::new), console)) {
 *     List<RunSummary> results = hunt.run();
 *     hunt.summarize(); // writes summary.html, junit.xml and the coverage report
 * }
 * }</pre>
 */
public final class Hunt implements AutoCloseable {
    static final String NAME = RunKey.HUNT;

    private static final int MAX_CONSECUTIVE_ERRORS = 3;

    private final HuntSettings settings;
    private final OngoingRuns runs;
    private final Console console;
    private final CampaignDirectory directory;
    private final ShardFile shardFile;
    private final Optional<Coverage> coverage;
    private final EpisodeSource source;

    /** The episodes that earlier invocations have run in this directory, and whether each has a verdict. */
    private final Map<RunKey, Boolean> earlier;

    private Hunt(
            HuntSettings settings, Episodes generator, CampaignDirectory directory, OngoingRuns runs, Console console) {
        this.settings = settings;
        this.directory = directory;
        this.runs = runs;
        this.console = console;
        Path path = settings.directory();
        Optional<ShardFile> saved = ShardFile.read(path);
        int written = saved.map(file -> file.ended().orElse(0)).orElse(0);
        if (directory.results().read().size() < written) {
            throw new UsageException("the journal in " + path + " has lost some of its " + written
                    + " lines, and perhaps a finding; restore it, or choose another directory with --folder");
        }
        shardFile = new ShardFile(
                settings.shard().orElse(WorkShard.ALL),
                new CampaignPlan(List.of(), Long.toString(settings.seed()), Map.of(NAME, settings.identity())),
                Optional.of(settings.target().toString()),
                HuntReport.untested(settings),
                OptionalInt.empty());
        directory.register(shardFile, "");
        directory.results().classify(settings.baseline());
        // Runs without a result were in progress when an earlier call was killed.
        directory.runs().removeAllBut(directory.results().latest());

        coverage = settings.measuresCoverage() ? Coverage.of(settings.target(), path) : Optional.empty();
        settings.reference()
                .ifPresent(reference ->
                        coverage.ifPresent(own -> own.trackChangesSince(reference.target(), console::progress)));
        source = new EpisodeSource(settings, generator, directory.results());
        earlier = directory.results().latest().stream()
                .collect(Collectors.toMap(RunSummary::key, RunSummary::hasVerdict));
    }

    /**
     * Locks the hunt's directory until {@link #close}, and reads the results and the coverage of earlier calls.
     *
     * @param runs {@link OngoingRuns#stop} stops the hunt
     * @param console receives progress and findings
     * @throws UsageException if a custom fault is invalid, or the directory is in use or belongs to other work
     */
    public static Hunt open(HuntSettings settings, OngoingRuns runs, Console console) {
        Episodes generator = Episodes.of(settings);
        CampaignDirectory directory = CampaignDirectory.lock(settings.directory(), FolderKind.HUNT, List.of());
        try {
            return new Hunt(settings, generator, directory, runs, console);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /**
     * Runs episodes until the budget is exhausted or the hunt is stopped. No node is running when it returns.
     *
     * @return the results of all calls
     * @throws RunException if several episodes in a row cannot be carried out
     * @throws ScenarioException if the first episode of a scenario cannot start
     */
    public List<RunSummary> run() throws InterruptedException {
        return run(() -> false, result -> {});
    }

    /**
     * Like {@link #run()}, but also ends once {@code stopCondition} holds. The observer receives the result of each
     * episode while its directory still exists.
     */
    public List<RunSummary> run(BooleanSupplier stopCondition, Consumer<RunSummary> observer)
            throws InterruptedException {
        ResultFile journal = directory.results();
        RunExecutor episodes = new EpisodeExecutor(
                runs, settings.baseline(), journal, Campaign.DEFAULT_RUNS_WITH_NODES, (planned, result) -> {
                    coverage.ifPresent(all -> all.collect(
                            Path.of(result.runPath()), planned.settings().scenario()));
                    observer.accept(result);
                });
        RunExecutor reruns = new EpisodeExecutor(runs, settings.baseline(), journal, 1, (planned, result) -> {});
        return run(new ParallelRunner(runs, reruns, System::nanoTime), episodes, stopCondition);
    }

    /** Runs the episodes with an executor of their own, and the runs of triage with that of the runner. */
    List<RunSummary> run(ParallelRunner runner, RunExecutor episodes, BooleanSupplier stopCondition)
            throws InterruptedException {
        ResultFile journal = directory.results();
        TimeBudget budget = runner.startBudget(settings.budget());
        HuntOutput output = new HuntOutput(settings, journal, budget, console);
        source.endWhen(() -> stopCondition.getAsBoolean()
                || (settings.firstOnly() && ofThisCall().anyMatch(RunSummary::hasCertainlyFailed)));
        Triage triage = new Triage(
                source,
                journal,
                settings.reference().map(ReferenceBuild.class::cast),
                runner,
                budget,
                settings.jobs(),
                output);
        KeepPolicy keep = new KeepPolicy(false, Campaign.DEFAULT_RUNS_WITH_NODES, journal.latest());
        RunSource next = () -> {
            if (settings.firstOnly()) {
                triage.takeTurnToCompare();
            } else {
                triage.takeTurn();
            }
            return budget.isExhausted() || source.isOver() ? Optional.empty() : Optional.of(source.next());
        };
        ParallelRunner.Conclusion save = (planned, result) -> source.originOfEnded(result)
                .map(origin -> record(keep.apply(triage.classify(result, origin))))
                .orElseGet(result::deleteRun);
        output.printHeading();
        try {
            runner.with(source.skippingUnsupported(episodes)).runEach(next, settings.jobs(), save, output);
        } finally {
            triage.save();
        }
        directory.runs().removeAllBut(journal.latest());
        directory.runs().unlink();
        // A merge passes only if every shard has ended, so a call that has tested too little must not count as ended.
        if (shortfalls().isEmpty()) {
            shardFile.asEnded(journal.read().size()).write(settings.directory());
        }
        return journal.latest();
    }

    /** Appends an episode to the journal, and aborts the hunt if the harness keeps failing. */
    private RunSummary record(RunSummary episode) {
        directory.results().add(episode);
        // Episodes that fail every time must not keep a resumed hunt from starting new ones.
        List<RunSummary> fresh = ofThisCall()
                .filter(result -> !earlier.containsKey(result.key()))
                .toList();
        if (fresh.size() >= MAX_CONSECUTIVE_ERRORS
                && fresh.stream().skip(fresh.size() - MAX_CONSECUTIVE_ERRORS).noneMatch(RunSummary::hasVerdict)) {
            throw new RunException("the hunt was aborted after " + MAX_CONSECUTIVE_ERRORS + " harness errors in a row: "
                    + episode.message());
        }
        return episode;
    }

    /** Returns the results for which no earlier call has reached a verdict. */
    private Stream<RunSummary> ofThisCall() {
        return directory.results().latest().stream().filter(result -> !earlier.getOrDefault(result.key(), false));
    }

    /** Writes the summaries of all calls, and returns their report. */
    public CampaignReport summarize() throws IOException {
        CampaignReport report =
                HuntReport.of(settings.directory(), shardFile.plan(), shardFile.untested(), coverage, console);
        return directory.summarize(report.withShortfalls(shortfalls()).withBaseline(settings.baseline()));
    }

    /** Returns the reasons why this invocation has tested too little to pass. */
    private List<String> shortfalls() {
        if (runs.isStopped()) {
            return List.of("the hunt was stopped before its budget was used up");
        }
        return source.shortfalls(ofThisCall().toList());
    }

    /** Unlocks the directory. */
    @Override
    public void close() {
        directory.close();
    }
}
