package io.sunder.harness.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs campaigns from Java, without the command line. A fake executor replaces the clusters. */
class CampaignTest {
    private final List<PlannedRun> executed = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    /** Runs a campaign in which seed 2 loses writes. */
    private CampaignReport run(Campaign campaign) throws InterruptedException {
        RunExecutor executor = (attempt, created) -> {
            executed.add(attempt);
            Scenario scenario = attempt.settings().scenario();
            RunDirectory run = RunDirectory.create(attempt.settings().store(), scenario.name(), Instant.now());
            RunSummary result = scenario.seed() == 2
                    ? Results.invalid(scenario.name(), 2)
                    : Results.valid(scenario.name(), scenario.seed());
            return result.movedTo(run.path().toString());
        };
        return campaign.run(
                new ParallelRunner(new OngoingRuns(RunReporter::new), executor, System::nanoTime),
                (attempt, result) -> {});
    }

    private Campaign campaign(String seeds, String... sources) {
        return new Campaign(List.of(sources), directory.resolve("results")).seeds(Seeds.parse(seeds));
    }

    @Test
    void returnsTheResultsWritesSummariesAndKeepsOnlyFailedRuns() throws InterruptedException {
        CampaignReport report = run(campaign("1..3", "quickstart").jobs(2));

        assertThat(report.results())
                .extracting(RunSummary::result)
                .containsExactly(Result.PASSED, Result.FAILED, Result.PASSED);
        assertThat(directory.resolve("results/junit.xml")).content().contains("failures=\"1\"");
        assertThat(directory.resolve("results/summary.html")).content().contains("3 of 3 runs done");
        assertThat(directory.resolve("results/runs/quickstart").toFile().list()).hasSize(1);
    }

    @Test
    void resumesUnlessItIsFresh() throws InterruptedException {
        run(campaign("1..2", "quickstart"));
        executed.clear();

        assertThat(run(campaign("1..3", "quickstart")).results()).hasSize(3);
        assertThat(executed).extracting(attempt -> attempt.key().seed()).containsExactly(3L);

        CampaignReport fresh = run(campaign("2", "quickstart").fresh(true).compareWith(directory.resolve("results")));
        assertThat(executed).hasSize(2);
        assertThat(fresh.comparison().orElseThrow().text()).contains("1 of 3 before, 1 of 1 now");
    }

    @Test
    void refusesToResumeWithAChangedScenario() throws InterruptedException, IOException {
        Path file = Files.writeString(directory.resolve("a.yaml"), "name: a\n");
        run(campaign("1", file.toString()));
        Files.writeString(file, "name: a\nbrokers: 5\n");

        assertThatThrownBy(() -> run(campaign("1..2", file.toString())))
                .isInstanceOf(UsageException.class)
                .hasMessageContainingAll("brokers was 3 and is now 5", "--fresh");
        assertThat(executed).hasSize(1);
    }

    @Test
    void runsEveryScenarioWithOneSeedBeforeTheNextSeed() throws InterruptedException, IOException {
        Files.writeString(directory.resolve("b.yaml"), "name: second");
        Files.writeString(directory.resolve("a.yml"), "name: first");
        Files.writeString(directory.resolve("notes.txt"), "not a scenario");

        run(campaign("1..2", directory.toString(), "quickstart"));

        assertThat(executed)
                .extracting(attempt -> attempt.key().toString())
                .containsExactly(
                        "first seed 1",
                        "second seed 1",
                        "quickstart seed 1",
                        "first seed 2",
                        "second seed 2",
                        "quickstart seed 2");
    }

    @Test
    void withoutSeedsEachScenarioRunsOnceWithItsOwn() throws InterruptedException, IOException {
        Path file = Files.writeString(directory.resolve("a.yaml"), "name: a\nseed: -7");

        run(new Campaign(List.of(file.toString(), "quickstart"), directory.resolve("results")));

        assertThat(executed)
                .extracting(attempt -> attempt.settings().scenario().seed())
                .containsExactly(-7L, 1L);
    }

    @Test
    void aDirectoryIncludesItsSubdirectoriesAndTheSummaryNamesWhatWasSkipped()
            throws InterruptedException, IOException {
        Path root = Files.createDirectories(directory.resolve("scenarios"));
        Path elsewhere = Files.createDirectories(directory.resolve("elsewhere"));
        Files.writeString(Files.createDirectories(root.resolve("a/b")).resolve("deep.YML"), "name: deep");
        Files.writeString(Files.createDirectories(root.resolve("..data")).resolve("copy.yaml"), "name: deep");
        Files.writeString(elsewhere.resolve("linked.yaml"), "name: linked");
        Files.createSymbolicLink(root.resolve("link"), elsewhere);
        Files.createSymbolicLink(root.resolve("loop"), root);
        Files.writeString(root.resolve("other.json"), "{\"name\": \"other\"}");

        run(campaign("1", root.toString()));

        assertThat(executed).extracting(attempt -> attempt.key().scenario()).containsExactly("deep", "linked");
        assertThat(directory.resolve("results/summary.html")).content().contains("..data, other.json");
    }

