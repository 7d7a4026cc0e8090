package io.sunder.extension.hunt;

import io.sunder.extension.hunt.reference.Reference;
import io.sunder.extension.hunt.reference.ReferenceComparison;
import io.sunder.harness.campaign.ComparedJob;
import io.sunder.harness.campaign.Origin;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.Scenario;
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
    private final ParallelRunner runner;
    private final Optional<ReferenceComparison> comparison;

    /** Identifies the episodes, so that a hunt on a later build can draw them again. */
    private final String episodes;

    /** The episodes that can be drawn again, and so can be shrunk. */
    private final Set<RunKey> drawn = ConcurrentHashMap.newKeySet();

    private final Queue<RunSummary> failed = new ConcurrentLinkedQueue<>();

    FindingComparison(Hunt hunt, HuntSettings settings, Episodes generator, ParallelRunner runner) {
        this.hunt = hunt;
        this.settings = settings;
        this.generator = generator;
        this.runner = runner;
        this.episodes = settings.episodesIdentity().onAnyBuild().hash();
        this.comparison = settings.reference()
                .map(reference -> new ReferenceComparison(
                        reference, this, hunt.results(), runner, hunt.budget(), settings.jobs()));
        comparison.ifPresent(ReferenceComparison::resume);
    }

    /** See {@link ReferenceComparison#prepare}. */
    RunSummary prepare(RunSummary result) {
        return comparison.map(active -> active.prepare(result)).orElse(result);
    }

    /** Starts to compare the saved result of an episode. */
    void addEpisode(RunSummary result) {
        if (!result.findings().attributions().isEmpty()) {
            drawn.add(result.key());
            Origin origin = new Origin(episodes, settings.seed(), result.key().seed());
            comparison.orElseThrow().add(origin, recreate(origin).orElseThrow(), result);
        }
    }

    /** Starts to compare the saved result of another scenario, which a later hunt cannot continue. */
    void addRerun(Scenario scenario, RunSummary result) {
        comparison.ifPresent(
                active -> active.add(new Origin("", 0, scenario.seed()), settings.comparison(scenario), result));
    }

    /** Makes the runs that are due, and returns an episode that they have failed, unless another job has taken it. */
    Optional<RunSummary> advance(Runnable beforeRun) throws InterruptedException {
        if (comparison.isPresent() && failed.isEmpty()) {
            comparison.get().advance(beforeRun);
            hunt.showComparing("");
        }
        return Optional.ofNullable(failed.poll());
    }

    /**
     * A candidate does not count as a hit if the reference shows the symptom too. It may have shrunk into an old bug.
     */
    RunSummary ofCandidate(Scenario candidate, RunSummary result, Symptom symptom) throws InterruptedException {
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
                    .filter(own -> own.work().equals(episodes))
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
    public RunSummary add(RunSummary result) {
        return hunt.addAsEpisode(result);
    }

    @Override
    public void comparing(String state) {
        hunt.showComparing(state);
    }

    @Override
    public void compared(RunSummary result) {
        hunt.judged(result);
        hunt.showCompared(result);
        if (result.result() == Result.FAILED && result.directory().isPresent() && drawn.remove(result.key())) {
            failed.add(result);
        }
    }
}
