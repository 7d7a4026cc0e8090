package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.shim.ProcessLog.LogLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Loses records of simulated Kafka in different ways, and compares the verdict's count with one from the brokers' final
 * logs. The system property {@code sunder.lost.seeds} is the number of runs for each cause.
 */
@Tag("losses")
class LostRecordsIT {
    private static final int SEEDS = Integer.getInteger("sunder.lost.seeds", 20);

    private static final String UNCLEAN = "min.insync.replicas: 1, unclean.leader.election.enable: true";
    private static final String CUT = "{at: 1s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 6s}, ";
    private static final String KILL = CUT + "{at: CRASH, kill: leader(orders-0), restart-after: 5s}";

    /** A topic's settings, a workload, and faults that strike at the time CRASH. The last runs on Kafka 3.9, which has no eligible leader replicas. */
    enum Cause {
        ACKS_1("min.insync.replicas: 1", "name: log, producer: {acks: 1, enable.idempotence: false}", KILL),
        ACKS_0("min.insync.replicas: 1", "name: log, producer: {acks: 0, enable.idempotence: false}", KILL),
        UNCLEAN_ELECTION(UNCLEAN, "name: log, consumer: {auto.offset.reset: earliest}", KILL),
        UNCLEAN_ELECTION_IN_A_GROUP(UNCLEAN, "name: group", KILL),
        UNCLEAN_ELECTION_WITH_TRANSACTIONS(UNCLEAN, "name: txn, transactors: 2, abort-percent: 20", KILL),
        UNCLEAN_ELECTION_AFTER_RETRIES(
                UNCLEAN,
                "name: log, producer: {enable.idempotence: false, request.timeout.ms: 300}",
                "{at: 300ms, delay: {from: client, to: leader(orders-0), latency: 400ms}, for: 3s}, " + KILL),
        UNCLEAN_ELECTION_AFTER_A_DELETION(
                UNCLEAN,
                "name: log",
                "{at: 500ms, delete-records: {partition: orders-0, keep: 5}, for: 300ms}, " + KILL),
        REQUESTED_ELECTION(
                "min.insync.replicas: 1",
                "name: log",
                CUT + "{at: CRASH, kill: leader(orders-0), restart-after: 8s},"
                        + " {at: 10s, elect: {partition: orders-0, type: unclean}}"),
        WIPED_DISK(UNCLEAN, "name: log", CUT + "{at: CRASH, wipe: leader(orders-0), restart-after: 2s}"),
        UNFLUSHED_DATA(
                "min.insync.replicas: 1",
                "name: log",
                CUT + "{at: CRASH, lose-unflushed: leader(orders-0), restart-after: 2s}");

        private final String config;
        private final String workload;
        private final String faults;

        Cause(String config, String workload, String faults) {
            this.config = config;
            this.workload = workload;
            this.faults = faults;
        }

        String scenario(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            return """
                    name: lost-records
                    target: %s
                    seed: %d
                    topics: [{name: orders, partitions: %d, config: {%s}}]
                    workload: {%s, rate: %d, record-size: 8}
                    time-limit: 20s
                    after-last-heal: 1s
                    recovery-limit: 20s
                    faults: [%s]
                    """.formatted(
                            this == UNFLUSHED_DATA ? "kafka:3.9.1" : "kafka",
                            seed,
                            1 + random.nextInt(2),
                            config,
                            workload,
                            20 + random.nextInt(40),
                            faults.replace(
                                    "CRASH",
                                    (this == ACKS_1 || this == ACKS_0
                                                    ? 1_300 + random.nextInt(700)
                                                    : 4_000 + random.nextInt(2_000))
                                            + "ms"));
        }
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path store;

    @ParameterizedTest
    @EnumSource
    void theVerdictCountsTheRecordsThatTheFinalLogsLack(Cause cause) throws IOException {
        ReplayPass simulator = new ReplayPass("lost-records", store, List.of());
        SoftAssertions softly = new SoftAssertions();
        int withLoss = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            ReplayPass.Run run = simulator.run(cause.scenario(seed), LogLevel.INFO);
            Verdict verdict = run.verdict().orElseThrow(() -> new AssertionError(run.failure()));
            RecordCounts counted = verdict.guarantees().records();
            FinalLogs truth = FinalLogs.of(run.directory());
            System.out.println(cause + " " + seed + ": " + verdict.outcome() + ", " + counted + ", " + truth);
            softly.assertThat(new FinalLogs(counted.acknowledged(), counted.lost()))
                    .as("%s, %s", run.directory().path(), counted)
                    .isEqualTo(truth);
            withLoss += truth.lost() > 0 ? 1 : 0;
        }
        softly.assertAll();
        assertThat(withLoss).as("runs with a loss").isGreaterThanOrEqualTo(SEEDS - SEEDS / 4);
    }
}
