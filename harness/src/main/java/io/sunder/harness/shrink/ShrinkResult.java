package io.sunder.harness.shrink;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.trial.Proportion;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of shrinking.
 *
 * @param originalRate how often the original scenario shows the symptom
 * @param smallest the smallest scenario whose rate is no lower; empty if not even the original was fully measured
 * @param rate how often the smallest scenario shows the symptom
 * @param run the directory of a run of the smallest scenario that shows the symptom, if one was kept
 * @param decisions all decisions, in order
 * @param unfinished the reason why a smaller scenario may exist; empty if shrinking finished
 */
public record ShrinkResult(
        Proportion originalRate,
        Optional<Scenario> smallest,
        Proportion rate,
        Optional<Path> run,
        List<Decision> decisions,
        Optional<String> unfinished) {

    public ShrinkResult {
        decisions = List.copyOf(decisions);
    }

    /**
     * The decision about one candidate.
     *
     * @param step the name of the step, such as {@code faults} or {@code time limit}
     * @param rate how many trials of the candidate showed the symptom
     * @param seconds the total duration of these trials
     * @param kept whether the candidate replaced the smallest scenario so far
     */
    public record Decision(String step, Scenario candidate, Proportion rate, double seconds, boolean kept) {}
}
