package io.sunder.testkit.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Compares a {@link TrunkStandIn} with its release, as a nightly job on Kafka's trunk does. */
@Tag("search")
class TrunkNightIT {

    private static final String RELEASE = "kafka:" + MutatedKafka.VERSION;
    private static final Duration BUDGET = Duration.ofMinutes(4);

    /** A failing campaign also shrinks its finding, for up to four minutes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(14);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private String compare(String target, String... command) throws IOException, InterruptedException {
        Stream<String> options =
                Stream.of("--runtime=simulation", "--target=" + target, "--reference=" + RELEASE, "--folder=night");
        Ended ended = SunderProcess.run(
                directory, TIMEOUT, Stream.concat(Stream.of(command), options).toArray(String[]::new));
        return ended.output();
    }

    private String outcome() throws IOException {
        return Files.readString(directory.resolve("night/outcome.txt")).strip();
    }

    @Test
    void aHarmlessChangeIsNoRegressionAndItsLinesAreReported() throws IOException, InterruptedException {
        String trunk = TrunkStandIn.build(RELEASE, directory.resolve("trunk"), true);

        String output = compare(trunk, "hunt", "--budget=" + BUDGET.toSeconds() + "s", "--without=known-bugs");

        // An old bug that loses records can still be pending, and a slow machine can have too few episodes.
        assertThat(outcome()).as(output).isNotEqualTo("error");
        assertThat(new ResultFile(directory.resolve("night")).latest())
                .as(output)
                .anyMatch(run -> run.result() == Result.PASSED)
                .noneMatch(RunSummary::hasCertainlyFailed);
        assertThat(output)
                .contains("not tested (the target lacks them): tiered-storage")
                .doesNotContain("replication checked in", "the build lacks", "the consumer of this build too");
        assertThat(Files.readString(directory.resolve("night/coverage/changed-lines.txt")))
                .containsPattern("never +kafka/server/AclApis.scala")
                .containsPattern("often +kafka/server/BrokerServer.scala");
    }

    @Test
    void aMutantNextToAKnownBugIsOneRegression() throws IOException, InterruptedException {
        Mutant mutant = Mutant.named("stale-metadata-applied").orElseThrow();
        String trunk = TrunkStandIn.build(new MutatedKafka().target(), directory.resolve("trunk"), true);
        Files.writeString(directory.resolve("scenario.yaml"), mutant.scenarioText());

        String output =
                compare(trunk, "run", "scenario.yaml", "--seeds=1", "--property=sunder.defect=" + mutant.name());

        assertThat(outcome()).as(output).isEqualTo("failed");
        assertThat(new ResultFile(directory.resolve("night")).latest())
                .as(output)
                .flatMap(run -> run.findings().attributions())
                .anyMatch(found -> found.kind() == ReferenceAnswer.REGRESSION
                        && found.cause().startsWith("premature-commit"));
    }

    @Test
    void aBugWithoutARecognizerIsIdenticalOnABuildThatIsOnlyRelabelled() throws IOException, InterruptedException {
        String relabelled = TrunkStandIn.build(RELEASE, directory.resolve("trunk"), false);

        String output = compare(relabelled, "run", "kafka-empty-follower", "--seeds=1");

        assertThat(outcome()).as(output).isEqualTo("passed");
        assertThat(output).contains("the run is identical on " + RELEASE);
    }
}
