package io.sunder.extension.hunt;

import static io.sunder.extension.hunt.FakeHunt.RUN_TIME;
import static io.sunder.extension.hunt.FakeHunt.VALID;
import static io.sunder.extension.hunt.FakeHunt.found;
import static io.sunder.extension.hunt.FakeHunt.outage;
import static io.sunder.harness.campaign.runs.Results.violation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.FindingSummary;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a hunt on a build with bugs divides its time, and what it names. */
@Tag("ci")
class HuntTriageTest {
    private static final int RUNS = 150;

    private FakeHunt hunt;

    @BeforeEach
    void createHunt(@TempDir Path folder) {
        hunt = new FakeHunt(folder.resolve("hunt")).comparing(folder.resolve("cache"));
        hunt.budget = RUN_TIME.multipliedBy(RUNS);
    }

    /** Returns the episode whose faults a run has, or 0 if shrinking has changed them. */
    private long episodeOf(Scenario run) {
        return hunt.episodes.stream()
                .filter(episode -> episode.faults().equals(run.faults()))
                .mapToLong(Scenario::seed)
                .findFirst()
                .orElse(0);
    }

    private static ViolationGroup exit(long bug) {
        String error = "java.lang.IllegalStateException: bug " + (char) ('a' + bug % 20);
        return new ViolationGroup(
                new Signature(AnomalyKind.NODE_EXIT, Set.of(), Optional.of(error)), Map.of("broker-1", 1L));
    }

