package io.sunder.harness.hunt;

import io.sunder.harness.cluster.InstrumentedJar;
import io.sunder.harness.hunt.Hunt.Disposition;
import io.sunder.harness.nemesis.Anchor;
import io.sunder.harness.nemesis.EventCondition;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.run.FailedStartException;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.run.Seal;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.shrink.Rerun;
import io.sunder.harness.shrink.ShrinkDirectory;
import io.sunder.harness.shrink.ShrinkListener;
import io.sunder.harness.shrink.ShrinkResult;
import io.sunder.harness.shrink.Shrinker;
import io.sunder.harness.trial.Symptom;
import io.sunder.harness.trial.TimeBudget;
import io.sunder.harness.trial.Trial;
import io.sunder.harness.trial.TrialExecutor;
import io.sunder.harness.trial.TrialKey;
import io.sunder.harness.trial.TrialResult;
import io.sunder.harness.trial.TrialRunner;
import io.sunder.harness.trial.TrialSource;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One job of a hunt: chooses episodes for its cluster, records their results, and shrinks and confirms new findings. */
final class Hunter implements TrialSource {
    private static final int MAX_CONSECUTIVE_ERRORS = 3;
    private static final int MAX_CONSECUTIVE_UNSUPPORTED = 50;

    /** The number of trials by which the shrinker measures a scenario. */
    private static final int SHRINK_TRIALS = 2;

    /** The number of seeds with which the shrinker tries a scenario in simulation. */
    private static final int SHRINK_SEEDS = 3;

    /** The partitions and settings of a finding are shrunk for at most a tenth of the hunt's budget. */
    private static final int SETUP_BUDGET_DIVISOR = 10;

    private record Episode(EpisodePlan plan, Trial trial) {}

    private final Hunt hunt;
    private final HuntSettings settings;
    private final Episodes generator;
    private final TrialRunner runner;
    private final EpisodeExecutor cluster;

    /** The running episode, followed by the next one if that is being prepared. */
    private final Deque<Episode> episodes = new ArrayDeque<>();

    /** The diagnosis of the running episode; empty until it has a verdict. */
    private Optional<Diagnosis> diagnosis = Optional.empty();

    /** Set if the cluster turned out to lack a feature that the running episode needs. */
    private Optional<ScenarioException> unsupported = Optional.empty();

    private int topics;
    private int consecutiveErrors;
    private int consecutiveUnsupported;

    Hunter(Hunt hunt, HuntSettings settings, Episodes generator, TrialRunner runner, EpisodeExecutor cluster) {
        this.hunt = hunt;
        this.settings = settings;
        this.generator = generator;
        this.runner = runner;
        this.cluster = cluster;
    }

    @Override
    public Optional<Trial> next() {
        if (hunt.isOver()) {
            return Optional.empty();
        }
        return Optional.of(episodes.isEmpty() ? enqueue().trial : episodes.element().trial);
    }

