package io.sunder.testkit.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.testkit.bench.WorkerMemory.Trend;
import java.time.Duration;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SimulationFiguresTest {
    private static WorkerMemory memory(int episodes, LongUnaryOperator megabytes) {
        return new WorkerMemory(LongStream.range(0, episodes)
                .map(episode -> megabytes.applyAsLong(episode) * 1_000_000)
                .boxed()
                .toList());
    }

    @Test
    void costsArePerEpisodeAndTheRatioIsProcessesToSimulation() {
        RuntimeCosts costs = new RuntimeCosts(
                new SearchCost(Duration.ofSeconds(20), Duration.ofSeconds(30)),
                new SearchCost(Duration.ofSeconds(40), Duration.ofSeconds(4)),
                4);

        assertThat(costs.cpuRow("cpu").split(" +", -1)).containsExactly("cpu", "7.50", "1.00", "7.50");
        assertThat(costs.wallRow("wall").split(" +", -1)).containsExactly("wall", "5.00", "10.00", "0.50");
    }

    @Test
    void memoryThatRisesAndFallsAfterTheWarmUpIsLevel() {
        WorkerMemory memory = memory(200, episode -> Math.min(400 + 20 * episode, 900) + episode % 50);

        assertThat(memory.describe())
                .isEqualTo("at most 949 MB in 200 episodes; level: the second half peaks at 1.00 times the first");
    }

    @Test
    void aSlowLeakIsGrowing() {
        WorkerMemory memory = memory(1_000, episode -> 900 + episode / 5);

        assertThat(memory.trend()).isEqualTo(Trend.GROWING);
        assertThat(memory.peakBytes()).isEqualTo(1_099_000_000L);
    }

    @Test
    void aShortSeriesIsNeverLevel() {
        assertThat(memory(WorkerMemory.MIN_SAMPLES - 1, episode -> 900).trend()).isEqualTo(Trend.TOO_FEW_EPISODES);
        assertThat(memory(WorkerMemory.MIN_SAMPLES, episode -> 900).trend()).isEqualTo(Trend.LEVEL);
    }
}
