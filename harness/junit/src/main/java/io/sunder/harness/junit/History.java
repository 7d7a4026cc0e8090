package io.sunder.harness.junit;

import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;

/** The checked history of a finished run. */
public final class History {
    private final Path directory;
    private final Verdict verdict;
    private final Runnable onOutcomeAsserted;

    /** Creates a history that calls {@code onOutcomeAsserted} when a test asserts on its outcome. */
    History(Path directory, Verdict verdict, Runnable onOutcomeAsserted) {
        this.directory = directory;
        this.verdict = verdict;
        this.onOutcomeAsserted = onOutcomeAsserted;
    }

    /** Returns the run directory, which contains the history, the verdict and the nodes' logs. */
    public Path directory() {
        return directory;
    }

    /** Returns the verdict. Reading it does not disable the automatic check after the test; see {@link SunderTest}. */
    public Verdict verdict() {
        return verdict;
    }
    /** Records that the test has asserted on the outcome itself, which replaces the automatic check. */
    void outcomeAsserted() {
        onOutcomeAsserted.run();
    }
}
