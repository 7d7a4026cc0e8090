package io.sunder.extension.hunt;

import io.sunder.extension.hunt.Hunt.Disposition;
import io.sunder.harness.campaign.runs.ConfirmationRuns;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSource;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.FailedStartException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runtime.process.InstrumentedJar;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.SunderException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One job of a hunt: chooses episodes for its cluster, records their results, and shrinks and confirms new findings.
 */
final class Hunter implements RunSource {
    private static final int MAX_CONSECUTIVE_ERRORS = 3;
    private static final int MAX_CONSECUTIVE_UNSUPPORTED = 50;

    /** An episode, which is {@code repeated} if its first simulation has just failed. */
    private record Episode(EpisodePlan plan, PlannedRun planned, boolean repeated) {}

    private final Hunt hunt;
    private final HuntSettings settings;
    private final Episodes generator;
    private final ParallelRunner runner;
    private final EpisodeExecutor cluster;
    private final FindingComparison comparison;

    /** The running episode, followed by the next one if that is being prepared. */
    private final Deque<Episode> episodes = new ArrayDeque<>();

    /** The diagnosis of the running episode; empty until it has a verdict. */
    private Optional<Diagnosis> diagnosis = Optional.empty();

    /** Set if the cluster turned out to lack a feature that the running episode needs. */
    private Optional<ScenarioException> unsupported = Optional.empty();

    private int topics;
    private int consecutiveErrors;
    private int consecutiveUnsupported;

    Hunter(
            Hunt hunt,
            HuntSettings settings,
            Episodes generator,
            ParallelRunner runner,
            EpisodeExecutor cluster,
            FindingComparison comparison) {
        this.hunt = hunt;
        this.settings = settings;
        this.generator = generator;
        this.runner = runner;
        this.cluster = cluster;
        this.comparison = comparison;
    }

    @Override
    public Optional<PlannedRun> next() throws InterruptedException {
        UnfinishedWork unfinished = hunt.unfinished();
        for (var finding = unfinished.nextFinding();
                finding.isPresent() && !runner.isStopped();
                finding = unfinished.nextFinding()) {
            resume(finding.get());
        }
        for (var failed = comparison.advance(cluster::close);
                failed.isPresent();
                failed = comparison.advance(cluster::close)) {
            UnfinishedWork.begin(failed.get());
            finish(hunt.plan(Math.toIntExact(failed.get().key().seed())), failed.get(), false);
        }
        if (hunt.isOver() && episodes.stream().noneMatch(Episode::repeated)) {
            return Optional.empty();
        }
        return Optional.of(episodes.isEmpty() ? enqueue().planned : episodes.element().planned);
    }

    /** Queues the next episode that the target supports. */
    private Episode enqueue() {
        while (true) {
            int number = hunt.unfinished().nextRerun().orElseGet(hunt::nextEpisode);
            try {
                EpisodePlan plan = hunt.plan(number);
                RunSettings run = plannedRun(onNewTopic(plan, number)).settings();
                settings.reference().ifPresent(reference -> reference.requireOtherThan(run));
                episodes.add(new Episode(plan, new PlannedRun(new RunKey(Hunt.NAME, number), run), false));
                return episodes.getLast();
            } catch (ScenarioException e) {
                skipUnsupported(e);
            }
        }
    }

    private void skipUnsupported(ScenarioException reason) {
        if (++consecutiveUnsupported >= MAX_CONSECUTIVE_UNSUPPORTED) {
            throw new RunException("the hunt was aborted: " + reason.getMessage(), reason);
        }
    }

    /** A simulation has its own cluster, so its topic is new under any name. The name must not depend on the job. */
    private Scenario onNewTopic(EpisodePlan plan, long seed) {
        String suffix = settings.runtime().replaysExactly() ? "" : Integer.toString(++topics);
        return generator.scenario(plan, EpisodeGenerator.DEFAULT_TOPIC + suffix, seed);
    }

    private PlannedRun plannedRun(Scenario scenario) {
        return PlannedRun.of(
                settings.episode(scenario, hunt.measuresCoverage() ? List.of(InstrumentedJar.OPTION) : List.of()));
    }

    @Override
    public RunExecutor executor() {
        return (planned, created) -> {
            RunDirectory directory = startRun(created);
            try {
                CheckedHistory checked = cluster.execute(planned.settings(), directory, this::prepareNext);
                hunt.collectCoverage(
                        cluster.coverageDirectory(), planned.settings().scenario());
                diagnosis = Optional.of(diagnose(planned, directory, checked));
            } catch (FailedStartException e) {
                RunResult run = RunResult.of(directory, HistoryCheck.examine(directory.history()));
                diagnosis = Optional.of(Diagnosis.of(planned.key(), run, settings.baseline(), comparison::prepare));
            } catch (ScenarioException e) {
                unsupported = Optional.of(e);
                throw e;
            }
            return diagnosis.orElseThrow().result();
        };
    }

