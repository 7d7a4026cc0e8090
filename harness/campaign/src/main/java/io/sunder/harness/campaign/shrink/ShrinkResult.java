package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Provenance.ChangedSetting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of shrinking.
 *
 * @param originalRate how often the original scenario shows the symptom
 * @param smallest the smallest scenario whose rate is no lower; empty if not even the original was fully measured
 * @param rate how often the smallest scenario shows the symptom
 * @param run the directory of a run of the smallest scenario that shows the symptom, if one was kept
 * @param settings the settings of that run that differ from Kafka's defaults
 * @param decisions all decisions, in order
 * @param unfinished the reason why a smaller scenario may exist; empty if shrinking finished
 */
public record ShrinkResult(
        Proportion originalRate,
        Optional<Scenario> smallest,
        Proportion rate,
        Optional<Path> run,
        List<ChangedSetting> settings,
        List<Decision> decisions,
        Optional<String> unfinished) {

    public ShrinkResult {
        settings = List.copyOf(settings);
        decisions = List.copyOf(decisions);
    }

    /** Returns this result with another scenario that was kept. */
    ShrinkResult withSmallest(Decision kept) {
        return new ShrinkResult(
                originalRate,
                Optional.of(kept.candidate),
                kept.rate,
                Optional.empty(),
                List.of(),
                decisions,
                unfinished);
    }

    /** Returns this result with a run of its smallest scenario, and the settings of that run. */
    ShrinkResult withRun(Path shown, List<ChangedSetting> changed) {
        return new ShrinkResult(originalRate, smallest, rate, Optional.of(shown), changed, decisions, unfinished);
    }

    /** Returns this result as unfinished. An earlier reason remains. */
    ShrinkResult unfinishedBecause(String reason) {
        return new ShrinkResult(
                originalRate, smallest, rate, run, settings, decisions, unfinished.or(() -> Optional.of(reason)));
    }

    /** Returns one line for each remaining setting, under a heading that says who sets it. */
    public List<String> describeSettings() {
        List<String> lines = new ArrayList<>();
        for (boolean inScenario : List.of(true, false)) {
            List<String> described = settings.stream()
                    .filter(setting -> setting.inScenario() == inScenario)
                    .map(setting -> "  " + setting.describe())
                    .toList();
            if (!settings.isEmpty()) {
                lines.add("non-default settings " + (inScenario ? "in the scenario: " : "that Sunder adds: ")
                        + described.size());
            }
            lines.addAll(described);
        }
        return lines;
    }

    /**
     * The decision about one candidate.
     *
     * @param step the name of the step, such as {@code faults} or {@code time limit}
     * @param rate how many runs of the candidate showed the symptom
     * @param seconds the total duration of these runs
     * @param kept whether the candidate replaced the smallest scenario so far
     */
    public record Decision(String step, Scenario candidate, Proportion rate, double seconds, boolean kept) {}
}