    @Test
    void aScenarioThatReproducesABugDoesNotExpectIt() throws InterruptedException, IOException {
        Path file = Files.writeString(
                directory.resolve("a.yaml"),
                "name: a\nreproduces: {ticket: K-1, releases: [4.4.0], anomalies: [lost-write], step: lost}");

        run(campaign("2", file.toString()));

        assertThat(executed.get(0).settings().scenario().expected()).isEqualTo(ExpectedVerdict.VALID);
    }

    private String matrix() throws IOException {
        return Files.writeString(directory.resolve("m.yaml"), "matrix: {n: [3, 5]}\nbrokers: matrix(n)")
                .toString();
    }

    @Test
    void eachCellIsAScenarioThatResumesAfterAValueIsAdded() throws InterruptedException, IOException {
        String file = matrix();
        run(campaign("1", file));
        Files.writeString(Path.of(file), "matrix: {n: [4, 3, 5]}\nbrokers: matrix(n)");

        assertThat(run(campaign("1", file)).results()).hasSize(3);
        assertThat(executed)
                .map(run -> run.settings().scenario().cluster().brokers())
                .containsExactly(3, 5, 4);
    }

    @Test
    void repeatsOnlyWhatFailedAndCannotPassWithoutAllOfIt() throws InterruptedException, IOException {
        String file = matrix();
        run(campaign("1..3", file, "quickstart"));
        executed.clear();
        Path earlier = directory.resolve("results");

        CampaignReport report = run(new Campaign(List.of(file), directory.resolve("again")).failedIn(earlier));

        assertThat(executed).map(PlannedRun::key).containsExactly(new RunKey("m_3", 2), new RunKey("m_5", 2));
        assertThat(report.shortfalls()).singleElement().asString().startsWith("quickstart seed 2 failed in");
        assertThatThrownBy(() -> run(campaign("2", file).fresh(true).failedIn(earlier)))
                .hasMessageContaining("is an input");
        assertThatThrownBy(() -> run(campaign("1", file).failedIn(earlier))).hasMessageContaining("do not include");
    }

    @Test
    void refusesToRepeatACampaignWithoutFailures() throws InterruptedException {
        run(campaign("1", "quickstart"));

        for (String earlier : List.of("results", "nowhere")) {
            assertThrows(UsageException.class, () -> campaign("1", "quickstart").failedIn(directory.resolve(earlier)));
        }
    }

    @Test
    void rejectsMissingAndDuplicateScenarios() {
        assertThrows(ScenarioException.class, () -> run(campaign("1", "nowhere")));
        assertThrows(ScenarioException.class, () -> run(campaign("1", directory.toString())));
        assertThatThrownBy(() -> run(campaign("1", "quickstart", "quickstart")))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("second scenario");
    }

    @Test
    void reportsAllInvalidScenariosAtOnce() throws IOException {
        Files.writeString(directory.resolve("a.yaml"), "name: a\nbrokers: none\n");
        Files.writeString(directory.resolve("b.yaml"), "name: b\n");
        Files.writeString(directory.resolve("c.yaml"), "brokers: 0\n");

        String message = assertThrows(
                        ScenarioException.class, () -> run(campaign("1", directory.toString(), "nowhere")))
                .getMessage();

        List<String> lines = message.lines().toList();
        assertEquals(4, lines.size(), message);
        assertEquals("campaign: 3 scenarios cannot be used:", lines.get(0));
        assertTrue(lines.get(1).startsWith("  " + directory.resolve("a.yaml") + ":2:"), message);
        assertTrue(lines.get(2).contains("c.yaml") && lines.get(3).contains("nowhere"), message);
        assertThat(executed).isEmpty();
    }

    @Test
    void eachCaseGoesToOneShardAndEachShardGetsEveryScenario() throws InterruptedException {
        String[] scenarios = {"quickstart", "vacuous", "unclean-election"};
        for (int number = 1; number <= 3; number++) {
            Campaign shard =
                    new Campaign(List.of(scenarios), directory.resolve("shard" + number)).seeds(Seeds.parse("1..4"));
            assertThat(run(shard.shard(new WorkShard(number, 3))).results())
                    .hasSize(4)
                    .extracting(result -> result.key().scenario())
                    .contains(scenarios);
        }
        assertThat(executed).extracting(PlannedRun::key).hasSize(12).doesNotHaveDuplicates();
    }
}
