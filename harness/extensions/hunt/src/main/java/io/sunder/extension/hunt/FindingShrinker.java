package io.sunder.extension.hunt;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.shrink.Rerun;
import io.sunder.harness.campaign.shrink.ShrinkDirectory;
import io.sunder.harness.campaign.shrink.ShrinkListener;
import io.sunder.harness.campaign.shrink.ShrinkResult;
import io.sunder.harness.campaign.shrink.Shrinker;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.EventCondition;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Shrinks the findings of a hunt. The runs stay in a finding's directory, so an interrupted search resumes. */
final class FindingShrinker {
    /** The number of runs by which the shrinker measures a scenario. */
    private static final int SHRINK_RUNS = 2;

    /** The number of seeds with which the shrinker tries a scenario in simulation. */
    private static final int SHRINK_SEEDS = 3;

    /** The partitions and settings of a finding are shrunk for at most a tenth of the hunt's budget. */
    private static final int SETUP_BUDGET_DIVISOR = 10;

    private final HuntSettings settings;
    private final Episodes generator;

    FindingShrinker(HuntSettings settings, Episodes generator) {
        this.settings = settings;
        this.generator = generator;
    }

    /**
     * Reruns a finding, removes what it does not need, and saves the rest.
     *
     * @param rerun runs a candidate that differs only in its faults
     * @param rerunAlone runs any candidate, on a cluster of its own
     * @return a remark for the user
     */
    String shrink(EpisodePlan plan, RunSummary finding, Symptom symptom, Rerun rerun, Rerun rerunAlone)
            throws InterruptedException {
        Path directory = Path.of(finding.runPath());
        Optional<AnomalyKind> anomaly =
                finding.leadingFinding().map(group -> group.signature().anomaly());
        Scenario original = generator.scenario(
                plan, EpisodeGenerator.DEFAULT_TOPIC, finding.key().seed());
        Scenario smallest = original;
        List<String> remaining = List.of();
        String summary;
        try {
            anomaly.ifPresent(kind -> ShrinkDirectory.writeSlice(directory, kind, directory.resolve(Hunt.SLICE)));
            ShrinkResult shrunk =
                    shrinker(rerun, symptom, directory, TimeBudget.UNLIMITED).shrinkFaults(original);
            smallest = generator.reduced(shrunk.smallest().orElse(original));
            if (shrunk.unfinished().isEmpty()) {
                Duration share = settings.budget().dividedBy(SETUP_BUDGET_DIVISOR);
                shrunk = shrunk.followedBy(
                        shrinker(rerunAlone, symptom, directory, share).shrinkSetup(smallest));
                smallest = generator.reduced(shrunk.smallest().orElseThrow());
            }
            remaining = shrunk.describeSettings();
            summary = summarize(original, smallest, shrunk);
        } catch (SunderException e) {
            summary = "not shrunk: " + e.getMessage();
        }
        String heading = String.join("\n", finding.headline(), summary, String.join("\n", remaining));
        Seal.ofThisUser().write(directory.resolve(Hunt.SHRUNK), ShrinkDirectory.text(smallest, heading));
        return summary;
    }

    private Shrinker shrinker(Rerun rerun, Symptom symptom, Path finding, Duration limit) {
        Path shrinkDirectory = finding.resolve("shrink");
        TimeBudget budget = new TimeBudget(limit);
        return settings.runtime().replaysExactly()
                ? Shrinker.forSimulation(
                        rerun, symptom, SHRINK_SEEDS, 1, shrinkDirectory, budget, new ShrinkListener() {})
                : new Shrinker(rerun, symptom, SHRINK_RUNS, shrinkDirectory, budget, new ShrinkListener() {});
    }

    private String summarize(Scenario original, Scenario smallest, ShrinkResult shrunk) {
        String size = smallest.faults().size() + " of " + original.faults().size() + " faults and "
                + smallest.partitions().size() + " of " + original.partitions().size() + " partitions";
        if (shrunk.originalRate().runs() == 0) {
            return "the hunt ended before it could be rerun";
        }
        if (settings.runtime().replaysExactly()) {
            return shrunk.rate().hits() == 0
                    ? "not reproduced in simulation"
                    : (smallest.faults().size() == original.faults().size()
                                            && smallest.partitions().size()
                                                    == original.partitions().size()
                                    ? "no fault or partition could be removed"
                                    : "shrunk to " + size)
                            + "; reproduced with --runtime simulation and seed " + smallest.seed();
        }
        return "reproduced on a fresh cluster in " + shrunk.originalRate()
                + (!smallest.equals(original) ? "; shrunk to " + size + ", reproduced in " + shrunk.rate() : "");
    }

    /** Returns an episode on another topic, with only the faults that are left in a candidate. */
    static Scenario withFaultsOf(Scenario candidate, Scenario episode) {
        // A fault that followed a removed one has another anchor in the candidate.
        return episode.withFaults(candidate.faults().stream()
                .flatMap(kept -> episode.faults().stream()
                        .filter(fault -> fault.id().equals(kept.id()))
                        .map(fault -> fault.withAnchor(withEventOf(fault, kept.anchor()))))
                .toList());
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
}
