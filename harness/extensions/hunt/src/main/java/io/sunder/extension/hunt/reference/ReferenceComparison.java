package io.sunder.extension.hunt.reference;

import io.sunder.extension.hunt.reference.Finding.Part;
import io.sunder.extension.hunt.reference.Questions.Run;
import io.sunder.extension.hunt.reference.ReferenceCache.Entry;
import io.sunder.extension.hunt.reference.ReferenceCache.Pending;
import io.sunder.harness.campaign.ComparedJob;
import io.sunder.harness.campaign.Origin;
import io.sunder.harness.campaign.ReferenceBuild;
import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunFindings;
import io.sunder.harness.campaign.runs.RunFindings.Compared;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.campaign.runs.TestedBuild;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Standing;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.RunException;
import io.sunder.harness.report.SimulationRecord;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.histories.verdict.AnomalyKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Compares the findings of a job with a reference, between the job's own runs, and keeps the answers in its results.
 * Thread-safe. A job calls {@link #resume} once; {@link #prepare}, {@link #add} and {@link #advance} for each result;
 * and {@link #save} at its end.
 */
public final class ReferenceComparison implements ReferenceBuild.Session {

    /** The part of the job's time that comparisons may take until a regression is likely. */
    private static final double SHARE = 0.25;

    /** The part that recognized bugs may take while the job has runs of its own. A hunt meets a dozen of them. */
    private static final double PRESUMED_SHARE = 0.05;

    private final Reference reference;
    private final ComparedJob job;
    private final ResultFile results;
    private final ParallelRunner runner;
    private final TimeBudget budget;
    private final int jobs;
    private final ReferenceCache cache;

    private final Questions questions = new Questions();
    private final Map<String, ComparedScenario> scenarios = new LinkedHashMap<>();
    private final Map<ComparedScenario, String> builds = new HashMap<>();
    private final Map<RunKey, RunSummary> latest = new LinkedHashMap<>();
    private final Map<RunKey, Double> unsavedSeconds = new HashMap<>();
    private double seconds;
    private double presumedSeconds;

    /**
     * Creates a comparison, and reads what earlier jobs have learned.
     *
     * @param jobs the number of runs that the job executes at a time
     * @throws RunException if the cache is damaged
     */
    public ReferenceComparison(
            Reference reference,
            ComparedJob job,
            ResultFile results,
            ParallelRunner runner,
            TimeBudget budget,
            int jobs) {
        this.reference = reference;
        this.job = job;
        this.results = results;
        this.runner = runner;
        this.budget = budget;
        this.jobs = jobs;
        this.cache = ReferenceCache.read(reference.cacheFile(job.name()));
    }

    @Override
    public synchronized void resume() {
        for (Entry entry : cache.scenarios()) {
            Optional<RunSettings> settings =
                    entry.pending().isEmpty() ? Optional.empty() : job.recreate(entry.origin());
            if (settings.isPresent()
                    && new ComparedScenario(reference, entry.origin(), settings.get())
                            .fingerprint.equals(entry.fingerprint())) {
                ComparedScenario scenario = scenario(entry.origin(), settings.get());
                entry.pending()
                        .forEach(each -> resumed(ResultFile.fromJson(each.result()))
                                .ifPresent(result -> ask(result, scenario, each.seed(), true)));
            }
        }
        publish(questions.answer());
    }

    private Optional<RunSummary> resumed(RunSummary earlier) {
        Compared compared = earlier.findings().compared();
        // The earlier job has reported the time that it spent.
        RunSummary carried = earlier.withFindings(
                        earlier.findings().withCompared(new Compared(reopened(compared), 0, compared.steps())))
                .against(job.baseline())
                .withRunPath("")
                .withSeconds(0)
                .withDetails(List.of("an earlier job found this, and has its run"));
        return results.latest(List.of(earlier.key())).stream()
                .filter(saved -> saved.message().equals(earlier.message())
                        && !saved.findings().attributions().isEmpty())
                .findFirst()
                .or(() -> carried.isPending() ? Optional.of(job.add(carried)) : Optional.empty());
    }

    /** A regression is asked again. If the build is unchanged, its cached runs give the same answer at once. */
    private static Map<ViolationGroup, FindingAttribution> reopened(Compared compared) {
        Map<ViolationGroup, FindingAttribution> attributions = new HashMap<>(compared.attributions());
        attributions.replaceAll((group, found) -> found.kind() == ReferenceAnswer.REGRESSION
                ? new FindingAttribution(ReferenceAnswer.PENDING, found.cause(), "a regression in an earlier job")
                : found);
        return attributions;
    }

    @Override
    public RunSummary prepare(RunSummary result) {
        List<Part> parts = parts(result);
        RunFindings findings =
                result.findings().withGroups(parts.stream().map(Part::group).toList());
        List<ViolationGroup> unexpected = result.withFindings(findings).newFindings();
        Map<ViolationGroup, FindingAttribution> first = new HashMap<>();
        for (Part part : parts) {
            ViolationGroup group = part.group().withTicket(Optional.empty());
            String cause = part.cause().toString();
            boolean accepted = part.group().isKnown() && result.standing(group) != Standing.EXPECTED;
            if ((accepted || unexpected.contains(group)) && reference.hasBugOf(group, result)) {
                first.put(
                        group,
                        new FindingAttribution(
                                ReferenceAnswer.PRESUMED, cause, reference + " is known to have this bug"));
            } else if (unexpected.contains(group) && Standing.isComparable(group)) {
                first.put(group, new FindingAttribution(ReferenceAnswer.PENDING, cause, "not yet run on " + reference));
            }
        }
        return first.isEmpty()
                ? result
                : result.withFindings(findings.withCompared(new Compared(first, 0, steps(result))));
    }

    private List<Part> parts(RunSummary result) {
        return Finding.split(result.findings().groups(), job::topic);
    }

    private static long steps(RunSummary result) {
        return result.directory()
                .flatMap(run ->
                        RunException.wrapIo(run.path() + " cannot be read", () -> SimulationRecord.read(run.path())))
                .map(simulation -> simulation.totals().steps())
                .orElse(0L);
    }

    @Override
    public synchronized void add(Origin origin, RunSettings settings, RunSummary result) {
        if (!result.findings().attributions().isEmpty() && !latest.containsKey(result.key())) {
            ask(result, scenario(origin, settings), settings.scenario().seed(), false);
            publish(questions.answer());
            saveCache();
        }
    }

    private ComparedScenario scenario(Origin origin, RunSettings settings) {
        ComparedScenario created = new ComparedScenario(reference, origin, settings);
        return scenarios.computeIfAbsent(created.fingerprint, fingerprint -> {
            if (reference.isIdentified(settings)) {
                String build = identity(settings);
                builds.put(created, build);
                created.addCached(cache.ofReference(fingerprint));
                created.ofBuild.addAll(cache.ofBuild(fingerprint, build));
            }
            return created;
        });
    }

    /** Identifies the build under test. It is empty if the build can change unnoticed. */
    private static String identity(RunSettings settings) {
        TestedBuild build = TestedBuild.of(settings.scenario());
        return build.unidentified().isEmpty() && !settings.runtime().mayUseImages()
                ? settings.scenario().target() + " " + build.checksum() + " "
                        + settings.scenario().cluster().properties().hashCode()
                : "";
    }

    private void ask(RunSummary result, ComparedScenario scenario, long seed, boolean carried) {
        latest.put(result.key(), result);
        // What the scenario expects or a baseline accepts is not compared, and must not vouch for the rest.
        List<Part> compared = parts(result).stream()
                .filter(part -> result.findings().attribution(part.group()).isPresent())
                .toList();
        for (Finding finding : Finding.of(compared)) {
            boolean presumedOld = compared.stream()
                    .filter(part -> part.cause().equals(finding.cause()))
                    .allMatch(part -> reference.hasBugOf(part.group(), result));
            questions.add(new Question(result, scenario, seed, finding, presumedOld, carried));
        }
    }

    @Override
    public void advance(Runnable beforeRun) throws InterruptedException {
        run(beforeRun, budget::elapsed, PRESUMED_SHARE);
    }

    @Override
    public void finish() throws InterruptedException {
        run(() -> {}, budget::limit, SHARE);
    }

    private void run(Runnable beforeRun, Supplier<Duration> pace, double presumedShare) throws InterruptedException {
        for (Optional<Run> next = claim(pace.get(), presumedShare);
                next.isPresent();
                next = claim(pace.get(), presumedShare)) {
            Run run = next.get();
            RunSettings own = run.question().scenario.withSeed(run.seed());
            beforeRun.run();
            // Signatures need the dumps, which come with the report.
            PlannedRun planned = PlannedRun.of(run.onReference() ? reference.settings(own) : own)
                    .withFollowUp(FollowUp.REPORT);
            complete(run, runner.sample(planned, runner.executor()));
        }
    }

    private synchronized Optional<Run> claim(Duration pace, double presumedShare) {
        if (budget.isExhausted() || runner.isStopped() || job.isOver()) {
            return Optional.empty();
        }
        double dueSeconds = jobs * pace.toMillis() / 1e3;
        Optional<Run> next = questions.next(urgency -> switch (urgency) {
            case LIKELY -> true;
            case FIRST -> seconds < SHARE * jobs * budget.limit().toMillis() / 1e3;
            case PENDING -> seconds < SHARE * dueSeconds;
            case PRESUMED -> seconds < SHARE * dueSeconds && presumedSeconds < presumedShare * dueSeconds;
        });
        next.map(Run::question).ifPresent(question -> {
            question.scenario.running = true;
            job.comparing(question.cause() + ": " + questions.evidence(question).describeRuns(reference.toString()));
        });
        return next;
    }

    private synchronized void complete(Run run, Optional<RunSummary> ended) {
        ComparedScenario scenario = run.question().scenario;
        scenario.running = false;
        if (ended.isEmpty()) {
            return;
        }
        RunSummary result = ended.get();
        seconds += result.seconds();
        presumedSeconds += run.question().presumedOld ? result.seconds() : 0;
        unsavedSeconds.merge(run.question().key, result.seconds(), Double::sum);
        if (result.hasVerdict()) {
            boolean conclusive = result.status() == Status.INVALID
                    || (result.status() == Status.VALID && result.liveness().tested());
            scenario.add(
                    run.onReference(),
                    new ComparedRun(run.seed(), conclusive, steps(result), Finding.of(parts(result))));
        } else {
            scenario.addError(run.onReference(), result.message());
        }
        if (run.onReference() || !keepIfNews(result, run)) {
            result.deleteRun();
        }
        publish(questions.answer());
        saveCache();
    }

    /** A run of the build becomes a result if it has a finding of which the job has no run in this scenario. */
    private boolean keepIfNews(RunSummary sample, Run run) {
        ComparedScenario scenario = run.question().scenario;
        RunFindings found = sample.findings();
        // Only its violations count. What else it failed to test, it was not asked to.
        RunSummary prepared = prepare(sample.withFindings(
                        new RunFindings(found.groups(), List.of(), found.expectedAnomalies(), found.guarantees()))
                .against(job.baseline()));
        boolean news = parts(prepared).stream()
                .filter(part -> prepared.findings().is(ReferenceAnswer.PENDING, part.group()))
                .anyMatch(part -> questions.stream()
                        .noneMatch(
                                asked -> asked.scenario == scenario && asked.hasRun && asked.finding.includes(part)));
        String remark = "found while comparing " + run.question().key + " with " + reference;
        if (news) {
            RunSummary added = job.add(prepared.withRemark(remark));
            ask(added, scenario, run.seed(), false);
            job.compared(added);
        }
        return news;
    }

    private void publish(Set<RunKey> changed) {
        changed.forEach(key -> job.compared(update(key)));
    }

    /** Writes the answers and the evidence so far into a saved result. */
    private RunSummary update(RunKey key) {
        Map<ComparedCause, FindingAttribution> answers = new HashMap<>();
        questions.stream()
                .filter(question -> question.key.equals(key))
                .forEach(question -> answers.put(
                        question.cause(), questions.evidence(question).attribution(reference.toString())));
        double more = Objects.requireNonNullElse(unsavedSeconds.remove(key), 0.0);
        RunSummary updated = results.update(key, saved -> {
            Compared before = saved.findings().compared();
            Map<ViolationGroup, FindingAttribution> all = new HashMap<>(before.attributions());
            parts(saved)
                    .forEach(part -> all.computeIfPresent(
                            part.group().withTicket(Optional.empty()),
                            (group, old) -> old.kind() == ReferenceAnswer.REGRESSION
                                    ? old
                                    : answers.getOrDefault(part.cause(), old)));
            return saved.withFindings(
                    saved.findings().withCompared(new Compared(all, before.seconds() + more, before.steps())));
        });
        latest.put(key, updated);
        return updated;
    }

    @Override
    public synchronized void save() {
        List.copyOf(latest.keySet()).forEach(this::update);
        saveCache();
    }

    private void saveCache() {
        if (!builds.isEmpty()) {
            List<Entry> entries = scenarios.values().stream()
                    .filter(builds::containsKey)
                    .map(scenario -> new Entry(
                            scenario.fingerprint,
                            scenario.origin,
                            scenario.ofReference,
                            Objects.requireNonNull(builds.get(scenario)),
                            scenario.ofBuild,
                            pending(scenario)))
                    .toList();
            ReferenceCache.add(reference.cacheFile(job.name()), entries);
        }
    }

    /**
     * Returns one result for each kind of finding of a scenario that is a regression, or is pending unless the next
     * job could add little. The next job may not come across a rare regression by itself.
     */
    private List<Pending> pending(ComparedScenario scenario) {
        Map<Map.Entry<ComparedCause, Set<AnomalyKind>>, Pending> byKind = new LinkedHashMap<>();
        for (Question question :
                questions.stream().filter(each -> each.scenario == scenario).toList()) {
            RunSummary result = Objects.requireNonNull(latest.get(question.key));
            boolean continued =
                    result.isPending() && questions.evidence(question).needsAnotherJob();
            if (continued || question.answer == ReferenceAnswer.REGRESSION) {
                byKind.putIfAbsent(
                        Map.entry(question.cause(), question.finding.sizes().keySet()),
                        new Pending(question.seed, ResultFile.toJson(result)));
            }
        }
        return byKind.values().stream().distinct().toList();
    }
}