    /** Queues the next episode that the target supports. */
    private Episode enqueue() {
        while (true) {
            int number = hunt.nextEpisode();
            try {
                EpisodePlan plan = hunt.plan(number);
                RunSettings run = trial(onNewTopic(plan, number)).settings();
                episodes.add(new Episode(plan, new Trial(new TrialKey(Hunt.NAME, number), run)));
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
        String suffix = settings.isSimulated() ? "" : Integer.toString(++topics);
        return generator.scenario(plan, EpisodeGenerator.DEFAULT_TOPIC + suffix, seed);
    }

    private Trial trial(Scenario scenario) {
        return Trial.of(
                settings.episode(scenario, hunt.measuresCoverage() ? List.of(InstrumentedJar.OPTION) : List.of()));
    }

    @Override
    public TrialExecutor executor() {
        return (trial, created) -> {
            RunDirectory directory = startRun(created);
            try {
                CheckedHistory checked = cluster.execute(trial.settings(), directory, this::prepareNext);
                hunt.collectCoverage(cluster.coverageDirectory());
                diagnosis = Optional.of(diagnose(trial, directory, checked));
            } catch (FailedStartException e) {
                ScenarioRun.Result run = ScenarioRun.Result.of(directory, HistoryCheck.examine(directory.history()));
                diagnosis = Optional.of(Diagnosis.of(trial.key(), run, settings.baseline()));
            } catch (ScenarioException e) {
                unsupported = Optional.of(e);
                throw e;
            }
            return diagnosis.orElseThrow().result();
        };
    }

    /** The signatures of violations need the replicas' logs, which the next episode deletes. */
    private Diagnosis diagnose(Trial trial, RunDirectory directory, CheckedHistory checked) {
        if (!checked.verdict().violations().isEmpty()) {
            try {
                cluster.dumpViolated(directory);
            } catch (IOException | SunderException e) {
                hunt.note("the replicas of episode " + trial.key().seed() + " cannot be dumped: " + e.getMessage());
            }
        }
        return Diagnosis.of(trial.key(), ScenarioRun.Result.of(directory, checked), settings.baseline());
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
                : Optional.of(enqueue().trial.settings().scenario());
    }

    @Override
    public void completed(Trial trial, TrialResult result) throws InterruptedException {
        EpisodePlan plan = episodes.remove().plan;
        if (unsupported.isPresent() && settings.base().isPresent() && !hunt.hasVerdicts()) {
            // The user's scenario is at fault, such as an application that does not start. Its log stays.
            throw unsupported.get();
        }
        if (unsupported.isPresent() && settings.base().isEmpty()) {
            result.deleteRun();
            skipUnsupported(unsupported.get());
            return;
        }
        consecutiveUnsupported = 0;
        Disposition disposition = hunt.record(result, diagnosis);
        boolean broken = isClusterSuspect();
        if (disposition != Disposition.DELETE && result.directory().isPresent()) {
            // Repeated findings leave the cluster running, or restarts would dominate a hunt with a frequent bug.
            boolean isNew = disposition == Disposition.NEW_FINDING;
            // A replay doubles the cost of a simulated episode, and those that break their cluster cost the most.
            saveEvidence(
                    result.directory().get(),
                    settings.isSimulated() ? isNew && !hunt.isEndedByCaller() : isNew || broken);
            hunt.showReplay(result, isNew);
        }
        if (broken) {
            cluster.close();
        }
        consecutiveErrors = result.hasVerdict() ? 0 : consecutiveErrors + 1;
        if (consecutiveErrors == MAX_CONSECUTIVE_ERRORS) {
            throw new RunException("the hunt was aborted after " + consecutiveErrors + " harness errors in a row: "
                    + result.message());
        }
        // A cluster that never became ready has seen no fault, so there is nothing to shrink.
        boolean sawFaults = !diagnosis.flatMap(Diagnosis::symptom).equals(Optional.of(Diagnosis.NEVER_READY));
        if (disposition == Disposition.NEW_FINDING && sawFaults && !settings.firstOnly()) {
            followUp(plan, result);
        }
    }

    private void followUp(EpisodePlan plan, TrialResult finding) throws InterruptedException {
        Symptom symptom = finding.newFindings().stream()
                .findFirst()
                .map(group -> Symptom.of(group.signature()))
                .orElse(Symptom.NO_RECOVERY);
        TrialResult shrunk = hunt.annotate(finding, shrink(plan, finding, symptom));
        if (settings.isSimulated()) {
            hunt.annotate(
                    shrunk,
                    new ProcessConfirmation(runner, hunt::isFollowUpOver).confirm(Path.of(finding.runPath()), symptom));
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

    /** Reruns a finding on a fresh cluster, removes what it does not need, and saves the rest. Returns a summary. */
    private String shrink(EpisodePlan plan, TrialResult finding, Symptom symptom) throws InterruptedException {
        Path directory = Path.of(finding.runPath());
        Optional<AnomalyKind> anomaly = finding.newFindings().stream()
                .findFirst()
                .map(group -> group.signature().anomaly());
        Scenario original = generator.scenario(
                plan, EpisodeGenerator.DEFAULT_TOPIC, finding.key().seed());
        Scenario smallest = original;
        List<String> remaining = List.of();
        String summary;
        try {
            anomaly.ifPresent(kind -> ShrinkDirectory.writeSlice(directory, kind, directory.resolve(Hunt.SLICE)));
            ShrinkResult shrunk = shrinker(
                            candidate -> rerun(plan, candidate, finding), symptom, directory, TimeBudget.UNLIMITED)
                    .shrinkFaults(original);
            smallest = generator.reduced(shrunk.smallest().orElse(original));
            if (shrunk.unfinished().isEmpty()) {
                Duration share = settings.budget().dividedBy(SETUP_BUDGET_DIVISOR);
                shrunk = shrunk.followedBy(
                        shrinker(candidate -> rerunAlone(candidate, finding), symptom, directory, share)
                                .shrinkSetup(smallest));
                smallest = generator.reduced(shrunk.smallest().orElseThrow());
            }
            remaining = shrunk.describeSettings();
            summary = summarize(original, smallest, shrunk);
        } catch (SunderException e) {
            summary = "not shrunk: " + e.getMessage();
        }
        String heading = String.join("\n", finding.headline(), summary, String.join("\n", remaining))
                .strip()
                .replaceAll("(?m)^", "# ");
        Seal.ofThisUser().write(directory.resolve(Hunt.SHRUNK), heading + "\n" + ScenarioWriter.text(smallest));
        return summary;
    }

    private Shrinker shrinker(Rerun rerun, Symptom symptom, Path finding, Duration limit) {
        Path trials = finding.resolve("shrink");
        TimeBudget budget = new TimeBudget(limit);
        return settings.isSimulated()
                ? Shrinker.forSimulation(rerun, symptom, SHRINK_SEEDS, 1, trials, budget, new ShrinkListener() {})
                : new Shrinker(rerun, symptom, SHRINK_TRIALS, trials, budget, new ShrinkListener() {});
    }

    private String summarize(Scenario original, Scenario smallest, ShrinkResult shrunk) {
        String size = smallest.faults().size() + " of " + original.faults().size() + " faults and "
                + smallest.partitions().size() + " of " + original.partitions().size() + " partitions";
        if (shrunk.originalRate().trials() == 0) {
            return "the hunt ended before it could be rerun";
        }
        if (settings.isSimulated()) {
            return shrunk.rate().hits() == 0
                    ? "not reproduced in simulation"
                    : "shrunk to " + size + "; reproduced with --runtime simulation and seed " + smallest.seed();
        }
        return "reproduced on a fresh cluster in " + shrunk.originalRate()
                + (!smallest.equals(original) ? "; shrunk to " + size + ", reproduced in " + shrunk.rate() : "");
    }

    /** Runs the faults that are left in a candidate, on a new topic. Returns empty if the hunt is over. */
    private Optional<TrialResult> rerun(EpisodePlan plan, Scenario candidate, TrialResult finding)
            throws InterruptedException {
        if (hunt.isFollowUpOver()) {
            return Optional.empty();
        }
        Scenario full = onNewTopic(plan, candidate.seed());
        // A fault that followed a removed one has another anchor in the candidate.
        List<FaultSpec> faults = candidate.faults().stream()
                .flatMap(kept -> full.faults().stream()
                        .filter(fault -> fault.id().equals(kept.id()))
                        .map(fault -> fault.withAnchor(withEventOf(fault, kept.anchor()))))
                .toList();
        return sampleCandidate(generator.reduced(full.withFaults(faults)), finding);
    }

    /** Runs a candidate and deletes its run, unless it has another new finding, which becomes an episode. */
    private Optional<TrialResult> sampleCandidate(Scenario candidate, TrialResult finding) throws InterruptedException {
        Optional<TrialResult> result = sample(candidate);
        Optional<TrialResult> other = result.filter(rerun -> rerun.newFindings().stream()
                .anyMatch(group -> !Symptom.of(group.signature()).isShownBy(finding)));
        other.ifPresent(rerun -> recordAsEpisode(rerun, finding));
        if (isClusterSuspect()) {
            cluster.close();
        }
        return result.map(rerun -> other.isPresent() ? rerun.withRunPath("") : rerun.deleteRun());
    }

    /** Runs a candidate on a cluster of its own. The time after the hunt's budget is left to the confirmation. */
    private Optional<TrialResult> rerunAlone(Scenario candidate, TrialResult finding) throws InterruptedException {
        if (hunt.isOver()) {
            return Optional.empty();
        }
        cluster.close();
        try {
            return sampleCandidate(candidate, finding);
        } finally {
            cluster.close();
        }
    }

    private Optional<TrialResult> sample(Scenario scenario) throws InterruptedException {
        return runner.sample(trial(scenario), (trial, created) -> {
            RunDirectory directory = startRun(created);
            CheckedHistory checked = cluster.execute(trial.settings(), directory, Optional::empty);
            diagnosis = Optional.of(diagnose(trial, directory, checked));
            return diagnosis.get().result();
        });
    }

    /** Returns the anchor with the event for which a fault waits, since that can name a partition of the new topic. */
    private static Anchor withEventOf(FaultSpec fault, Anchor anchor) {
        if (anchor instanceof Anchor.On on
                && on.condition() instanceof EventCondition old
                && fault.anchor() instanceof Anchor.On own
                && own.condition() instanceof EventCondition event) {
            var condition = new EventCondition(event.filter(), old.nth(), old.after(), old.maxWait());
            return new Anchor.On(condition, on.notBefore(), on.delay(), on.within());
        }
        return anchor;
    }

    /** Saves a rerun that showed a violation which the original episode did not have. It is not shrunk in turn. */
    private void recordAsEpisode(TrialResult rerun, TrialResult original) {
        List<String> details = new ArrayList<>(rerun.details());
        details.add("found in a rerun of episode " + original.key().seed()
                + (settings.isSimulated() ? "" : ", with that episode's seed"));
        TrialResult result =
                rerun.withKey(new TrialKey(Hunt.NAME, hunt.nextEpisode())).withDetails(details);
        if (hunt.record(result, diagnosis) != Disposition.DELETE) {
            result.directory().ifPresent(directory -> saveEvidence(directory, true));
        }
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
