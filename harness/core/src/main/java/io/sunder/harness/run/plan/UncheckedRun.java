package io.sunder.harness.run.plan;

import io.sunder.harness.error.RunException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.verdict.VerdictJson;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/**
 * A run that has a history, but no verdict yet. The check of a large history takes longer than a stop may take.
 *
 * @param closeFiles ends the history and the trace if they are still open; it runs on another thread than the run
 */
public record UncheckedRun(RunDirectory directory, Runnable closeFiles) {
    /** The thread that keeps a run from stopping may also hold the lock of a file. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    /** Saves the verdict {@code unknown}, which the run replaces if it completes its check. */
    public void saveProvisionalVerdict() {
        try {
            RunDirectory.write(directory.verdict(), VerdictJson.provisional(describe()) + "\n");
        } catch (RunException e) {
            LoggerFactory.getLogger(UncheckedRun.class).warn("the provisional verdict cannot be saved", e);
        }
    }

    /** Closes the files, and prints the command that checks them. The run's own console may be silent. */
    void abandon() {
        Thread closer = Thread.ofPlatform().daemon().name("close-files").start(closeFiles);
        try {
            closer.join(CLOSE_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        System.err.println("sunder: " + describe());
    }

    /** Says that the run is unchecked, and which command checks it. */
    public String describe() {
        return "the run was stopped before its history was checked; complete the check with: sunder check '"
                + directory.history().toString().replace("'", "'\\''") + "'";
    }
}
