package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.ClusterRuntime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultRuntimeTest {
    @TempDir
    private Path folder;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Console console =
            new Console(new PrintStream(output, true, StandardCharsets.UTF_8), false, false, 200);
    private List<String> faults = List.of();

    private HuntSettings settings(ClusterRuntime runtime) {
        return new HuntSettings(
                "target-broker",
                Map.of(),
                faults,
                FeatureChoice.RANDOM,
                Duration.ZERO,
                1,
                1,
                Baseline.NONE,
                false,
                folder,
                Optional.empty(),
                runtime);
    }

    private ClusterRuntime choose(boolean hasJdk) {
        return DefaultRuntime.choose(
                        this::settings, () -> hasJdk ? Optional.empty() : Optional.of("no JDK 25"), console)
                .runtime();
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    void simulationIsChosenSilently() {
        assertThat(choose(true)).isEqualTo(Runtimes.named("simulation"));
        assertThat(printed()).isEmpty();
    }

    @Test
    void withoutItsJdkTheUserLearnsWhatIsMissing() {
        assertThat(choose(false)).isEqualTo(Runtimes.byDefault());
        assertThat(printed()).contains("hunting on " + Runtimes.byDefault().nodes(), "JDK 25");
    }

    @Test
    void aShellCommandNeedsRealNodes() {
        faults = List.of("run: {command: ./cut, heal: ./join, witness: ./is-cut}");

        assertThat(choose(true)).isEqualTo(Runtimes.byDefault());
        assertThat(printed()).contains("cannot be simulated");
    }

    @Test
    void anInvalidFaultIsAnErrorAndNoReasonToFallBack() {
        faults = List.of("kil: $A");

        assertThatThrownBy(() -> choose(true)).isInstanceOf(UsageException.class);
        assertThat(printed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResumedHuntKeepsItsRuntime(boolean simulated) throws IOException {
        ClusterRuntime runtime = simulated ? Runtimes.forExactReplay() : Runtimes.byDefault();
        Hunt.open(settings(runtime), new OngoingRuns(RunReporter::new), console).close();

        assertThat(choose(true)).isEqualTo(runtime);
    }
}
