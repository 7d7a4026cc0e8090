package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.campaign.suite.SuiteWork;
import io.sunder.harness.decision.Result;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Overrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the suites in simulation. {@code -Dsunder.suites.seed=N} sets the seed. */
@Tag("search")
class SuitesIT {
    private static final String SOUND = """
            process.roles=broker,controller
            controller.quorum.voters=1@a:1,2@b:1,3@c:1
            default.replication.factor=3
            min.insync.replicas=2
            """;

    private static final String LONG_TIMEOUTS = "broker.session.timeout.ms=45000 replica.lag.time.max.ms=60000";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** Runs the scenarios whose names match, without the triage of a campaign. */
    private List<RunSummary> run(String suite, String names, List<Path> files) throws InterruptedException {
        Overrides seed = Overrides.NONE.set("--seed", "seed", Long.getLong("sunder.suites.seed", 1));
        SuiteWork work = SuiteWork.of(Suite.named(suite), files, List.of(), seed);
        List<PlannedRun> runs = work.cells().stream()
                .map(cell -> cell.compile(seed))
                .filter(scenario -> scenario.name().matches(names))
                .map(scenario -> PlannedRun.of(RuntimeChoice.NONE
                                .on(Runtimes.forExactReplay())
                                .settings(scenario, directory.resolve("runs"), RunSettings.DEFAULT_READY_TIMEOUT))
                        .withFollowUp(SimulationOptions.FollowUp.NONE))
                .toList();
        List<RunSummary> results = new ArrayList<>();
        new ParallelRunner(new OngoingRuns(RunReporter::new)).runAll(runs, 1, (_, result) -> {
            System.out.printf("%s: %s in %.1f s%n", result.key(), result.headline(), result.seconds());
            results.add(result);
        });
        assertThat(work.untested()).isEmpty();
        assertThat(results).isNotEmpty().hasSameSizeAs(runs);
        return results;
    }

    private List<Path> files(String ofNodes, String ofProducer) throws IOException {
        return List.of(
                Files.writeString(directory.resolve("server.properties"), SOUND + ofNodes.replace(' ', '\n')),
                Files.writeString(directory.resolve("producer.properties"), ofProducer));
    }

    private static void assertAllPass(List<RunSummary> results) {
        assertThat(results)
                .filteredOn(result -> result.result() != Result.PASSED)
                .map(RunSummary::reason)
                .isEmpty();
    }

    @Test
    void standardPassesWithoutFiles() throws InterruptedException {
        assertAllPass(run("standard", ".*", List.of()));
    }

    @Test
    void standardPassesSoundFiles() throws IOException, InterruptedException {
        assertAllPass(run("standard", ".*", files("", "acks=all")));
    }

    @Test
    void partitionsPassesWhereNoClientUsesTheBlockedLinkAndWhereTheLeaderDies() throws InterruptedException {
        assertAllPass(run("partitions", "cut_(AB|LA_LB|LC_AB)(_kill)?", List.of()));
    }

    @Test
    void partitionsLosesRecordsWithAMinimumIsrOfOneAndUncleanElections() throws IOException, InterruptedException {
        List<Path> files = files("min.insync.replicas=1 unclean.leader.election.enable=true", "acks=all");

        assertThat(run("partitions", "cut_LA_LB_kill", files)
                        .getFirst()
                        .guarantees()
                        .records()
                        .lost())
                .isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "leader-cut-off, '', acks=1",
        "cut-followers-disk-lost, min.insync.replicas=1, acks=all",
        "stale-replica-returns, unclean.leader.election.enable=true, acks=all"
    })
    void standardLosesRecordsWithAWeakSettingEvenIfTheTimeoutsAreLong(String failure, String ofNodes, String ofProducer)
            throws IOException, InterruptedException {
        RunSummary run = run("standard", failure, files(LONG_TIMEOUTS + " " + ofNodes, ofProducer))
                .getFirst();

        assertThat(run.result()).as(run.reason()).isEqualTo(Result.FAILED);
        assertThat(run.guarantees().records().lost()).isPositive();
    }
}
