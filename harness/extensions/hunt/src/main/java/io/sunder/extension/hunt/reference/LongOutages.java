package io.sunder.extension.hunt.reference;

import io.sunder.extension.hunt.reference.ReferenceComparison.Sample;
import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TriageRecord.Compared;
import io.sunder.harness.campaign.runs.TriageRecord.Enqueued;
import io.sunder.harness.campaign.runs.TriageRecord.OutageCompared;
import io.sunder.harness.campaign.runs.TriageRecord.Remark;
import io.sunder.harness.campaign.runs.TriageRecord.Simulated;
import io.sunder.harness.campaign.runs.TriageRecord.Unplanned;
import io.sunder.harness.campaign.triage.ComparisonRun;
import io.sunder.harness.campaign.triage.TriagedJob;
import io.sunder.harness.campaign.triage.Urgency;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.histories.verdict.AnomalyKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a {@link ReferenceComparison} that looks for longer outages. It keeps one {@link LongOutage} for each
 * scenario with a long outage, offers the runs that these need, and records their conclusions in the journal. Not
 * thread-safe.
 */
final class LongOutages {
    private static final Comparator<LongOutage> BY_LENGTH =
            Comparator.comparingLong(outage -> outage.result.liveness().unavailableMs());

    private final ReferenceComparison comparison;
    private final Reference reference;
    private final TriagedJob job;
    private final ResultFile journal;
    private final ParallelRunner runner;
    private final ResultListener listener;

    /** The longest outage of each scenario that has a long one. */
    private final Map<ComparedScenario, LongOutage> outages = new LinkedHashMap<>();

    /** The results in the journal whose outages have been considered. */
    private final Set<RunKey> measured = new HashSet<>();

    LongOutages(
            ReferenceComparison comparison,
            Reference reference,
            TriagedJob job,
            ResultFile journal,
            ParallelRunner runner,
            ResultListener listener) {
        this.comparison = comparison;
        this.reference = reference;
        this.job = job;
        this.journal = journal;
        this.runner = runner;
        this.listener = listener;
    }

    /** Considers the outages of the results that the journal has gained since the last call. */
    void addFromJournal() {
        journal.latest().stream()
                .filter(result -> LongOutage.isCandidate(result) && measured.add(result.key()))
                .forEach(this::add);
    }

    /** Notes the outage of a result, if it is long, and the longest of its scenario so far. */
    void add(RunSummary result) {
        Optional<RunSettings> settings = result.origin().flatMap(job::recreate);
        if (settings.isPresent()
                && LongOutage.isLong(result, settings.get().scenario().limits())) {
            ComparedScenario scenario = comparison.scenario(result.origin().orElseThrow(), settings.get());
            outages.merge(
                    scenario,
                    new LongOutage(result, scenario, settings.get().scenario().limits()),
                    BinaryOperator.maxBy(BY_LENGTH));
        }
    }

    /** Returns the next run for each open outage, the longest first. */
    Stream<ComparisonRun> nextRuns() {
        long commonMs = job.isSample() ? commonMs() : 0;
        return openOutages()
                .flatMap(outage -> outage.urgency(commonMs).map(urgency -> new OutageRun(outage, urgency)).stream());
    }

    /**
     * Returns the length up to which an outage is probably an ordinary failover: the reference has had one as long, and
     * it is at most twice the median of the long ones. One very long outage of the reference thus does not make all
     * others ordinary.
     */
    private long commonMs() {
        long medianMs = outages.values().stream()
                .sorted(BY_LENGTH)
                .skip(outages.size() / 2)
                .findFirst()
                .map(outage -> outage.result.liveness().unavailableMs())
                .orElse(0L);
        long longestMs =
                outages.values().stream().map(LongOutage::longestOnReferenceMs).reduce(0L, Math::max);
        return Math.min(longestMs, 2 * medianMs);
    }

    /** Returns the keys of the results that come from the journal, rather than from the cache of an earlier job. */
    Stream<RunKey> keysInJournal() {
        return outages.values().stream().map(outage -> outage.result.key()).filter(measured::contains);
    }

    /** Returns the result with the long outage of a scenario, if the next job should continue to compare it. */
    Optional<RunSummary> forNextJob(ComparedScenario scenario) {
        return Optional.ofNullable(outages.get(scenario))
                .filter(LongOutage::needsAnotherJob)
                .map(open -> open.result);
    }

