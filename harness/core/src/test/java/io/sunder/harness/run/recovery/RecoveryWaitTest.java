package io.sunder.harness.run.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.harness.run.recovery.RecoveryProgress.PartitionSample;
import io.sunder.harness.run.recovery.RecoveryProgress.Sample;
import io.sunder.histories.history.event.RecoveryReport;
import io.sunder.histories.history.event.RecoveryReport.NodeStatus;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Runs in virtual time, with a recovery limit of 45 s. Each test gives the state of the cluster by second. */
class RecoveryWaitTest {
    private static final Sample RECOVERED = sample(NodeStatus.SERVING, Map.of(), List.of(1, 2, 3), 100);

    private final List<Integer> restarts = new ArrayList<>();
    private long nanos;
    private long pausedAtSecond = Long.MAX_VALUE;
    private long stopAtSecond = Long.MAX_VALUE;

    @Test
    void waitsForAControllerAndABrokerThatStartSlowlyAndThenCatchUp() throws InterruptedException {
        RecoveryReport report = await(second -> {
            if (second < 50) {
                return sample(NodeStatus.STARTING, Map.of(3, NodeStatus.STARTING), List.of(1, 2), 0);
            }
            return second < 120 ? lagging(second) : RECOVERED;
        });

        assertThat(report.unrecovered()).isEmpty();
        assertThat(second()).isEqualTo(120);
    }

    @Test
    void endsOneLimitAfterAReplicaLastAdvanced() throws InterruptedException {
        RecoveryReport report = await(second -> lagging(Math.min(second, 20)));

        assertThat(second()).isEqualTo(65);
        assertThat(report.isAdvancing(report.unrecovered().get(0))).isFalse();
    }

    @Test
    void pausesSendingToExposeAReplicaThatFollowsButNeverJoinsTheIsr() throws InterruptedException {
        RecoveryReport report = await(second -> lagging(Math.min(second, pausedAtSecond)));

        assertThat(pausedAtSecond).isEqualTo(45);
        assertThat(report.isAdvancing(report.unrecovered().get(0))).isFalse();
    }

    @Test
    void endsAtTheOverallLimitIfAReplicaStillAdvances() throws InterruptedException {
        RecoveryReport report = await(RecoveryWaitTest::lagging);

        assertThat(second()).isEqualTo(225);
        assertThat(report.isAdvancing(report.unrecovered().get(0))).isTrue();
    }

    @Test
    void doesNotCountTheTimeInWhichSunderWasSuspended() throws InterruptedException {
        RecoveryReport report = await(second -> {
            if (second == 5) {
                nanos += TimeUnit.SECONDS.toNanos(100);
            }
            return second < 110 ? lagging(0) : RECOVERED;
        });

        assertThat(report.unrecovered()).isEmpty();
    }

    @Test
    void restartsANodeThatHasExitedOnce() throws InterruptedException {
        RecoveryReport report =
                await(second -> sample(NodeStatus.SERVING, Map.of(3, NodeStatus.EXITED), List.of(1, 2), 0));

        assertThat(restarts).containsExactly(3);
        assertThat(report.nodes()).containsEntry(3, NodeStatus.EXITED);
    }

    @Test
    void endsSoonAfterAStopRequest() throws InterruptedException {
        stopAtSecond = 10;

        await(RecoveryWaitTest::lagging);

        assertThat(second()).isEqualTo(13);
    }

    private static Sample lagging(long logEndOffset) {
        return sample(NodeStatus.SERVING, Map.of(), List.of(1, 2), logEndOffset);
    }

    private static Sample sample(
            NodeStatus controller, Map<Integer, NodeStatus> nodes, List<Integer> isr, long logEndOffset) {
        PartitionView view = new PartitionView(OptionalInt.of(1), 0, isr, List.of(1, 2, 3));
        return new Sample(
                controller,
                nodes,
                List.of(new PartitionSample(
                        "orders-0", view.isFullyReplicated(), Optional.of(view), Map.of(3, logEndOffset))));
    }

    private long second() {
        return TimeUnit.NANOSECONDS.toSeconds(nanos);
    }

    private RecoveryReport await(LongFunction<Sample> states) throws InterruptedException {
        RecoveryWait wait = new RecoveryWait(
                Duration.ofSeconds(45),
                Duration.ofSeconds(30),
                new VirtualClock(),
                () -> second() >= stopAtSecond,
                Duration.ofSeconds(3));
        return wait.await(new RecoveryWait.Subject() {
            @Override
            public boolean poll() {
                return sample().equals(RECOVERED);
            }

            @Override
            public Sample sample() {
                return states.apply(second());
            }

            @Override
            public void restart(int node) {
                restarts.add(node);
            }

            @Override
            public void pauseSending() {
                pausedAtSecond = Math.min(pausedAtSecond, second());
            }
        });
    }

    private final class VirtualClock implements Clock {
        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public void sleep(long duration) {
            nanos += duration;
        }

        @Override
        public RandomGenerator random(long seed, int stream) {
            return new SplittableRandom(seed);
        }
    }
}
