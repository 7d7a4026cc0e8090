package io.sunder.extension.hunt.reference;

import io.sunder.extension.hunt.reference.Finding.Part;
import io.sunder.extension.hunt.reference.ReferenceCache.Entry;
import io.sunder.extension.hunt.reference.SuspectedRegressions.Run;
import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultLine;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunFindings;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TriageRecord.Classified;
import io.sunder.harness.campaign.runs.TriageRecord.Compared;
import io.sunder.harness.campaign.runs.TriageRecord.Enqueued;
import io.sunder.harness.campaign.runs.TriageRecord.Remark;
import io.sunder.harness.campaign.runs.TriageRecord.Simulated;
import io.sunder.harness.campaign.runs.TriageRecord.Unplanned;
import io.sunder.harness.campaign.triage.ComparisonRun;
import io.sunder.harness.campaign.triage.ReferenceBuild;
import io.sunder.harness.campaign.triage.TriagedJob;
import io.sunder.harness.campaign.triage.Urgency;
import io.sunder.harness.decision.FindingStatus;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.histories.verdict.AnomalyKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Compares the findings in a job's journal with a reference, one run at a time, and appends the answers to the journal.
 * Each finding becomes a {@link SuspectedRegression}, which the {@link Evidence} of the runs so far confirms or
 * dismisses. {@link LongOutages} compares the outages of runs without findings.
 */
final class ReferenceComparison implements ReferenceBuild.Session {

    private final Reference reference;
    private final TriagedJob job;
    private final ResultFile journal;
    private final ParallelRunner runner;
    private final ResultListener listener;
    private final ReferenceCache cache;
    private final SuspectedRegressions suspects;
    private final LongOutages outages;

    /** The scenarios of the suspects, by their fingerprints. */
    private final Map<String, ComparedScenario> scenarios = new LinkedHashMap<>();

    /**
     * The results whose suspects have been added, or that an earlier invocation has decided. A result without a
     * verdict is never included, because its run is repeated.
     */
    private final Set<RunKey> reviewed = new HashSet<>();

    /** For each result that continues the regression of an earlier job, the result of that job. */
    private final Map<RunKey, RunSummary> earlierRegressions = new HashMap<>();

    /** For each result, the time of its comparison runs that has not yet been written to the journal. */
    private final Map<RunKey, Double> unsavedSeconds = new HashMap<>();

    /**
     * Creates a comparison, and takes up the findings that earlier jobs have left in the cache.
     *
     * @throws RunException if the cache is damaged
     */
    ReferenceComparison(
            Reference reference, TriagedJob job, ResultFile journal, ParallelRunner runner, ResultListener listener) {
        this.reference = reference;
        this.job = job;
        this.journal = journal;
        this.runner = runner;
        this.listener = listener;
        this.cache = ReferenceCache.read(reference.cacheFile(job.name()));
        this.suspects = new SuspectedRegressions(reference.toString());
        this.outages = new LongOutages(this, reference, job, journal, runner, listener);
        Set<ReferenceAnswer> open =
                Set.of(ReferenceAnswer.PENDING, ReferenceAnswer.PRESUMED, ReferenceAnswer.REGRESSION);
        journal.latest().stream()
                .filter(RunSummary::hasVerdict)
                .filter(result -> result.findings().attributions().stream()
                        .map(FindingAttribution::kind)
                        .noneMatch(open::contains))
                .forEach(decided -> reviewed.add(decided.key()));
        for (Entry entry : cache.scenarios()) {
            entry.pending().stream().map(ResultLine::fromJson).forEach(earlier -> carry(earlier, entry.fingerprint()));
        }
    }