    /**
     * Keeps the job from passing while an outage is probably a regression, but no run has shown it as a violation. A
     * job that is not a sample must also have compared each of its long outages to the end.
     */
    void markUnfinished() {
        List<LongOutage> open = openOutages().toList();
        for (LongOutage outage : outages.values()) {
            Optional<String> gap = Optional.empty();
            if (open.contains(outage) && outage.needsAnotherJob()) {
                gap = Optional.of("its outage is probably much longer than on " + reference
                        + ", but the comparison is unfinished");
            } else if (open.contains(outage) && outage.isOpen() && !job.isSample()) {
                gap = Optional.of("its outage "
                        + outage.scenario
                                .obstacle()
                                .map(why ->
                                        "cannot be compared with " + reference + " (" + why + "); set max-unavailable")
                                .orElse("may be longer than on " + reference + ", but the comparison is unfinished"));
            }
            mark(outage, gap);
        }
    }

    /**
     * Returns whether a result has exceeded a {@code max-unavailable} that this class has added to its scenario. That
     * outage has already been compared with the reference.
     */
    static boolean isDemonstration(RunSummary result, RunSettings settings) {
        return settings.scenario().limits().maxUnavailable().isEmpty()
                && result.findings().groups().stream().anyMatch(LongOutages::isOutage);
    }

    /** Returns those whose {@link Origin#work} has no outage that is a regression yet. One is enough to fail it. */
    private Stream<LongOutage> openOutages() {
        Set<String> failed = journal.latest().stream()
                .filter(result -> result.findings().groups().stream()
                        .anyMatch(group -> isOutage(group) && result.findings().is(ReferenceAnswer.REGRESSION, group)))
                .flatMap(result -> result.origin().stream())
                .map(Origin::work)
                .collect(Collectors.toSet());
        return outages.values().stream()
                .filter(outage -> !failed.contains(outage.origin.work()))
                .sorted(BY_LENGTH.reversed());
    }

    private static boolean isOutage(ViolationGroup group) {
        return group.signature().anomaly() == AnomalyKind.UNAVAILABLE;
    }

    /** Records whether the comparison of an outage keeps its result from passing. */
    private void mark(LongOutage outage, Optional<String> gap) {
        Optional<RunSummary> saved = journal.latest().stream()
                .filter(result -> result.origin().equals(Optional.of(outage.origin)))
                .findFirst();
        if (saved.isPresent()) {
            journal.append(saved.get().key(), new OutageCompared(gap));
        } else if (gap.isPresent()) {
            comparison.addUntimed(outage.result.movedTo("").with(new Unplanned(), new OutageCompared(gap)));
        }
    }

    /** Adds a run that has exceeded the limit of a proven outage to the journal, as a regression. */
    private void addDemonstration(LongOutage outage, RunSummary run) {
        RunSummary result = run.with(new Unplanned()).against(job.baseline());
        Map<ViolationGroup, FindingAttribution> answers = result.findings().groups().stream()
                .filter(LongOutages::isOutage)
                .collect(Collectors.toMap(
                        group -> group.withTicket(Optional.empty()),
                        group -> outage.attribution(reference.toString())));
        long seed = run.key().seed();
        if (answers.isEmpty()) {
            if (!comparison.keepIfNewFinding(
                    run, new Sample(outage.scenario, outage.result.key(), outage.origin, false, seed))) {
                run.deleteRun();
            }
            return;
        }
        listener.compared(comparison.add(result.with(
                new Enqueued(outage.origin.withSeed(seed)),
                new Simulated(ReferenceComparison.steps(run)),
                new Compared(answers, 0),
                new Remark("its max-unavailable is three times the longest outage on " + reference))));
    }

    private final class OutageRun implements ComparisonRun {
        private final LongOutage outage;
        private final Urgency urgency;

        OutageRun(LongOutage outage, Urgency urgency) {
            this.outage = outage;
            this.urgency = urgency;
        }

        @Override
        public Urgency urgency() {
            return urgency;
        }

        @Override
        public Duration estimatedCost() {
            return Duration.ZERO;
        }

        /**
         * Executes the next run for the outage. If that proves it, this also executes the run that should show
         * the outage as a violation, so that the job's budget cannot end between the two.
         */
        @Override
        public void execute() throws InterruptedException {
            listener.triaging("comparing outages: " + outage.describe(reference.toString()));
            if (!outage.isProven()) {
                comparison.sample(new Sample(
                        outage.scenario,
                        outage.result.key(),
                        outage.origin,
                        outage.needsReference(),
                        outage.nextSeed()));
            }
            if (outage.isProven()) {
                runner.sample(PlannedRun.of(outage.nextDemonstration()).withFollowUp(FollowUp.REPORT))
                        .ifPresent(result -> addDemonstration(outage, result));
            }
        }
    }
}