    private static List<String> section(CampaignReport report, String label) {
        return report.findings().sections().stream()
                .filter(section -> section.label().equals(label))
                .flatMap(section -> section.lines().stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void episodesGetTwoThirdsOfTheBudgetAlthoughEachHasAFinding(boolean compared) throws Exception {
        hunt.reference = hunt.reference.filter(any -> compared);

        CampaignReport report = hunt.run(run -> FakeHunt.isOfRelease(run) ? VALID : found(exit(episodeOf(run))));

        assertThat(report.decision().result()).isEqualTo(Result.FAILED);
        assertThat(hunt.episodes.size()).isGreaterThanOrEqualTo(RUNS * 2 / 3);
        assertThat(hunt.reruns.size()).isGreaterThan(RUNS / 5);
        assertThat(hunt.episodes.size() + hunt.reruns.size()).isBetween(RUNS, RUNS + 2);
    }

    @Test
    void theMostPromisingCauseIsFinishedBeforeTheNext() throws Exception {
        // Episode 1 never shows its finding again. Episodes 2 to 5 each have a bug that always shows.
        hunt.budget = RUN_TIME.multipliedBy(55);

        CampaignReport report = hunt.run(run -> {
            long episode = episodeOf(run);
            boolean shown = episode == 1 ? run.seed() == 1 : episode >= 2 && episode <= 5;
            return shown && !FakeHunt.isOfRelease(run) ? found(exit(episode)) : VALID;
        });

        // Twelve runs name a regression. Taking turns, no cause would get more than four.
        assertThat(section(report, "regression")).hasSize(1);
        assertThat(section(report, "pending")).hasSize(4);
        assertThat(hunt.reruns).filteredOn(run -> episodeOf(run) == 1).hasSizeLessThanOrEqualTo(4);
    }

    @Test
    void aSlowScenarioLeavesTheTimeToAFasterOneThatIsFoundLater() throws Exception {
        CampaignReport report = hunt.run(run -> {
            long episode = episodeOf(run);
            if (episode == 1) {
                hunt.delay = hunt.delay.plus(RUN_TIME.multipliedBy(9));
            }
            return (episode == 1 || episode == 60) && !FakeHunt.isOfRelease(run) ? found(exit(episode)) : VALID;
        });

        assertThat(section(report, "regression")).singleElement().asString().contains("episode 60");
        assertThat(hunt.reruns.subList(0, 12)).allMatch(run -> episodeOf(run) == 60);
        // What is left at the end goes to the slow one.
        assertThat(hunt.reruns).anyMatch(run -> episodeOf(run) == 1);
    }

    @Test
    void shrinkingOneRegressionDoesNotKeepASlowerOneFromBeingNamed() throws Exception {
        CampaignReport report = hunt.run(run -> {
            long episode = episodeOf(run);
            if (episode == 2) {
                hunt.delay = hunt.delay.plus(RUN_TIME);
            }
            // Episode 0 is a candidate of shrinking.
            return episode <= 2 && !FakeHunt.isOfRelease(run) ? found(exit(Math.max(1, episode))) : VALID;
        });

        assertThat(section(report, "regression")).hasSize(2);
        assertThat(hunt.reruns.subList(0, 24)).noneMatch(run -> episodeOf(run) == 0);
    }

    @Test
    void oneBugWithConsequencesInSeveralTopicsIsOneRegression() throws Exception {
        List<AnomalyKind> consequences =
                List.of(AnomalyKind.LOST_WRITE, AnomalyKind.DUPLICATE, AnomalyKind.NO_PROGRESS);

        CampaignReport report = hunt.run(run -> {
            long episode = episodeOf(run);
            // A quarter of the episodes reach the bug, and so do two thirds of their reruns.
            if (FakeHunt.isOfRelease(run) || episode % 4 != 1 || (run.seed() != episode && run.seed() % 3 == 0)) {
                return VALID;
            }
            return found(
                    violation(consequences.get((int) (episode % 3)), "copy" + episode % 5 + "-1"),
                    violation(AnomalyKind.PREMATURE_COMMIT, "orders" + episode % 7 + "-0"));
        });

        assertThat(report.decision().result()).isEqualTo(Result.FAILED);
        assertThat(report.results())
                .filteredOn(result -> result.status().equals("invalid"))
                .hasSizeGreaterThanOrEqualTo(RUNS / 6)
                .allMatch(result -> result.result() == Result.FAILED);
        assertThat(report.findings().sections())
                .map(FindingSummary.FindingSection::label)
                .doesNotContain("new", "pending");
        assertThat(section(report, "regression"))
                .singleElement()
                .asString()
                .startsWith("premature-commit")
                .hasSizeLessThan(300);
    }

    @Test
    void aHuntWhoseComparisonHasAddedAResultIsResumedWithTheSameSettingsOnly() throws Exception {
        CampaignReport report = hunt.run(60, run -> {
            boolean shown = episodeOf(run) == 1 && !FakeHunt.isOfRelease(run);
            return shown ? found(exit(run.seed() == 1 ? 1 : 2)) : VALID;
        });
        assertThat(report.results()).map(result -> result.key().scenario()).contains(RunKey.HUNT_RERUN);

        hunt.open().close();
        hunt.seed = 2;
        assertThatThrownBy(hunt::open).isInstanceOf(UsageException.class).hasMessageContaining("--seed");
    }

    @Test
    void outagesThatAreCommonOnTheReferenceTakeLittleTime() throws Exception {
        CampaignReport report = hunt.run(run -> outage(9_000));

        assertThat(report.decision().result()).isEqualTo(Result.PASSED);
        assertThat(hunt.reruns.size()).isBetween(RUNS / 50, RUNS / 20);
    }

    @ParameterizedTest
    @CsvSource({"40000, 9000", "8000, 1000"})
    void aLongerOutageIsARegressionAmongCommonOnes(long onBuildMs, long onReferenceMs) throws Exception {
        // The second outage is shorter than the common ones, and so waits until no longer one is left.
        long lastCommon = onBuildMs > 9_000 ? RUNS : 3;

        CampaignReport report = hunt.run(run -> {
            if (episodeOf(run) != 100) {
                return outage(episodeOf(run) <= lastCommon ? 9_000 : 0);
            } else if (run.limits().maxUnavailable().isPresent()) {
                return found(violation(AnomalyKind.UNAVAILABLE, "orders-0"));
            }
            return outage(FakeHunt.isOfRelease(run) ? onReferenceMs : onBuildMs);
        });

        assertThat(section(report, "regression")).singleElement().asString().startsWith("unavailable");
    }

    @Test
    void oneVeryLongOutageOfTheReferenceDoesNotMakeOthersCommon() throws Exception {
        CampaignReport report = hunt.run(run -> {
            if (episodeOf(run) != 100) {
                return outage(episodeOf(run) % 10 == 1 ? 60_000 : 9_000);
            } else if (run.limits().maxUnavailable().isPresent()) {
                return found(violation(AnomalyKind.UNAVAILABLE, "orders-0"));
            }
            return outage(FakeHunt.isOfRelease(run) ? 1_000 : 40_000);
        });

        assertThat(section(report, "regression")).singleElement().asString().startsWith("unavailable");
    }

    @Test
    void aBugThatBothBuildsHaveIsNoRegression() throws Exception {
        CampaignReport report = hunt.run(run -> episodeOf(run) == 2 ? found(exit(2)) : VALID);

        assertThat(report.decision().result()).isEqualTo(Result.PASSED);
        assertThat(section(report, "pre-existing")).hasSize(1);
    }
}