    /**
     * Continues an earlier job's finding if this job has its scenario, and adds it to the journal if it is not there.
     */
    private void carry(RunSummary earlier, String fingerprint) {
        Optional<RunSettings> settings = earlier.origin()
                .flatMap(job::recreate)
                .filter(run -> new ComparedScenario(reference, "", run).fingerprint.equals(fingerprint));
        if (settings.isEmpty()) {
            return;
        }
        if (LongOutage.isCandidate(earlier)) {
            outages.add(earlier);
            return;
        }
        RunFindings found = earlier.findings();
        Map<ViolationGroup, FindingAttribution> reopened = reopened(found.answers());
        // The earlier job has reported the time that it spent, and how far it has shrunk the run.
        RunSummary carried = new RunSummary(earlier.key(), earlier.expected(), earlier.outcome(), 0, "", List.of())
                .with(
                        new Enqueued(found.origin().orElseThrow()),
                        new Unplanned(),
                        new Simulated(found.steps()),
                        new Compared(reopened, 0),
                        new Remark("an earlier job found this, and has its run"))
                .against(job.baseline());
        journal.latest().stream()
                .filter(saved -> saved.origin().equals(earlier.origin())
                        && saved.message().equals(earlier.message())
                        && saved.violations().equals(earlier.violations())
                        && !saved.findings().attributions().isEmpty())
                .findFirst()
                .or(() -> carried.isPending() ? Optional.of(add(carried)) : Optional.empty())
                .filter(result -> !reviewed.contains(result.key()))
                .ifPresent(result -> {
                    if (!reopened.equals(found.answers())) {
                        earlierRegressions.put(result.key(), earlier);
                    }
                    ask(result, true);
                });
    }

    /** A regression is asked again. If the build is unchanged, its cached runs give the same answer at once. */
    private static Map<ViolationGroup, FindingAttribution> reopened(Map<ViolationGroup, FindingAttribution> answers) {
        Map<ViolationGroup, FindingAttribution> attributions = new HashMap<>(answers);
        attributions.replaceAll((group, found) -> found.kind() == ReferenceAnswer.REGRESSION
                ? new FindingAttribution(ReferenceAnswer.PENDING, found.cause(), "a regression in an earlier job")
                : found);
        return attributions;
    }

    /** Adds a result that is not one of the job's own runs to the journal, under an unused key. */
    RunSummary add(RunSummary result) {
        return journal.add(job.keyOfAdded(result.key()), result);
    }

    /** Like {@link #add}, for a run whose time counts for another result. */
    RunSummary addUntimed(RunSummary result) {
        return add(new RunSummary(
                result.key(), result.expected(), result.outcome(), 0, result.runPath(), result.triage()));
    }

    @Override
    public RunSummary prepare(RunSummary result) {
        List<Part> parts = Finding.split(result);
        RunSummary split =
                result.with(new Classified(parts.stream().map(Part::group).toList()));
        List<ViolationGroup> unexpected = split.newFindings();
        Map<ViolationGroup, FindingAttribution> first = new HashMap<>();
        for (Part part : parts) {
            ViolationGroup group = part.group().withTicket(Optional.empty());
            String cause = FindingCause.of(part.group(), split).name();
            boolean accepted = part.group().isKnown() && result.statusOf(group) != FindingStatus.EXPECTED;
            if ((accepted || unexpected.contains(group)) && reference.hasBugOf(group, result)) {
                first.put(
                        group,
                        new FindingAttribution(
                                ReferenceAnswer.PRESUMED, cause, reference + " is known to have this bug"));
            } else if (unexpected.contains(group) && FindingStatus.isComparable(group)) {
                first.put(group, new FindingAttribution(ReferenceAnswer.PENDING, cause, "not yet run on " + reference));
            }
        }
        return first.isEmpty() ? result : split.with(new Simulated(steps(result)), new Compared(first, 0));
    }

    static long steps(RunSummary result) {
        return result.directory()
                .flatMap(run ->
                        RunException.wrapIo(run.path() + " cannot be read", () -> SimulationRecord.read(run.path())))
                .map(simulation -> simulation.totals().steps())
                .orElse(0L);
    }

    @Override
    public List<ComparisonRun> review() {
        answerNewFindings();
        outages.addFromJournal();
        return Stream.<ComparisonRun>concat(suspects.next().stream().map(SuspectRun::new), outages.nextRuns())
                .sorted(Comparator.comparing(ComparisonRun::urgency))
                .toList();
    }

    private final class SuspectRun implements ComparisonRun {
        private final Run run;

        SuspectRun(Run run) {
            this.run = run;
        }

        @Override
        public Urgency urgency() {
            return run.urgency();
        }

        @Override
        public Duration estimatedCost() {
            return run.suspect().estimatedCost();
        }

