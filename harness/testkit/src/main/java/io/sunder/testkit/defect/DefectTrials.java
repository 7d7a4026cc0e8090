package io.sunder.testkit.defect;

import io.sunder.harness.campaign.DefectCatalogue;
import io.sunder.harness.campaign.DefectCatalogue.PlantedDefect;
import io.sunder.testkit.defect.DefectResult.Mark;
import io.sunder.testkit.defect.DefectResult.Trial;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.run.Interruption.StoppedException;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.RunException;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.history.HistoryRecorder.HistoryWriteException;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a defect's scenario with the defect and without, or a real bug's on a version with it and without, and judges both;
 * the folders of right runs are removed.
 */
public final class DefectTrials {
    private static final Duration READY = Duration.ofSeconds(60);

    private final Path store;
    private final OngoingRuns runs;

    /**
     * @param store where the folders of wrong runs are kept
     * @param runs carries the runs out
     */
    public DefectTrials(Path store, OngoingRuns runs) {
        this.store = store;
        this.runs = runs;
    }

    /** A run that came to no verdict is never right; its text says why. */
    private record Ended(Optional<Verdict> verdict, String text, Runnable cleanUp) {}

    /**
     * Runs the scenario once, with the defect or without. May be called by several threads.
     */
    public Trial trial(PlantedDefect defect, boolean planted) throws InterruptedException {
        Optional<String> text = defect.scenarioText();
        if (text.isEmpty()) {
            return new Trial(
                    planted ? Mark.MISSED : Mark.UNPROVEN, "the library has no scenario " + defect.scenario(), 0);
        }
        return trial(List.of(defect.anomaly()), planted, () -> settings(defect, planted, text.get()));
    }

    /** The same for a bug of a release, on the affected version or on the other. */
    public Trial trial(RealBug bug, boolean affected, long seed) throws InterruptedException {
        Scenario scenario = bug.scenario(affected).withSeed(seed);
        Path folder = store.resolve(affected ? "with" : "without");
        return trial(
                bug.anomalies(),
                affected,
                () -> new RunSettings(scenario, bug.scenarioText(), folder, new LinkEngine.Fitting(), READY));
    }

    private Trial trial(List<String> anomalies, boolean planted, Supplier<RunSettings> settings)
            throws InterruptedException {
        long begun = System.nanoTime();
        Ended ended = run(anomalies.get(0), settings);
        Mark mark = ended.verdict()
                .map(verdict -> mark(anomalies, planted, verdict))
                .orElse(planted ? Mark.MISSED : Mark.UNPROVEN);
        if (mark == Mark.RIGHT) {
            ended.cleanUp().run();
        }
        return new Trial(mark, ended.text(), (System.nanoTime() - begun) / 1e9);
    }

    private static Mark mark(List<String> anomalies, boolean planted, Verdict verdict) {
        if (planted) {
            return anomalies.stream().anyMatch(anomaly -> finds(anomaly, verdict)) ? Mark.RIGHT : Mark.MISSED;
        }
        if (anomalies.stream().anyMatch(anomaly -> isFalseAlarm(anomaly, verdict))) {
            return Mark.FALSE_ALARM;
        }
        return verdict.outcome() == Outcome.VALID ? Mark.RIGHT : Mark.UNPROVEN;
    }

    private Ended run(String anomaly, Supplier<RunSettings> settings) throws InterruptedException {
        try {
            ScenarioRun.Result result = runs.execute(settings.get());
            return new Ended(
                    Optional.of(result.verdict()), phrase(anomaly, result.verdict()), result.directory()::delete);
        } catch (RunException
                | ClusterException
                | LinkException
                | HistoryWriteException
                | ScenarioException
                | StoppedException e) {
            return new Ended(Optional.empty(), "no verdict: " + e.getMessage(), () -> {});
        }
    }

    private RunSettings settings(PlantedDefect defect, boolean planted, String text) {
        Scenario scenario = ScenarioFile.parse(
                defect.scenario(),
                text,
                cluster -> DefectCatalogue.plant(cluster, planted ? Set.of(defect.id()) : Set.of()));
        String asRun = planted ? "# with --defect " + defect.id() + "\n" + text : text;
        Path folder = store.resolve(planted ? "with" : "without");
        return new RunSettings(scenario, asRun, folder, new LinkEngine.Fitting(), READY);
    }

    /** Whether a run with the defect shows what was expected. */
    static boolean finds(String anomaly, Verdict verdict) {
        if (anomaly.equals(PlantedDefect.UNAVAILABLE)) {
            return verdict.outcome() == Outcome.VALID && hasWindows(verdict);
        }
        return verdict.outcome() == Outcome.INVALID
                && AnomalyKind.named(anomaly)
                        .filter(kind -> verdict.count(kind, AnomalyClass.VIOLATION) > 0)
                        .isPresent();
    }

    /** Whether a run without the defect is wrongly called bad; an unknown one is not, but proves nothing either. */
    static boolean isFalseAlarm(String anomaly, Verdict verdict) {
        boolean windows = anomaly.equals(PlantedDefect.UNAVAILABLE) && hasWindows(verdict);
        return verdict.outcome() == Outcome.INVALID || windows;
    }

    private static boolean hasWindows(Verdict verdict) {
        return verdict.availability().values().stream()
                .anyMatch(key -> !key.windows().isEmpty());
    }

    /** The verdict in one phrase: {@code invalid: 23 lost-write}, {@code unknown: no witness of f1}. */
    static String phrase(String anomaly, Verdict verdict) {
        String why = switch (verdict.outcome()) {
            case INVALID -> violations(verdict);
            case UNKNOWN -> String.join("; ", verdict.unknown());
            case VALID -> anomaly.equals(PlantedDefect.UNAVAILABLE) && hasWindows(verdict) ? windows(verdict) : "";
        };
        return verdict.outcome().json() + (why.isEmpty() ? "" : ": " + why);
    }

    private static String violations(Verdict verdict) {
        List<Findings> violations = verdict.findings().stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .toList();
        return violations.stream()
                .map(found -> found.count() + " " + found.kind().json())
                .collect(Collectors.joining(", "));
    }

    private static String windows(Verdict verdict) {
        long longest = verdict.availability().values().stream()
                .mapToLong(key -> key.longestMs())
                .max()
                .orElse(0);
        return "unavailable for " + longest + " ms";
    }
}
