package io.sunder.harness.junit;

import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import org.opentest4j.AssertionFailedError;

/** The run of one test: the progress of its workload and, at the end, its history. */
public final class Run {

    private final TestRun run;

    Run(TestRun run) {
        this.run = run;
    }

    /** Returns the run directory, which is kept if the test fails. */
    public Path directory() {
        return run.directory().map(RunDirectory::path).orElseThrow();
    }

    /** Returns the number of sends acknowledged so far. */
    public long acknowledged() {
        return run.liveOrEnded().progress().acknowledged();
    }

    /** Returns the first partition that Sunder's workload writes to. */
    public Partition partition() {
        return new Partition(run.workloadTopic(), 0);
    }

    /** Waits until {@code count} more sends of Sunder's workload have been acknowledged, for up to two minutes. */
    public void awaitAcknowledged(long count) {
        awaitAcknowledged(count, Waits.TIMEOUT);
    }

    /**
     * Waits until {@code count} more sends of Sunder's workload have been acknowledged.
     *
     * @throws AssertionFailedError if that does not happen within the timeout
     */
    public void awaitAcknowledged(long count, Duration timeout) {
        long before = run.live().progress().acknowledged();
        run.waits()
                .until(
                        count + " more acknowledged sends",
                        timeout,
                        () -> acknowledged() - before,
                        more -> more >= count,
                        more -> more + " so far; "
                                + PartitionView.of(
                                                partition(), run.liveOrEnded().roles())
                                        .describe());
    }

    /** Lets the workload and the active faults continue for the given time. */
    public void continueFor(Duration time) {
        run.live();
        run.console().progressIfSlow("continuing for " + DurationText.format(time));
        Waits.unchecked(() -> {
            Clock.system().sleep(time.toNanos());
            return time;
        });
        run.console().endPhase();
    }

    /**
     * Ends the run and returns its checked history. A scenario first runs until its time limit; any other run continues
     * for up to 10 seconds until enough sends are acknowledged for a verdict. Then all faults are healed, all
     * partitions are read from the beginning, and the history is checked. Further calls return the same result. Inject
     * faults and query the cluster before this call.
     */
    public History history() {
        return Waits.unchecked(run::finish);
    }

    TestRun testRun() {
        return run;
    }
}
