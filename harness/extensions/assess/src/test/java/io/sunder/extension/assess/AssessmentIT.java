package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.input.ConfigurationFiles;
import io.sunder.harness.decision.Result;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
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

    /** A configuration, the failure that exposes it, its worst harm, and the start of its advice. */
    record Case(String name, List<String> files, String failure, Harm harm, String advice) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static String combined(String properties) {
        return "process.roles=broker,controller\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\n" + SOUND + properties;
    }

    private static final Case ACKS_1 =
            new Case("acks=1", List.of(combined(""), "acks=1"), "leader-crash", Harm.LOSS, "acks=all");

    private static final List<Case> WEAKNESSES = List.of(
            ACKS_1,
            new Case(
                    "one replica",
                    List.of(combined("default.replication.factor=1\nmin.insync.replicas=1")),
                    "disk-lost",
                    Harm.LOSS,
                    "3 replicas"),
            new Case(
                    "minimum ISR 1",
                    List.of(combined("min.insync.replicas=1")),
                    "cut-followers-disk-lost",
                    Harm.LOSS,
                    "min.insync.replicas=2"),
            new Case(
                    "minimum ISR 3",
                    List.of(combined("min.insync.replicas=3")),
                    "leader-crash",
                    Harm.OUTAGE,
                    "min.insync.replicas=2"),
            new Case(
                    "minimum ISR only on brokers",
                    List.of("process.roles=broker\n" + SOUND, "process.roles=controller\ndefault.replication.factor=3"),
                    "cut-followers-disk-lost",
                    Harm.LOSS,
                    "min.insync.replicas=2 on all brokers and controllers"),
            new Case(
                    "unclean elections",
                    List.of(combined("unclean.leader.election.enable=true\nmin.insync.replicas=1")),
                    "cut-followers-crash",
                    Harm.LOSS,
                    "unclean.leader.election.enable=false"),
            new Case(
                    "one replica of the offsets",
                    List.of(combined("offsets.topic.replication.factor=1")),
                    "coordinator-crash",
                    Harm.OUTAGE,
                    "offsets.topic.replication.factor=3"),
            new Case("ephemeral storage", List.of(EPHEMERAL), "all-nodes-crash", Harm.LOSS, "persistent storage"),
            new Case(
                    "two zones",
                    List.of(combined("broker.rack=a"), combined("broker.rack=b"), combined("broker.rack=b")),
                    "zone-failure",
                    Harm.OUTAGE,
                    "brokers in three zones"),
            new Case(
                    "all replicas in one zone",
                    Stream.concat(
                                    Collections.nCopies(3, "process.roles=broker\nbroker.rack=a\n" + SOUND).stream(),
                                    Stream.of("a", "b", "c")
                                            .map(zone ->
                                                    "process.roles=controller\nbroker.rack=" + zone + "\n" + SOUND))
                            .toList(),
                    "zone-failure",
                    Harm.LOSS,
                    "brokers in three zones"),
            new Case(
                    "unclean elections with a minimum ISR of 2",
                    List.of(combined("unclean.leader.election.enable=true")),
                    "stale-replica-returns",
                    Harm.LOSS,
                    "unclean.leader.election.enable=false"),
            new Case(
                    "lost offsets",
                    List.of(combined("offsets.topic.replication.factor=1")),
                    "coordinator-disk-lost",
                    Harm.SKIP,
                    "offsets.topic.replication.factor=3"),
            new Case(
                    "one replica of the transaction log",
                    List.of(
                            combined("transaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1"),
                            "transactional.id=billing"),
                    "transaction-coordinator-crash",
                    Harm.OUTAGE,
                    "transaction.state.log.replication.factor=3"),
            new Case(
                    "auto-commit in the background",
                    List.of(combined(""), "group.protocol=consumer"),
                    "consumer-stalls",
                    Harm.SKIP,
                    "enable.auto.commit=false"),
            new Case(
                    "short delivery timeout",
                    List.of(combined(""), "request.timeout.ms=3000\ndelivery.timeout.ms=8000"),
                    "leader-crash",
                    Harm.FAILED_SENDS,
                    "delivery.timeout.ms=120000"),
            new Case(
                    "no idempotence",
                    List.of(combined(""), "enable.idempotence=false"),
                    "requests-retried",
                    Harm.DISORDER,
                    "enable.idempotence=true"));

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("sunder.assess.seeds", 3));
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
                Failure.bundled().stream()
                        .filter(failure -> failure.name().matches(failures))
                        .toList(),
                required,
                RuntimeChoice.NONE.on(Runtimes.forExactReplay()),
                seed,
                Runtimes.forExactReplay().parallelism().orElseThrow(),
                directory.resolve("results"),
                files);
        return new Assessment(
                        ConfigurationFiles.read(files, Optional.empty()),
                        options,
                        new OngoingRuns(RunReporter::new),
                        Console.silent())
                .run();
    }

    @Test
    @Tag("ci")
    void aLossFailsTheAssessmentInAllItsSummaries() throws IOException, InterruptedException {
        AssessmentReport report = assess(ACKS_1.files, ACKS_1.failure, Set.of(), 1);

        assertThat(report.decision().firstLine()).startsWith("FAILED  leader-crash lost ");
        assertThat(report.cures()).first().asString().containsPattern("with acks=all \\(.*file-1:1\\): nothing lost");
        assertThat(report.toJson()).containsPattern("\"lost\" : [1-9]");
        assertThat(directory.resolve("results/junit.xml")).content().contains("failures=\"1\"", "acks=1");
        assertThat(directory.resolve("results/summary.html"))
                .content()
                .contains("FAILED", "scenarios/leader-crash-advice-1.yaml");
    }

    @Tag("search")
    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("weaknesses")
    void aWeaknessShowsAndItsAdviceCuresIt(Case weakness, long seed) throws IOException, InterruptedException {
        // A loss that advice removes fails an assessment by default.
        Set<String> required = weakness.harm == Harm.LOSS ? Set.of() : Set.of(weakness.failure);
        AssessmentReport report = assess(weakness.files, weakness.failure, required, seed);
        String text = String.join("\n", report.lines());
        System.out.println(
                weakness + ", seed " + seed + ": " + report.decision().firstLine() + "\n" + text);

        assertThat(report.decision().result())
                .as(text)
                .isEqualTo(Harm.SEVERE.contains(weakness.harm) ? Result.FAILED : Result.PASSED);
        assertThat(Harm.worstIn(report.rows.get(0))).as(text).contains(weakness.harm);
        assertThat(report.advice.get(0).cures()).as(text).isTrue();
        assertThat(report.advice.get(0).change()).as(text).startsWith(weakness.advice);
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
                .filteredOn(row -> Harm.worstIn(row).isPresent())
                .extracting(row -> row.failure().name())
                .containsExactly("power-loss");
    }
}