        @Override
        public void execute() throws InterruptedException {
            SuspectedRegression suspect = run.suspect();
            listener.triaging("comparing " + suspect.cause + ": "
                    + suspects.evidence(suspect).describeRuns(reference.toString()));
            sample(new Sample(suspect.scenario, suspect.key, suspect.origin, run.onReference(), run.seed()));
        }
    }

    private void answerNewFindings() {
        for (RunSummary result : journal.latest()) {
            if (result.hasVerdict() && !reviewed.contains(result.key())) {
                ask(result, false);
            }
        }
        publish(suspects.answer());
    }

    /** Adds a suspect for each finding of a result that has a first answer. */
    private void ask(RunSummary result, boolean carried) {
        reviewed.add(result.key());
        // What the scenario expects or a baseline accepts is not compared, and must not vouch for the rest.
        List<Part> compared = Finding.split(result).stream()
                .filter(part -> result.findings().attribution(part.group()).isPresent())
                .toList();
        Optional<RunSettings> settings =
                compared.isEmpty() ? Optional.empty() : result.origin().flatMap(job::recreate);
        if (settings.isEmpty() || LongOutages.isDemonstration(result, settings.get())) {
            return;
        }
        ComparedScenario scenario = scenario(result.origin().orElseThrow(), settings.get());
        for (Finding finding : Finding.of(compared)) {
            List<ViolationGroup> groups = compared.stream()
                    .filter(part -> part.failureMode().equals(finding.failureMode()))
                    .map(Part::group)
                    .toList();
            FindingAttribution saved =
                    result.findings().attribution(groups.get(0)).orElseThrow();
            // Once runs have cast doubt on a recognized bug, only further runs can accept it again.
            boolean presumedOld = saved.kind() != ReferenceAnswer.PENDING
                    && groups.stream().allMatch(group -> reference.hasBugOf(group, result));
            suspects.add(
                    new SuspectedRegression(
                            result, scenario, FindingCause.of(groups.get(0), result), finding, presumedOld, carried),
                    saved);
        }
    }

    ComparedScenario scenario(Origin origin, RunSettings settings) {
        ComparedScenario created = new ComparedScenario(reference, origin.work(), settings);
        return scenarios.computeIfAbsent(created.fingerprint, fingerprint -> {
            created.build.ifPresent(build -> {
                created.addCached(cache.ofReference(fingerprint));
                created.ofBuild.addAll(cache.ofBuild(fingerprint, build));
            });
            return created;
        });
    }

    /** A run of a scenario on one of the builds, for the result with this key and origin. */
    record Sample(ComparedScenario scenario, RunKey key, Origin origin, boolean onReference, long seed) {}

    /** Executes a run, adds it to the evidence of its scenario, and saves the answers that change. */
    void sample(Sample run) throws InterruptedException {
        RunSettings own = run.scenario().withSeed(run.seed());
        // Signatures need the dumps, which come with the report.
        PlannedRun planned =
                PlannedRun.of(run.onReference() ? reference.settings(own) : own).withFollowUp(FollowUp.REPORT);
        runner.sample(planned).ifPresent(result -> complete(run, result));
    }

    private void complete(Sample run, RunSummary result) {
        ComparedScenario scenario = run.scenario();
        unsavedSeconds.merge(run.key(), result.seconds(), Double::sum);
        if (result.hasVerdict()) {
            scenario.add(
                    run.onReference(),
                    new ComparedRun(
                            run.seed(),
                            ComparedRun.isConclusive(result),
                            steps(result),
                            Finding.of(Finding.split(result)),
                            LongOutage.outageMs(result)),
                    result.seconds());
        } else {
            scenario.addError(run.onReference(), result.message());
        }
        if (run.onReference() || !keepIfNewFinding(result, run)) {
            result.deleteRun();
        }
        publish(suspects.answer());
        saveCache();
    }

