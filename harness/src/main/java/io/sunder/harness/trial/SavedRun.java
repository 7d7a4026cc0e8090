package io.sunder.harness.trial;

import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.ScheduleFile;
import io.sunder.harness.run.TrustPolicy;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A finished run, with everything that is needed to repeat it.
 *
 * @param directory the real path of the run directory, because the link {@code latest} changes with each run
 * @param schedule the scenario and settings that were run
 * @param outcome the verdict
 * @param anomalies the kinds of its violations, the most severe first
 */
public record SavedRun(Path directory, RecordedSchedule schedule, Outcome outcome, List<AnomalyKind> anomalies) {
    public SavedRun {
        anomalies = List.copyOf(anomalies);
    }

    /**
     * Opens a run and checks its history.
     *
     * @param name a run directory, or its path in the store: {@code latest}, {@code quickstart} (the latest run of that
     *     scenario) or {@code quickstart/20261202T165412.878Z}
     * @param store the directory that contains the runs
     * @throws ScenarioException if the run does not exist, cannot be repeated or is not trusted
     * @throws io.sunder.histories.history.HistoryException if its history cannot be read
     */
    public static SavedRun open(String name, Path store, TrustPolicy trust) {
        RunDirectory run = find(name, store);
        String text = ScenarioFile.text(run.schedule());
        RecordedSchedule recorded = RecordedSchedule.read(run.schedule().toString(), text);
        trust.require(run.schedule(), text, ScheduleFile.privileges(recorded));
        Verdict verdict = HistoryCheck.check(run.history());
        List<AnomalyKind> violations =
                verdict.violations().stream().map(Findings::kind).distinct().toList();
        return new SavedRun(run.path(), recorded, verdict.outcome(), violations);
    }

    /** Opens a run that was made here or has no privileges. */
    public static SavedRun open(String name, Path store) {
        return open(name, store, TrustPolicy.strict());
    }

    /** Returns this run with more node properties, which must include the secrets that were not saved. */
    public SavedRun withProperties(Map<String, String> properties) {
        RecordedSchedule changed = schedule.withProperties(properties);
        changed.concrete().requireSecrets();
        return new SavedRun(directory, changed, outcome, anomalies);
    }

    /**
     * Returns the run's anomalies that have these names, or all of them if there are no names.
     *
     * @throws UsageException if the run lacks one of them
     */
    public List<AnomalyKind> select(List<String> names) {
        List<String> found = anomalies.stream().map(AnomalyKind::json).toList();
        for (String name : names) {
            if (!found.contains(name)) {
                throw new UsageException("the run has no violation '" + name + "'; it has: "
                        + (found.isEmpty() ? "none" : String.join(", ", found)));
            }
        }
        return anomalies.stream()
                .filter(kind -> names.isEmpty() || names.contains(kind.json()))
                .toList();
    }

    /**
     * Returns the scenario to repeat.
     *
     * @param exact whether to use the recorded node ids and times instead of the planned roles and events
     */
    public Scenario scenario(boolean exact) {
        return exact ? schedule.concrete() : schedule.planned();
    }

    /** Returns a trial of a scenario with this run's runtime, link engine, images and timeouts. */
    public Trial trial(Scenario scenario, Path store) {
        return Trial.of(
                ScheduleFile.replaySettings(schedule.run(), scenario, ScenarioWriter.textWithSecrets(scenario), store));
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
