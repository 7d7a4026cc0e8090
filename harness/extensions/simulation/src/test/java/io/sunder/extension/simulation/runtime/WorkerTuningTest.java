package io.sunder.extension.simulation.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.Target;
import io.sunder.harness.runtime.Machine;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerTuningTest {
    private static final String UNVERIFIED = "-XX:-BytecodeVerificationRemote";

    private static List<String> options(WorkerTuning tuning, String... targets) {
        return tuning.jvmOptions(Stream.of(targets).map(Target::parse).toList());
    }

    @Test
    void onlyTheJarsThatTheTestsVerifyAreLoadedUnverified() {
        assertThat(options(WorkerTuning.FEW_SIMULATIONS, "kafka")).contains(UNVERIFIED);
        assertThat(options(WorkerTuning.FEW_SIMULATIONS, "target-broker")).contains(UNVERIFIED);
        assertThat(options(WorkerTuning.FEW_SIMULATIONS, "kafka", "kafka:4.1.0"))
                .doesNotContain(UNVERIFIED);
    }

    @Test
    void oneOptimizingWorkerServesAllTargets() {
        assertThat(options(WorkerTuning.MANY_SIMULATIONS, "kafka"))
                .isEqualTo(options(WorkerTuning.MANY_SIMULATIONS, "kafka:4.1.0"))
                .doesNotContain(UNVERIFIED, "-XX:TieredStopAtLevel=1");
    }

    @ParameterizedTest(name = "{0} cores, {1} GiB")
    @CsvSource({"64, 1, 1", "64, 3, 1", "64, 4, 2", "2, 16, 2"})
    void theWorkersLeaveMemoryForSunderItself(int cores, long gibibytes, int workers) {
        assertThat(WorkerTuning.parallelism(new Machine(cores, gibibytes << 30)))
                .isEqualTo(workers);
    }
}