    /** The signatures of violations need the replicas' logs, which the next episode deletes. */
    private Diagnosis diagnose(PlannedRun planned, RunDirectory directory, CheckedHistory checked) {
        if (!checked.verdict().violations().isEmpty()) {
            try {
                cluster.dumpViolated(directory);
            } catch (IOException | SunderException e) {
                hunt.note("the replicas of episode " + planned.key().seed() + " cannot be dumped: " + e.getMessage());
            }
        }
        return Diagnosis.of(planned.key(), RunResult.of(directory, checked), settings.baseline(), comparison::prepare);
    }

    private RunDirectory startRun(Consumer<RunDirectory> created) {
        diagnosis = Optional.empty();
        unsupported = Optional.empty();
        RunDirectory directory = RunDirectory.create(settings.directory().resolve("runs"), Hunt.NAME, Instant.now());
        created.accept(directory);
        return directory;
    }

    private Optional<Scenario> prepareNext() {
        return hunt.isOver()
                ? Optional.empty()
                : Optional.of(enqueue().planned.settings().scenario());
    }

    @Override
    public void completed(PlannedRun planned, RunSummary result) throws InterruptedException {
        Episode episode = episodes.remove();
        if (unsupported.isPresent() && settings.base().isPresent() && !hunt.hasVerdicts()) {
            // The user's scenario is at fault, such as an application that does not start. Its log stays.
            throw unsupported.get();
        }
        if (unsupported.isPresent() && settings.base().isEmpty()) {
            result.deleteRun();
            skipUnsupported(unsupported.get());
        } else if (settings.runtime().replaysExactly() && diagnosis.isEmpty() && !episode.repeated) {
            // A simulation is deterministic. If the second attempt passes, the machine has ended the first one.
            hunt.note("episode " + planned.key().seed() + " is run again: " + result.headline());
            result.deleteRun();
            episodes.addFirst(new Episode(episode.plan, planned, true));
        } else {
            consecutiveUnsupported = 0;
            record(episode.plan, result);
        }
    }

    private void record(EpisodePlan plan, RunSummary result) throws InterruptedException {
        diagnosis.flatMap(Diagnosis::symptom).ifPresent(symptom -> UnfinishedWork.begin(result));
        Disposition disposition = hunt.record(result, diagnosis);
        boolean broken = isClusterSuspect();
        boolean isNew = disposition == Disposition.NEW_FINDING;
        if (disposition != Disposition.DELETE && result.directory().isPresent()) {
            // Repeated findings leave the cluster running, or restarts would dominate a hunt with a frequent bug.
            // A replay doubles the cost of a simulated episode, and those that break their cluster cost the most.
            saveEvidence(
                    result.directory().get(),
                    settings.runtime().replaysExactly() ? isNew && !hunt.isEndedByCaller() : isNew || broken);
            hunt.showReplay(result, isNew);
        }
        if (broken) {
            cluster.close();
        }
        // Episodes that fail every time must not keep a resumed hunt from starting new ones.
        int errors = hunt.unfinished().isRerun(result.key().seed()) ? 0 : 1;
        consecutiveErrors = result.hasVerdict() ? 0 : consecutiveErrors + errors;
        if (consecutiveErrors == MAX_CONSECUTIVE_ERRORS) {
            throw new RunException("the hunt was aborted after " + consecutiveErrors + " harness errors in a row: "
                    + result.message());
        }
        finish(plan, result, isNew && diagnosis.filter(Diagnosis::sawFaults).isPresent());
        comparison.addEpisode(result);
    }

    /** Completes the evidence and the shrinking of an earlier invocation's finding. */
    private void resume(RunSummary finding) throws InterruptedException {
        long number = finding.key().seed();
        RunDirectory directory = finding.directory().orElseThrow();
        try {
            EpisodePlan plan = hunt.plan(Math.toIntExact(number));
            CheckedHistory checked = HistoryCheck.examine(directory.history());
            Diagnosis found = Diagnosis.of(
                    finding.key(), RunResult.of(directory, checked), settings.baseline(), comparison::prepare);
            boolean isNew = hunt.isFirstOfNewSymptom(found);
            hunt.note("resuming the work on the finding of episode " + number);
            if (!Files.exists(directory.report())) {
                hunt.conclude(plannedRun(onNewTopic(plan, number)).settings(), directory, checked, isNew);
                hunt.showReplay(finding, isNew);
            }
            // The saved details may have remarks on the interrupted attempt.
            finish(plan, isNew ? finding.withDetails(found.result().details()) : finding, isNew && found.sawFaults());
            comparison.addEpisode(finding);
        } catch (HistoryException e) {
            hunt.note("the finding of episode " + number + " stays unfinished: " + e.getMessage());
        }
    }

