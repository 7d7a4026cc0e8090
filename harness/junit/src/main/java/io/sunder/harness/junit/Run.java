package io.sunder.harness.junit;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Duration;
import org.opentest4j.AssertionFailedError;

/** The run of one test: the progress of its workload and, at the end, its history. */
public final class Run {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final TestRun run;

    Run(TestRun run) {
        this.run = run;
    }

    /** Returns the run directory, which is kept if the test fails. */
    public Path directory() {
        return run.directory().map(RunDirectory::path).orElseThrow();
    }

    /** Returns the number of sends acknowledged so far. */
    public long acknowledged() throws InterruptedException {
        return run.liveOrEnded().progress().acknowledged();
    }

    /**
     * Waits until {@code count} more sends have been acknowledged.
     *
     * @throws AssertionFailedError if that does not happen within the timeout
     */
    public void awaitAcknowledged(long count, Duration timeout) throws InterruptedException {
        long before = run.live().progress().acknowledged();
        long startNanos = Clock.system().nanoTime();
        while (acknowledged() < before + count) {
            if (Clock.system().nanoTime() - startNanos > timeout.toNanos()) {
                throw new AssertionFailedError("within " + timeout.toMillis() + " ms only " + (acknowledged() - before)
                        + " of " + count + " further sends were acknowledged");
            }
            Clock.system().sleep(POLL_INTERVAL.toNanos());
        }
    }

    /** Lets the workload and the active faults continue for the given time. */
    public void continueFor(Duration time) throws InterruptedException {
        run.live();
        Clock.system().sleep(time.toNanos());
    }

    /**
     * Ends the run and returns its checked history. A scenario first runs until its time limit; any other run continues
     * for up to 10 seconds until enough sends are acknowledged for a verdict. Then all faults are healed, all
     * partitions are read from the beginning, and the history is checked. Further calls return the same result. Inject
     * faults and query the cluster before this call.
     */
    public History history() throws InterruptedException {
        return run.finish();
    }
}
