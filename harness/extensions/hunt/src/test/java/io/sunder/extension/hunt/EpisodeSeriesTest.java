package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EpisodeSeriesTest {
    @Test
    void bothRuntimesGetTheSameLoadsAndFaults(@TempDir Path directory) {
        EpisodeSeries processes = series(Runtimes.named("process"), directory);
        EpisodeSeries simulation = series(Runtimes.named("simulation"), directory);
        for (int episode = 1; episode <= 30; episode++) {
            Scenario real = processes.scenario(episode);
            Scenario simulated = simulation.scenario(episode);

            assertThat(simulated.faults()).isNotEmpty().isEqualTo(real.faults());
            assertThat(simulated.workload()).isEqualTo(real.workload());
            assertThat(simulated.topics()).isEqualTo(real.topics());
        }
    }

    private static EpisodeSeries series(ClusterRuntime runtime, Path directory) {
        return new EpisodeSeries("kafka", 1, runtime, directory, new OngoingRuns(RunReporter::new));
    }
}
