package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The checked history of a finished run. */
public final class History {
    private final RunResult result;
    private final Consumer<ExpectedVerdict> onOutcomeAsserted;

    /** Creates a history that calls {@code onOutcomeAsserted} when an assertion on its outcome has passed. */
    History(RunResult result, Consumer<ExpectedVerdict> onOutcomeAsserted) {
        this.result = result;
        this.onOutcomeAsserted = onOutcomeAsserted;
    }

    /** Returns the run directory, which contains the history, the verdict and the nodes' logs. */
    public Path directory() {
        return result.directory().path();
    }

    /** Returns the verdict. Reading it does not disable the automatic check after the test; see {@link SunderTest}. */
    public Verdict verdict() {
        return result.verdict();
    }

    List<String> clues() {
        return result.clues();
    }

    Criterion criterion(ExpectedVerdict expected) {
        return RunCriterion.of(result.verdict(), expected, result.violations());
    }

    /** Records the outcome that the automatic check is to expect. */
    void outcomeAsserted(ExpectedVerdict expected) {
        onOutcomeAsserted.accept(expected);
    }
}
