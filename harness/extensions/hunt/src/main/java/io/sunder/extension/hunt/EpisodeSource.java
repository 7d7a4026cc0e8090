package io.sunder.extension.hunt;

import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TriageRecord;
import io.sunder.harness.campaign.triage.TriagedJob;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runtime.process.InstrumentedJar;
import io.sunder.workloads.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Generates the episodes that are missing from a hunt's journal, in the order of their numbers. An episode is
 * determined by its {@link Origin}, which the journal records. The origin has the hunt's own seed, unless the first
 * episode drawn with it was rejected because of the {@link RepeatedFindings}, or because the target supports none of
 * its faults. Thread-safe.
 */
final class EpisodeSource implements TriagedJob {
    private static final int MAX_CONSECUTIVE_UNSUPPORTED = 50;

    /** The last of these draws is taken whatever features and faults it has. */
    private static final int MAX_DRAWS = 8;

    private final HuntSettings settings;
    private final Episodes generator;
    private final ResultFile journal;
    private final WorkShard shard;

    /** Identifies the episodes, so that a hunt on a later build can draw them again. */
    private final String work;

    private final Map<RunKey, RunSummary> earlier;
    private final Map<RunKey, Origin> running = new ConcurrentHashMap<>();
    private final Map<RunKey, ScenarioException> unsupported = new ConcurrentHashMap<>();
    private final Map<Origin, Set<String>> features = new HashMap<>();
    private BooleanSupplier endCondition = () -> false;

    /** The number of this shard's episodes that have been started or skipped. */
    private int position;

    private int consecutiveUnsupported;

    EpisodeSource(HuntSettings settings, Episodes generator, ResultFile journal) {
        this.settings = settings;
        this.generator = generator;
        this.journal = journal;
        this.shard = settings.shard().orElse(WorkShard.ALL);
        this.work = settings.episodesIdentity().onAnyBuild().hash();
        this.earlier = journal.latest().stream().collect(Collectors.toMap(RunSummary::key, result -> result));
    }

    /** Sets the condition that ends the hunt before its budget. Call this before the jobs start. */
    void endWhen(BooleanSupplier condition) {
        endCondition = condition;
    }

    /**
     * Returns the next episode that has no verdict, and that the target supports.
     *
     * @throws RunException if the target supports none of many in a row
     */
    synchronized PlannedRun next() {
        while (true) {
            RunKey key = new RunKey(Hunt.NAME, shard.episode(++position));
            Optional<RunSummary> saved = Optional.ofNullable(earlier.get(key));
            if (saved.filter(RunSummary::hasVerdict).isEmpty()) {
                Origin origin = saved.flatMap(RunSummary::origin).orElseGet(() -> draw(key.seed()));
                try {
                    RunSettings run = settingsOf(origin);
                    settings.reference().ifPresent(reference -> reference.requireOtherThan(run));
                    running.put(key, origin);
                    return new PlannedRun(key, run).withFollowUp(FollowUp.REPORT);
                } catch (ScenarioException e) {
                    recordUnsupported(key, origin, e);
                }
            }
        }
    }

    private Origin draw(long number) {
        RepeatedFindings repeated = RepeatedFindings.of(journal.latest().stream()
                .filter(result -> result.key().scenario().equals(Hunt.NAME)
                        && result.origin().isPresent())
                .map(result -> new RepeatedFindings.Episode(
                        featuresOf(result.origin().orElseThrow()), FindingCause.allOf(result)))
                .toList());
        RandomGenerator random = Clock.system().random(~settings.seed(), Math.toIntExact(number));
        Origin origin = new Origin(work, settings.seed(), number, number);
        for (int draws = 1;
                draws < MAX_DRAWS
                        && (random.nextDouble() >= repeated.acceptance(featuresOf(origin))
                                || !isSupported(plan(origin)));
                draws++) {
            origin = new Origin(work, random.nextLong(), number, number);
        }
        return origin;
    }

    private Set<String> featuresOf(Origin origin) {
        return features.computeIfAbsent(origin, drawn -> plan(drawn).names());
    }

    private EpisodePlan plan(Origin origin) {
        return generator.plan(origin.workSeed(), Math.toIntExact(origin.number()));
    }

    /** Reruns are instrumented like episodes, so that they use the same warm workers. */
    private RunSettings settingsOf(Origin origin) {
        return settings.episode(generator.scenario(plan(origin), origin.number()))
                .withJvmOptions(settings.measuresCoverage() ? List.of(InstrumentedJar.OPTION) : List.of());
    }

    /** Returns an executor that notes the episodes for which the running cluster turns out to lack a feature. */
    RunExecutor skippingUnsupported(RunExecutor executor) {
        return (planned, created) -> {
            try {
                return executor.execute(planned, created);
            } catch (ScenarioException e) {
                unsupported.put(planned.key(), e);
                throw e;
            }
        };
    }