    /** A finding that is compared with a reference is shrunk only once it has failed the hunt. */
    private void finish(EpisodePlan plan, RunSummary result, boolean first) throws InterruptedException {
        hunt.judged(result);
        boolean compared = !result.findings().attributions().isEmpty();
        boolean shrink = !settings.firstOnly() && (compared ? hunt.claimShrinking(result) : first);
        if (shrink) {
            followUp(plan, result);
        }
        if (!shrink || !hunt.isFollowUpOver()) {
            UnfinishedWork.end(result);
        }
    }

    private void followUp(EpisodePlan plan, RunSummary finding) throws InterruptedException {
        Symptom symptom = finding.leadingFinding()
                .map(found -> Symptom.of(found.signature()))
                .orElse(Symptom.NO_RECOVERY);
        String summary = new FindingShrinker(settings, generator)
                .shrink(
                        plan,
                        finding,
                        symptom,
                        candidate -> rerun(plan, candidate, finding, symptom),
                        candidate -> rerunAlone(candidate, finding, symptom));
        RunSummary result = hunt.annotate(finding, summary);

        if (!settings.runtime().hasRealNodes()) {
            hunt.annotate(
                    result,
                    new ConfirmationRuns(runner, hunt::isFollowUpOver).confirm(Path.of(finding.runPath()), symptom));
        }
    }

    private void saveEvidence(RunDirectory directory, boolean complete) {
        try {
            cluster.saveEvidence(directory, complete);
        } catch (IOException | SunderException e) {
            hunt.note("the evidence in " + directory.path() + " is incomplete: " + e.getMessage());
            cluster.close();
        }
    }

    /** Runs the faults that are left in a candidate, on a new topic. Returns empty if the hunt is over. */
    private Optional<RunSummary> rerun(EpisodePlan plan, Scenario candidate, RunSummary finding, Symptom symptom)
            throws InterruptedException {
        if (hunt.isFollowUpOver()) {
            return Optional.empty();
        }
        Scenario moved = FindingShrinker.withFaultsOf(candidate, onNewTopic(plan, candidate.seed()));
        return sampleCandidate(generator.reduced(moved), finding, symptom);
    }

    /** Runs a candidate and deletes its run, unless it has another new finding, which becomes an episode. */
    private Optional<RunSummary> sampleCandidate(Scenario candidate, RunSummary finding, Symptom symptom)
            throws InterruptedException {
        Optional<RunSummary> result = sample(candidate);
        Optional<RunSummary> other = result.filter(rerun -> rerun.newFindings().stream()
                .anyMatch(group -> finding.findings().groups().stream()
                        .noneMatch(own -> own.signature().hasCauseOf(group.signature()))));
        if (other.isPresent()) {
            recordAsEpisode(candidate, other.get(), finding);
        }
        if (isClusterSuspect()) {
            cluster.close();
        }
        if (result.isEmpty()) {
            return result;
        }
        RunSummary rerun =
                other.isPresent() ? result.get().withRunPath("") : result.get().deleteRun();
        return Optional.of(comparison.ofCandidate(candidate, rerun, symptom));
    }

    /** Runs a candidate on a cluster of its own. The time after the hunt's budget is left to the confirmation. */
    private Optional<RunSummary> rerunAlone(Scenario candidate, RunSummary finding, Symptom symptom)
            throws InterruptedException {
        if (hunt.isOver()) {
            return Optional.empty();
        }
        cluster.close();
        try {
            return sampleCandidate(candidate, finding, symptom);
        } finally {
            cluster.close();
        }
    }

    private Optional<RunSummary> sample(Scenario scenario) throws InterruptedException {
        return runner.sample(plannedRun(scenario), (planned, created) -> {
            RunDirectory directory = startRun(created);
            CheckedHistory checked = cluster.execute(planned.settings(), directory, Optional::empty);
            diagnosis = Optional.of(diagnose(planned, directory, checked));
            return diagnosis.get().result();
        });
    }

    /** Saves a rerun that showed a violation which the original episode did not have. It is not shrunk in turn. */
    private void recordAsEpisode(Scenario scenario, RunSummary rerun, RunSummary original) throws InterruptedException {
        List<String> details = new ArrayList<>(rerun.details());
        details.add("found in a rerun of episode " + original.key().seed()
                + (settings.runtime().replaysExactly() ? "" : ", with that episode's seed"));
        RunSummary result =
                rerun.withKey(new RunKey(Hunt.NAME, hunt.nextEpisode())).withDetails(details);
        if (hunt.record(result, diagnosis) != Disposition.DELETE) {
            result.directory().ifPresent(directory -> saveEvidence(directory, true));
        }
        comparison.addRerun(scenario, result);
    }

    /** Returns whether the last run may have left the cluster broken. */
    private boolean isClusterSuspect() {
        return diagnosis
                .map(found -> Diagnosis.mayHaveBrokenCluster(found.verdict()))
                .orElse(true);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
