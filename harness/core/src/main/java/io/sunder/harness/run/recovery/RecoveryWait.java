package io.sunder.harness.run.recovery;

import io.sunder.harness.run.recovery.RecoveryProgress.Sample;
import io.sunder.histories.history.event.RecoveryReport;
import io.sunder.histories.history.event.RecoveryReport.NodeStatus;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Waits until a healed cluster has recovered or has stalled. The wait continues while a node is starting or a replica
 * advances, for at most {@value #MAX_LIMITS} times the recovery limit.
 *
 * @param limit the time without progress after which the cluster has stalled
 * @param retryTimeout the longest time for which a correct node may wait before it retries
 * @param stopped whether the user has requested a stop
 * @param stopTimeout the maximum wait after that request
 */
public record RecoveryWait(
        Duration limit, Duration retryTimeout, Clock clock, BooleanSupplier stopped, Duration stopTimeout) {
    static final int MAX_LIMITS = 5;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    /** A cluster during its recovery. */
    interface Subject {
        /** Updates the state of the partitions, and returns whether all have recovered and no node is starting. */
        boolean poll();

        /** Returns the state as of the last {@link #poll}. This may take several seconds. */
        Sample sample();

        /** Restarts a node that has exited. */
        void restart(int node);

        /** Stops the sends of the workload. May be called repeatedly. */
        void pauseSending();
    }

    /** Waits, and returns the final state of the cluster. */
    public RecoveryReport await(Subject cluster) throws InterruptedException {
        RecoveryProgress progress = new RecoveryProgress(limit, retryTimeout);
        Set<Integer> restarted = new HashSet<>();
        long deadlineNanos = clock.nanoTime() + limit.multipliedBy(MAX_LIMITS).toNanos();
        long sampledNanos = clock.nanoTime();
        while (true) {
            boolean recovered = cluster.poll();
            long nowNanos = clock.nanoTime();
            if (stopped.getAsBoolean() && deadlineNanos - nowNanos > stopTimeout.toNanos()) {
                deadlineNanos = nowNanos + stopTimeout.toNanos();
            }
            boolean over = recovered || nowNanos - deadlineNanos >= 0;
            if (over || nowNanos - sampledNanos >= SAMPLE_INTERVAL.toNanos()) {
                progress.add(cluster.sample(), Duration.ofNanos(nowNanos - sampledNanos));
                sampledNanos = nowNanos;
                RecoveryReport report = progress.report();
                if (over || (progress.areNodesSettled() && isStalled(report))) {
                    return report;
                }
                // A node may exit after the heal because of the fault, such as a broker that could not register.
                report.nodes().forEach((node, status) -> {
                    if (status == NodeStatus.EXITED && restarted.add(node)) {
                        cluster.restart(node);
                    }
                });
                if (progress.areNodesSettled()) {
                    // Under load, a replica that never joins the ISR would advance forever.
                    cluster.pauseSending();
                }
            }
            clock.sleep(POLL_INTERVAL.toNanos());
        }
    }

    private static boolean isStalled(RecoveryReport report) {
        return report.unrecovered().stream().noneMatch(report::isAdvancing);
    }
}