    /**
     * Returns the origin of an episode that has ended, or empty if the target does not support it. The journal
     * has it then.
     *
     * @throws ScenarioException if the user's scenario is at fault, such as an application that does not start
     */
    synchronized Optional<Origin> originOfEnded(RunSummary result) {
        Origin origin = Objects.requireNonNull(running.remove(result.key()));
        ScenarioException reason = unsupported.remove(result.key());
        if (reason != null && settings.base().isEmpty()) {
            recordUnsupported(result.key(), origin, reason);
            return Optional.empty();
        }
        if (reason != null && journal.latest().stream().noneMatch(RunSummary::hasVerdict)) {
            throw reason;
        }
        consecutiveUnsupported = 0;
        return Optional.of(origin);
    }

    /** Adds an episode that cannot run to the journal, where it counts as one without a verdict. */
    private void recordUnsupported(RunKey key, Origin origin, ScenarioException reason) {
        RunOutcome outcome = RunOutcome.Checked.unknown("not supported: " + reason.getMessage());
        journal.add(RunSummary.of(key, outcome, "").with(new TriageRecord.Enqueued(origin)));
        if (++consecutiveUnsupported >= MAX_CONSECUTIVE_UNSUPPORTED) {
            throw new RunException("the hunt was aborted: " + reason.getMessage(), reason);
        }
    }

    /**
     * Returns the reasons why a call of the hunt has tested too little, apart from those that {@link HuntReport}
     * derives from the whole journal. Earlier calls do not stand in for this one, because the program under test may
     * have changed since.
     *
     * @param ofThisCall the results that the call has added
     */
    synchronized List<String> shortfalls(List<RunSummary> ofThisCall) {
        List<RunSummary> added = HuntReport.episodes(ofThisCall);
        Criterion.Sample now =
                new Criterion.Sample(added.stream().map(RunSummary::criterion).toList());
        if (!earlier.isEmpty() && !now.hasEnough()) {
            return List.of(
                    "only " + now.judged() + " of the " + added.size() + " episodes of this call reached a verdict");
        }
        List<String> reasons = new ArrayList<>();
        if (!earlier.isEmpty() && settings.mayChangeUnnoticed()) {
            reasons.addAll(HuntReport.tooFew(added, " of this call"));
        }
        List<Origin> judged = HuntReport.episodes(journal.latest()).stream()
                .filter(result -> Criterion.Sample.isJudged(result.criterion()))
                .flatMap(result -> result.origin().stream())
                .toList();
        Map<String, String> requests = new TreeMap<>();
        settings.features().required().forEach(name -> requests.put(name, "--with " + name));
        for (int i = 0; i < settings.faults().size(); i++) {
            requests.put(new CustomFault(settings.faults().get(i)).name(), "--fault number " + (i + 1));
        }
        requests.forEach((name, option) -> {
            if (judged.stream().noneMatch(origin -> has(plan(origin), name))) {
                reasons.add("no episode with a verdict had what " + option + " asks for");
            }
        });
        return reasons;
    }

    /** Returns whether a plan has a feature, or a fault of a template. An episode omits the unsupported faults. */
    private boolean has(EpisodePlan plan, String name) {
        return plan.features().names().contains(name)
                || plan.faults().stream()
                        .filter(fault -> fault.template().equals(name))
                        .anyMatch(fault -> isSupported(new EpisodePlan(plan.features(), List.of(fault))));
    }

    private boolean isSupported(EpisodePlan plan) {
        try {
            return !generator.scenario(plan, 1).faults().isEmpty();
        } catch (ScenarioException e) {
            return false;
        }
    }

    @Override
    public String name() {
        return Hunt.NAME + " " + shard;
    }

    @Override
    public boolean isSample() {
        return true;
    }

    @Override
    public Optional<RunSettings> recreate(Origin origin) {
        try {
            return Optional.of(origin).filter(own -> own.work().equals(work)).map(this::settingsOf);
        } catch (ScenarioException noLongerSupported) {
            return Optional.empty();
        }
    }

    /** Reruns are numbered like episodes, so that those of different shards differ. */
    @Override
    public RunKey keyOfAdded(RunKey own) {
        long added = journal.latest().stream()
                .filter(saved -> saved.key().scenario().equals(RunKey.HUNT_RERUN))
                .count();
        return new RunKey(RunKey.HUNT_RERUN, shard.episode(Math.toIntExact(added) + 1));
    }

    @Override
    public Baseline baseline() {
        return settings.baseline();
    }

    @Override
    public boolean isOver() {
        return endCondition.getAsBoolean();
    }
}
