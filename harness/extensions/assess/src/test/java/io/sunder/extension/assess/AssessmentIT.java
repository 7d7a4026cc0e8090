package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.input.ConfigurationFiles;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.decision.Result;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Assesses configurations with one weakness each, in simulation. {@code -Dsunder.assess.seeds=N} sets the number of
 * seeds.
 */
class AssessmentIT {

    private static final String SOUND = "default.replication.factor=3\nmin.insync.replicas=2\n";

    private static final String EPHEMERAL = """
            apiVersion: kafka.strimzi.io/v1
            kind: Kafka
            spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaNodePool
            spec: {replicas: 3, roles: [broker, controller], storage: {type: ephemeral}}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /**
     * A configuration, the failure that exposes it with a loss or else a lasting outage, and the start of its advice.
     */
    private record Weakness(String name, List<String> files, String failure, boolean loses, String advice) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static String combined(String properties) {
        return "process.roles=broker,controller\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\n" + SOUND + properties;
    }

    private static final Weakness ACKS_1 =
            new Weakness("acks=1", List.of(combined(""), "acks=1"), "leader-crash", true, "acks=all");

    private static final List<Weakness> WEAKNESSES = List.of(
            ACKS_1,
            new Weakness(
                    "one replica",
                    List.of(combined("default.replication.factor=1\nmin.insync.replicas=1")),
                    "disk-lost",
                    true,
                    "3 replicas"),
            new Weakness(
                    "minimum ISR 1",
                    List.of(combined("min.insync.replicas=1")),
                    "cut-followers-disk-lost",
                    true,
                    "min.insync.replicas=2"),
            new Weakness(
                    "minimum ISR 3",
                    List.of(combined("min.insync.replicas=3")),
                    "leader-crash",
                    false,
                    "min.insync.replicas=2"),
            new Weakness(
                    "minimum ISR only on brokers",
                    List.of("process.roles=broker\n" + SOUND, "process.roles=controller\ndefault.replication.factor=3"),
                    "cut-followers-disk-lost",
                    true,
                    "min.insync.replicas=2 on all brokers and controllers"),
            new Weakness(
                    "unclean elections",
                    List.of(combined("unclean.leader.election.enable=true\nmin.insync.replicas=1")),
                    "cut-followers-crash",
                    true,
                    "unclean.leader.election.enable=false"),
            new Weakness(
                    "one replica of the offsets",
                    List.of(combined("offsets.topic.replication.factor=1")),
                    "coordinator-crash",
                    false,
                    "offsets.topic.replication.factor=3"),
            new Weakness("ephemeral storage", List.of(EPHEMERAL), "all-nodes-crash", true, "persistent storage"),
            new Weakness(
                    "two zones",
                    List.of(combined("broker.rack=a"), combined("broker.rack=b"), combined("broker.rack=b")),
                    "zone-failure",
                    false,
                    "a third zone"));

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("sunder.assess.seeds", 5));
    }

    static Stream<Arguments> weaknesses() {
        return seeds().boxed().flatMap(seed -> WEAKNESSES.stream().map(weakness -> Arguments.of(weakness, seed)));
    }

    private AssessmentReport assess(List<String> texts, String failures, Set<String> required, long seed)
            throws IOException, InterruptedException {
        List<Path> files = new ArrayList<>();
        for (String text : texts) {
            files.add(Files.writeString(directory.resolve("file-" + files.size()), text));
        }
        Assessment.Options options = new Assessment.Options(
                Failure.standard().stream()
                        .filter(failure -> failure.name().matches(failures))
                        .toList(),
                required,
                RuntimeChoice.NONE.on(Runtimes.forExactReplay()),
                seed,
                Runtimes.forExactReplay().parallelism().orElseThrow(),
                directory.resolve("results"));
        return new Assessment(
                        ConfigurationFiles.read(files, Optional.empty()), options, new OngoingRuns(), Console.silent())
                .run();
    }

    @Test
    @Tag("ci")
    void aLossFailsTheAssessmentInAllItsSummaries() throws IOException, InterruptedException {
        AssessmentReport report = assess(ACKS_1.files, ACKS_1.failure, Set.of(), 1);

        assertThat(report.decision().firstLine()).startsWith("FAILED  leader-crash lost ");
        assertThat(report.cures())
                .singleElement()
                .asString()
                .containsPattern("with acks=all \\(.*file-1:1\\): nothing lost");
        assertThat(report.toJson()).containsPattern("\"lost\" : [1-9]");
        assertThat(directory.resolve("results/junit.xml")).content().contains("failures=\"1\"", "acks=1");
        assertThat(directory.resolve("results/summary.html"))
                .content()
                .contains("FAILED", "scenarios/leader-crash-advice-1.yaml");
    }

    @Tag("search")
    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("weaknesses")
    void aWeaknessShowsAndItsAdviceCuresIt(Weakness weakness, long seed) throws IOException, InterruptedException {
        AssessmentReport report = assess(weakness.files, weakness.failure, Set.of(weakness.failure), seed);
        String text = String.join("\n", report.lines());
        System.out.println(
                weakness + ", seed " + seed + ": " + report.decision().firstLine() + "\n" + text);

        assertThat(report.decision().result()).as(text).isEqualTo(weakness.loses ? Result.FAILED : Result.PASSED);
        assertThat(report.rows.get(0).result().status()).as(text).isEqualTo(Status.VALID);
        assertThat(report.cures())
                .as(text)
                .singleElement()
                .asString()
                .startsWith(weakness.failure + " with " + weakness.advice);
    }

    @Tag("search")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aSoundConfigurationLosesRecordsOnlyWithoutPower(long seed) throws IOException, InterruptedException {
        List<String> files = Stream.of("a", "b", "c")
                .map(zone -> combined("broker.rack=" + zone))
                .toList();

        AssessmentReport report = assess(files, ".*", Set.of(), seed);

        String text = String.join("\n", report.lines());
        assertThat(report.decision().result()).as(text).isEqualTo(Result.PASSED);
        assertThat(report.rows)
                .as(text)
                .filteredOn(row -> row.lost() > 0 || row.hasLastingOutage())
                .extracting(row -> row.failure().name())
                .containsExactly("power-loss");
    }
}