    /**
     * Adds a run of the build under test to the journal, and returns true, if it has a finding for which the job has no
     * run in this scenario yet.
     */
    boolean keepIfNewFinding(RunSummary sample, Sample run) {
        ComparedScenario scenario = run.scenario();
        RunSummary prepared = prepare(sample.with(new Unplanned()).against(job.baseline()));
        boolean isNew = Finding.split(prepared).stream()
                .filter(part -> prepared.findings().is(ReferenceAnswer.PENDING, part.group()))
                .anyMatch(part -> suspects.stream()
                        .noneMatch(
                                asked -> asked.scenario == scenario && asked.hasRun && asked.finding.includes(part)));
        // What the settings allow is not compared, so it is new unless it has failed the job already.
        isNew |= prepared.hasCertainlyFailed()
                && journal.latest().stream()
                        .filter(RunSummary::hasCertainlyFailed)
                        .noneMatch(saved -> FindingCause.allOf(saved).containsAll(FindingCause.allOf(prepared)));
        if (isNew) {
            RunSummary added = addUntimed(prepared.with(
                    new Enqueued(run.origin().withSeed(run.seed())),
                    new Remark("found while comparing " + run.key() + " with " + reference)));
            ask(added, false);
            listener.compared(added);
        }
        return isNew;
    }

    private void publish(Set<RunKey> changed) {
        changed.forEach(key -> listener.compared(update(key)));
    }

    /** Appends the answers and the evidence so far to a result in the journal. */
    private RunSummary update(RunKey key) {
        Map<FailureMode, FindingAttribution> answers = new HashMap<>();
        suspects.stream()
                .filter(suspect -> suspect.key.equals(key))
                .forEach(suspect -> answers.put(suspect.finding.failureMode(), suspects.attribution(suspect)));
        RunSummary saved = journal.latest(List.of(key)).getFirst();
        Map<ViolationGroup, FindingAttribution> byGroup = new HashMap<>();
        for (Part part : Finding.split(saved)) {
            FindingAttribution answer = answers.get(part.failureMode());
            if (answer != null && saved.findings().attribution(part.group()).isPresent()) {
                byGroup.put(part.group().withTicket(Optional.empty()), answer);
            }
        }
        return journal.append(key, new Compared(byGroup, Objects.requireNonNullElse(unsavedSeconds.remove(key), 0.0)));
    }

    @Override
    public void save() {
        answerNewFindings();
        Stream.concat(suspects.stream().map(suspect -> suspect.key), outages.keysInJournal())
                .distinct()
                .forEach(this::update);
        outages.markUnfinished();
        saveCache();
    }

    private void saveCache() {
        List<Entry> entries = scenarios.values().stream()
                .flatMap(scenario -> scenario.build.stream()
                        .map(build -> new Entry(
                                scenario.fingerprint,
                                scenario.work,
                                scenario.ofReference,
                                build,
                                scenario.ofBuild,
                                pending(scenario))))
                .toList();
        if (!entries.isEmpty()) {
            ReferenceCache.add(reference.cacheFile(job.name()), entries);
        }
    }

    /**
     * Returns the results of a scenario that the next job should take up, because it may not come across them by
     * itself: one for each kind of regression, and one for each kind of pending finding that more runs could decide.
     */
    private List<JsonNode> pending(ComparedScenario scenario) {
        Map<Map.Entry<FailureMode, Set<AnomalyKind>>, RunSummary> byKind = new LinkedHashMap<>();
        for (SuspectedRegression suspect :
                suspects.stream().filter(each -> each.scenario == scenario).toList()) {
            RunSummary result = journal.latest(List.of(suspect.key)).get(0);
            boolean continued = result.isPending() && needsAnotherJob(suspect, result);
            if (continued || (suspect.answer == ReferenceAnswer.REGRESSION && !scenario.ofReference.isEmpty())) {
                byKind.putIfAbsent(
                        Map.entry(
                                suspect.finding.failureMode(),
                                suspect.finding.sizes().keySet()),
                        continued && result.hasPendingLoss()
                                ? earlierRegressions.getOrDefault(suspect.key, result)
                                : result);
            }
        }
        return Stream.concat(byKind.values().stream(), outages.forNextJob(scenario).stream())
                .distinct()
                .<JsonNode>map(ResultLine::toJson)
                .toList();
    }

    /**
     * Returns whether the next job should continue to compare a pending finding. No number of runs on the reference
     * accepts a loss. It ends only if it was a regression, and so frequent, and the changed build no longer shows it.
     */
    private boolean needsAnotherJob(SuspectedRegression suspect, RunSummary result) {
        Evidence evidence = suspects.evidence(suspect);
        return (result.hasPendingLoss() && suspect.answer == ReferenceAnswer.PENDING)
                ? !(earlierRegressions.containsKey(suspect.key) && evidence.isAbsentFromBuild())
                : evidence.needsAnotherJob();
    }
}
