package io.sunder.harness.junit;

import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;

/** The history of a run that is over, checked. */
public final class History {
    private final Path directory;
    private final Verdict verdict;
    private final Runnable looked;

    /** @param looked is told when somebody looks at the verdict: then it is theirs to judge */
    History(Path directory, Verdict verdict, Runnable looked) {
        this.directory = directory;
        this.verdict = verdict;
        this.looked = looked;
    }

    /** The run's folder, with the history, the verdict and the nodes' logs. */
    public Path directory() {
        return directory;
    }

    /** What the history proves. */
    public Verdict verdict() {
        looked.run();
        return verdict;
    }
}
