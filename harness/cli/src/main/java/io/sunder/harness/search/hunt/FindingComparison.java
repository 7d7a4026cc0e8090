package io.sunder.harness.search.hunt;

import io.sunder.harness.diagnosis.baseline.Baseline;
import io.sunder.harness.io.yaml.ScenarioException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.search.campaign.WorkShard;
import io.sunder.harness.search.reference.ComparedJob;
import io.sunder.harness.search.reference.Origin;
import io.sunder.harness.search.reference.Reference;
import io.sunder.harness.search.reference.ReferenceComparison;
import io.sunder.harness.search.trial.Symptom;
import io.sunder.harness.search.trial.TrialKey;
import io.sunder.harness.search.trial.TrialResult;
import io.sunder.harness.search.trial.TrialResult.Category;
import io.sunder.harness.search.trial.TrialRunner;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Connects a hunt with its {@link ReferenceComparison}. Without a reference, it changes nothing. Thread-safe. */
final class FindingComparison implements ComparedJob {

    private final Hunt hunt;
    private final HuntSettings settings;
    private final Episodes generator;
    private final TrialRunner runner;
    private final Optional<ReferenceComparison> comparison;

    /** The episodes that can be drawn again, and so can be shrunk. */
    private final Set<TrialKey> drawn = ConcurrentHashMap.newKeySet();

    private final Queue<TrialResult> failed = new ConcurrentLinkedQueue<>();

    FindingComparison(Hunt hunt, HuntSettings settings, Episodes generator, TrialRunner runner) {
        this.hunt = hunt;
        this.settings = settings;
        this.generator = generator;
        this.runner = runner;
        this.comparison = settings.reference()
                .map(reference -> new ReferenceComparison(
                        reference, this, hunt.results(), runner, hunt.budget(), settings.jobs()));
        comparison.ifPresent(ReferenceComparison::resume);
    }

    /** See {@link ReferenceComparison#prepare}. */
    TrialResult prepare(TrialResult result) {
        return comparison.map(active -> active.prepare(result)).orElse(result);
    }

    /** Starts to compare the saved result of an episode. */
    void addEpisode(TrialResult result) {
        if (!result.findings().attributions().isEmpty()) {
            drawn.add(result.key());
            Origin origin = new Origin(
                    settings.describeEpisodes(), settings.seed(), result.key().seed());
            comparison.orElseThrow().add(origin, recreate(origin).orElseThrow(), result);
        }
    }

    /** Starts to compare the saved result of another scenario, which a later hunt cannot continue. */
    void addRerun(Scenario scenario, TrialResult result) {
        comparison.ifPresent(
                active -> active.add(new Origin("", 0, scenario.seed()), settings.comparison(scenario), result));
    }

    /** Makes the runs that are due, and returns an episode that they have failed, unless another job has taken it. */
    Optional<TrialResult> advance(Runnable beforeRun) throws InterruptedException {
        if (comparison.isPresent() && failed.isEmpty()) {
            comparison.get().advance(beforeRun);
            hunt.showComparing("");
        }
        return Optional.ofNullable(failed.poll());
    }

    /**
     * A candidate does not count as a hit if the reference shows the symptom too. It may have shrunk into an old bug.
     */
    TrialResult ofCandidate(Scenario candidate, TrialResult result, Symptom symptom) throws InterruptedException {
        Optional<Reference> reference = settings.reference();
        return reference.isPresent()
                        && symptom.isShownBy(result)
                        && reference.get().shows(settings.comparison(candidate), symptom, runner)
                ? result.asMiss()
                : result;
    }

    void save() {
        comparison.ifPresent(ReferenceComparison::save);
    }

    @Override
    public String name() {
        return Hunt.NAME + " " + settings.shard().orElse(WorkShard.ALL);
    }

    @Override
    public Optional<RunSettings> recreate(Origin origin) {
        try {
            return Optional.of(origin)
                    .filter(own -> own.work().equals(settings.describeEpisodes()))
                    .map(own -> generator.plan(own.workSeed(), Math.toIntExact(own.seed())))
                    .map(plan -> settings.comparison(
                            generator.scenario(plan, EpisodeGenerator.DEFAULT_TOPIC, origin.seed())));
        } catch (ScenarioException noLongerSupported) {
            return Optional.empty();
        }
    }

    /** On a reused cluster, each episode's topic has a number. */
    @Override
    public String topic(String name) {
        return settings.base().isPresent()
                ? name
                : name.replaceFirst("^" + EpisodeGenerator.DEFAULT_TOPIC + "\\d+", EpisodeGenerator.DEFAULT_TOPIC);
    }

    @Override
    public boolean isOver() {
        return hunt.isOver();
    }

    @Override
    public Baseline baseline() {
        return settings.baseline();
    }

    @Override
    public TrialResult add(TrialResult result) {
        return hunt.addAsEpisode(result);
    }

    @Override
    public void comparing(String state) {
        hunt.showComparing(state);
    }

    @Override
    public void compared(TrialResult result) {
        hunt.judged(result);
        hunt.showCompared(result);
        if (result.category() == Category.FAILED && result.directory().isPresent() && drawn.remove(result.key())) {
            failed.add(result);
        }
    }
}
