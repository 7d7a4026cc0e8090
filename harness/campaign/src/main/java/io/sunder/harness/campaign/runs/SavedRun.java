package io.sunder.harness.campaign.runs;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.report.ReportFile;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.runner.replay.Confirmation;
import io.sunder.harness.runner.replay.Confirmation.ConfirmationAttempt;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.AnomalySelector.OfGuarantee;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A finished run, with everything that is needed to repeat it.
 *
 * @param directory the real path of the run directory, because the link {@code latest} changes with each run
 * @param schedule the scenario and settings that were run
 * @param simulated the scenario as it was requested, if the run was simulated; only this form replays it exactly
 * @param modified whether properties other than secrets were changed, so that a replay tests something else
 */
public record SavedRun(
        Path directory, RecordedSchedule schedule, Verdict verdict, Optional<Scenario> simulated, boolean modified) {

    public Outcome outcome() {
        return verdict.outcome();
    }

    /** Returns the kinds of the run's violations: the most severe first, and the broken invariants last. */
    public List<AnomalyKind> anomalies() {
        return verdict.violations().stream()
                .map(Findings::kind)
                .distinct()
                .sorted(Comparator.comparing(AnomalyKind::isInvariant))
                .toList();
    }

    /**
     * Opens a run and checks its history.
     *
     * @param name a run directory, or its path in the store: {@code latest}, {@code quickstart} (the latest run of that
     *     scenario) or {@code quickstart/20261202T165412.878Z}
     * @param store the directory that contains the runs
     * @param overrides applied to the scenarios to repeat; they can supply the secrets, which were not saved
     * @throws ScenarioException if the run does not exist, cannot be repeated or is not trusted
     * @throws io.sunder.histories.history.HistoryException if its history cannot be read
     */
    public static SavedRun open(String name, Path store, TrustPolicy trust, Overrides overrides) {
        RunDirectory run = find(name, store);
        String text = ScenarioFile.text(run.schedule());
        String current = Migrations.scenario(run.schedule().toString(), text);
        RecordedSchedule recorded = RecordedSchedule.read(run.schedule().toString(), current);
        trust.require(run.schedule().toString(), text, ScheduleFile.privileges(recorded));
        Optional<Scenario> simulated = ScheduleFile.runtime(recorded.run()).replaysExactly()
                ? Optional.of(requestedScenario(run, trust, overrides))
                : Optional.empty();
        RecordedSchedule changed = RecordedSchedule.read(run.schedule().toString(), current, overrides);
        boolean modified =
                !ScenarioSecrets.masked(changed.concrete()).equals(ScenarioSecrets.masked(recorded.concrete()));
        return new SavedRun(run.path(), changed, HistoryCheck.check(run.history()), simulated, modified);
    }

    private static Scenario requestedScenario(RunDirectory run, TrustPolicy trust, Overrides overrides) {
        String source = run.scenario().toString();
        String text = ScenarioFile.text(run.scenario());
        // The command line of this run is not that of a later one.
        String current = Migrations.scenario(source, text).replaceFirst("\\A(# as run by.*\n)+", "");
        ScenarioDocument document = ScenarioDocument.parse(source, current);
        trust.require(source, text, Privileges.of(document.compile()));
        return overrides.compile(document);
    }

    /**
     * Returns the scenario in the form that its author gave it, with the options of the run. Returns empty if Sunder
     * generated it or any of its faults, or if the runtime cannot inject all of them. So it does if it has a secret,
     * because its parts are printed with their values.
     *
     * @throws ScenarioException if its file needs the user's consent
     */
    public Optional<Scenario> written(TrustPolicy trust, Overrides overrides) {
        RunDirectory run = RunDirectory.of(directory);
        if (!omittedFaults().isEmpty() || !Files.isRegularFile(run.scenario())) {
            return Optional.empty();
        }
        Scenario requested = requestedScenario(run, trust, overrides);
        List<String> ids = requested.faults().stream().map(FaultSpec::id).toList();
        boolean isGenerated = requested.nemesis().isPresent()
                || !schedule.concrete().faults().stream().map(FaultSpec::id).allMatch(ids::contains)
                || ScenarioFile.text(run.scenario()).endsWith(ScenarioWriter.text(requested));
        boolean hasSecret = !ScenarioSecrets.masked(requested).equals(requested);
        return isGenerated || hasSecret ? Optional.empty() : Optional.of(requested);
    }

    /** Opens a run that was made here or has no privileges. */
    public static SavedRun open(String name, Path store) {
        return open(name, store, TrustPolicy.strict(), Overrides.NONE);
    }

    /** Returns the runtime on which the run is repeated. */
    public ClusterRuntime runtime() {
        return ScheduleFile.runtime(schedule.run());
    }

    /** Returns this run, to be repeated on a runtime. Another runtime than the run's uses its default link engine. */
    public SavedRun on(ClusterRuntime runtime) {
        return with(RuntimeChoice.NONE.on(runtime));
    }

    /**
     * Returns this run, to be repeated as it was run, except for what the user has chosen.
     *
     * @throws ScenarioException if the run tested an image that the chosen runtime would not use
     */
    public SavedRun with(RuntimeChoice choice) {
        if (!choice.runtime().orElseGet(this::runtime).mayUseImages() && ScheduleFile.hasNamedNodeImage(schedule)) {
            throw new ScenarioException(
                    directory.toString(), "tested a named image, which only containers can run; omit --runtime");
        }
        Map<String, String> settings = ScheduleFile.overridden(schedule.run(), choice);
        return new SavedRun(
                directory,
                new RecordedSchedule(schedule.concrete(), schedule.planned(), settings),
                verdict,
                simulated,
                modified);
    }

    /** Returns the ids of the faults that the runtime cannot inject. */
    public List<String> omittedFaults() {
        return runtime().has(Capability.SIMULATED_MACHINES) ? List.of() : schedule.simulationOnlyFaults();
    }

    /** Returns whether a fault is omitted that is not optional, so that a valid replay says nothing about the run. */
    public boolean omitsRequiredFault() {
        List<String> omitted = omittedFaults();
        return schedule.planned().faults().stream()
                .anyMatch(fault -> !fault.optional() && omitted.contains(fault.id()));
    }

    /** Returns whether a wait failed or a required fault had no effect. The recorded schedule then lacks steps. */
    public boolean leftStepsUndone() {
        return verdict.unknown().stream()
                .map(UnknownReason::kind)
                .anyMatch(kind -> kind == UnknownReason.Kind.STATE_NOT_REACHED
                        || kind == UnknownReason.Kind.FAULT_WITHOUT_EFFECT);
    }

    /**
     * Adds replays on real nodes to the confirmation of a simulated finding, and rewrites its HTML report. Does nothing
     * for any other run or replay.
     *
     * @throws RunException if the run directory cannot be written
     */
    public void recordConfirmation(Symptom symptom, Proportion rate) {
        if (simulated.isPresent() && !modified && outcome() == Outcome.INVALID) {
            recordConfirmation(directory, symptom, rate);
        }
    }

    /** Like {@link #recordConfirmation(Symptom, Proportion)}, for any simulated run that was tried on this runtime. */
    public void recordConfirmation(Path simulatedRun, Symptom symptom, Proportion rate) {
        if (!runtime().hasRealNodes() || rate.runs() == 0) {
            return;
        }
        String nodes = runtime().nodes();
        ConfirmationAttempt attempt =
                new ConfirmationAttempt(nodes, symptom.toString(), rate.hits(), rate.runs(), omittedFaults());
        RunException.wrapIo(
                simulatedRun + " cannot be written",
                () -> Confirmation.read(simulatedRun).plus(attempt).write(simulatedRun));
        RunDirectory run = RunDirectory.of(simulatedRun);
        ReportFile.write(run.history(), run.report());
    }

    /** Returns the scenario whose simulation must equal the run, or empty if the run cannot be repeated exactly. */
    public Optional<Scenario> exactScenario() {
        return simulated.filter(scenario -> runtime().replaysExactly() && !modified);
    }

    /**
     * Returns the guarantees and anomalies with these names, or by default what the run has shown. Whether a lost
     * record had been read depends on timing, so the default has {@code durability} in place of the kinds of loss. A
     * broken invariant can recur without its consequences, so it counts only if there is no other violation. Without
     * any violation, the default is the allowed loss or the allowed duplicates.
     *
     * @throws UsageException if the run lacks one of them
     */
    public List<AnomalySelector> select(List<AnomalySelector> requested) {
        List<AnomalySelector> shown = AnomalySelector.all().stream()
                .filter(one -> one instanceof AnomalyKind kind
                        ? anomalies().contains(kind)
                        : verdict.guarantees().of(one.guarantee()).isBroken())
                .toList();
        for (AnomalySelector one : requested) {
            if (!shown.contains(one)) {
                throw new UsageException("the run has no violation '" + one.json() + "'; it has: "
                        + (shown.isEmpty()
                                ? "none"
                                : String.join(
                                        ", ",
                                        shown.stream()
                                                .map(AnomalySelector::json)
                                                .toList())));
            }
        }
        if (!requested.isEmpty()) {
            return requested.stream().distinct().toList();
        } else if (anomalies().isEmpty()) {
            return verdict.leading().stream()
                    .<AnomalySelector>map(found -> new OfGuarantee(found.kind().guarantee()))
                    .toList();
        }
        boolean onlyInvariants = anomalies().stream().allMatch(AnomalyKind::isInvariant);
        return anomalies().stream()
                .filter(kind -> onlyInvariants || !kind.isInvariant())
                .map(kind -> kind.isLoss() ? new OfGuarantee(kind.guarantee()) : (AnomalySelector) kind)
                .distinct()
                .toList();
    }

    /**
     * Returns what another run must show to reproduce a guarantee or an anomaly of this run. A loss that the settings
     * allow does not reproduce one that they forbid.
     */
    public Symptom symptom(AnomalySelector selector) {
        Symptom symptom = selector instanceof AnomalyKind kind
                ? Symptom.of(kind)
                : Symptom.of(selector.guarantee(), verdict.guarantees());
        boolean forbidden = verdict.breaches(selector).stream()
                .anyMatch(found -> found.classByContract() == AnomalyClass.VIOLATION);
        return forbidden ? symptom.forbiddenBySettings() : symptom;
    }

    /**
     * Returns the scenario to repeat.
     *
     * @param exact whether to use the recorded node ids and times instead of the planned roles and events
     */
    public Scenario scenario(boolean exact) {
        RecordedSchedule possible = schedule.without(omittedFaults());
        if (exact) {
            return possible.concrete();
        }
        // The schedule fixes the placement of replicas and omits faults, either of which changes a simulation.
        return simulated
                .filter(scenario -> runtime().replaysExactly())
                .map(scenario -> plan(scenario, directory)
                        .settings()
                        .withRandomFaults(Clock.system())
                        .scenario())
                .orElse(possible.planned());
    }

    /** Plans a run of a scenario with this run's runtime, link engine, images and timeouts. */
    public PlannedRun plan(Scenario scenario, Path store) {
        return PlannedRun.of(ScheduleFile.replaySettings(schedule.run(), scenario, store));
    }

    private static RunDirectory find(String name, Path store) {
        RunDirectory run = RunDirectory.named(name, store)
                .filter(candidate -> Files.isRegularFile(candidate.schedule()))
                .findFirst()
                .orElseThrow(() -> new ScenarioException(name, notFoundMessage(Path.of(name), store)));
        try {
            return RunDirectory.of(run.path().toRealPath());
        } catch (IOException e) {
            throw new ScenarioException(run.path().toString(), "cannot be read: " + IoReason.of(e));
        }
    }

    private static String notFoundMessage(Path path, Path store) {
        return Stream.of(path, store.resolve(path)).anyMatch(run -> Files.exists(run.resolve("scenario.yaml")))
                ? "the run was aborted before its schedule.yaml was written; run its scenario.yaml instead"
                : "no such run: neither a directory with a schedule.yaml nor the name of a run in " + store;
    }
}
