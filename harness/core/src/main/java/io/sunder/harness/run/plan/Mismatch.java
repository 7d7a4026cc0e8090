package io.sunder.harness.run.plan;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A reason why a scenario cannot run on its target.
 *
 * @param problem one line for the user
 * @param remedy what {@code --adapt} does about it, if anything
 */
public record Mismatch(String problem, Optional<Remedy> remedy) {
    /** An edit of the scenario {@linkplain Scenario#inFull in full}, with a note for the user. */
    public record Remedy(String note, UnaryOperator<ScenarioDocument> change) {}

    /** Creates a mismatch that only the user can resolve. */
    public Mismatch(String problem) {
        this(problem, Optional.empty());
    }

    public Mismatch(String problem, String note, UnaryOperator<ScenarioDocument> change) {
        this(problem, Optional.of(new Remedy(note, change)));
    }

    /** Throws a {@link ScenarioException} with one line for each mismatch, if there are any. */
    public static void refuse(Scenario scenario, List<Mismatch> mismatches) {
        List<String> lines =
                new ArrayList<>(mismatches.stream().map(Mismatch::problem).toList());
        if (mismatches.stream().anyMatch(one -> one.remedy().isPresent())) {
            lines.add("change the scenario, or use --adapt");
        }
        if (!lines.isEmpty()) {
            throw new ScenarioException(
                    scenario.name(),
                    "cannot be run on " + scenario.target() + ":\n        " + String.join("\n        ", lines));
        }
    }
}
