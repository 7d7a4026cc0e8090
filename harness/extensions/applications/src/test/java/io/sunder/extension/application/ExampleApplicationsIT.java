package io.sunder.extension.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.ClientsIT;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Builds the example applications, and runs their scenarios on Kafka as a user would. {@code SUNDER_REPETITIONS} sets
 * the number of seeds.
 */
class ExampleApplicationsIT {
    private static final Duration RUN_TIMEOUT = Duration.ofMinutes(10);
    private static final Set<String> BUILT = new HashSet<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.parseInt(System.getenv().getOrDefault("SUNDER_REPETITIONS", "1")));
    }

    @Tag("applications")
    @ParameterizedTest
    @MethodSource("seeds")
    void streamsWithExactlyOnceIsValid(int seed) throws IOException, InterruptedException {
        assertValid(run(built("streams").resolve("correct.yaml"), seed, Map.of()));
    }

    @Tag("applications")
    @ParameterizedTest
    @MethodSource("seeds")
    void streamsWithAtLeastOnceDuplicatesResults(int seed) throws IOException, InterruptedException {
        Verdict verdict = run(built("streams").resolve("faulty.yaml"), seed, Map.of());

        assertViolates(verdict, AnomalyKind.DUPLICATE_RESULT, Mechanism.RESULT_BEFORE_COMMIT);
    }

    @Tag("applications")
    @ParameterizedTest
    @MethodSource("seeds")
    void aSinkThatCommitsAfterItsWriteIsValid(int seed) throws IOException, InterruptedException {
        assertValid(run(ClientsIT.EXAMPLES.resolve("sqlite/correct.yaml"), seed, python()));
    }

    @Tag("applications")
    @ParameterizedTest
    @MethodSource("seeds")
    void aSinkThatCommitsBeforeItsWriteLosesResults(int seed) throws IOException, InterruptedException {
        Verdict verdict = run(ClientsIT.EXAMPLES.resolve("sqlite/faulty.yaml"), seed, python());

        assertViolates(verdict, AnomalyKind.LOST_RESULT, Mechanism.COMMIT_BEFORE_RESULT);
    }

    @Tag("applications")
    @ParameterizedTest
    @MethodSource("seeds")
    void theFileSinkOfKafkaConnectIsValidWithAllowedDuplicates(int seed) throws IOException, InterruptedException {
        Verdict verdict = run(built("connect").resolve("file-sink.yaml"), seed, Map.of());

        assertValid(verdict);
        assertThat(verdict.count(AnomalyKind.DUPLICATE_RESULT, AnomalyClass.ALLOWED))
                .as(verdict::toPrettyJson)
                .isPositive();
    }

    @Tag("applications")
    @ParameterizedTest
    @MethodSource("seeds")
    void anOutboxInTheTransactionOfItsOrderIsValid(int seed) throws IOException, InterruptedException {
        assertValid(run(outbox("correct"), seed, Map.of()));
    }

    @Tag("applications")
    @ParameterizedTest
    @MethodSource("seeds")
    void anOutboxThatIsWrittenLaterLosesEvents(int seed) throws IOException, InterruptedException {
        Verdict verdict = run(outbox("late-outbox"), seed, Map.of());

        assertThat(verdict.violations()).extracting(Findings::kind).containsExactly(AnomalyKind.LOST_RESULT);
        assertThat(verdict.reasons().get(0))
                .startsWith("order-events: the application")
                .contains("instance 1 (orders) was killed");
    }

    @Tag("applications")
    @ParameterizedTest
    @MethodSource("seeds")
    void aCutOfTheDatabasesLinkShowsAnIgnoredError(int seed) throws IOException, InterruptedException {
        assertViolates(
                run(outbox("swallowed-error"), seed, Map.of()), AnomalyKind.LOST_RESULT, Mechanism.RESULT_DROPPED);
    }

    private static Path outbox(String scenario) throws IOException, InterruptedException {
        assumeTrue(
                Files.isDirectory(Path.of("/usr/lib/postgresql")),
                "run .ci/install postgres to test the outbox example");
        return built("outbox").resolve(scenario + ".yaml");
    }

    private static void assertValid(Verdict verdict) {
        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Verdict.Outcome.VALID);
    }

    private static void assertViolates(Verdict verdict, AnomalyKind kind, Mechanism cause) {
        assertThat(verdict.violations())
                .as(verdict::toPrettyJson)
                .extracting(Findings::kind)
                .containsExactly(kind);
        assertThat(verdict.cause().flatMap(found -> found.example().step()).flatMap(FaultyStep::mechanism))
                .as(verdict::toPrettyJson)
                .contains(cause);
    }

    /** Runs a scenario, and returns the verdict of its saved history and trace, which the exit code must match. */
    private Verdict run(Path scenario, int seed, Map<String, String> environment)
            throws IOException, InterruptedException {
        try (SunderProcess sunder = SunderProcess.start(
                folder, environment, "run", scenario.toString(), "--trust", "--seed=" + seed, "--ready-timeout=3m")) {
            Ended ended = sunder.await(RUN_TIMEOUT);
            RunDirectory run = RunDirectory.named("latest", folder.resolve("store"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(ended.output()));
            assertThat(run.verdict()).as(ended.output()).exists();
            Verdict verdict = HistoryCheck.check(run.history());
            assertThat(ended.exitCode())
                    .as(ended.output())
                    .isEqualTo(verdict.outcome().exitCode());
            return verdict;
        }
    }

    /** Returns the environment in which {@code python3} has the Kafka client. */
    static Map<String, String> python() {
        Path directory = Path.of(ClientsIT.installed("python3")).getParent();
        return Map.of("PATH", directory + File.pathSeparator + System.getenv("PATH"));
    }

    /** Builds an example with Maven on its first use, and returns its directory. */
    static synchronized Path built(String example) throws IOException, InterruptedException {
        Path directory = ClientsIT.EXAMPLES.resolve(example);
        if (!BUILT.contains(example)) {
            Path log = Path.of("target", example + "-example.log");
            Process maven = new ProcessBuilder("mvn", "-B", "-ntp", "package", "-f", directory.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            int status = maven.waitFor();
            assertThat(status).as(Files.readString(log)).isZero();
            BUILT.add(example);
        }
        return directory;
    }
}
