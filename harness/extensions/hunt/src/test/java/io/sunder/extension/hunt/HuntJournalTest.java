package io.sunder.extension.hunt;

import static io.sunder.extension.hunt.FakeHunt.VALID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.hunt.FakeHunt.Outcome;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hunt's journal decides which episodes it draws, and is all that it needs to resume. */
@Tag("search")
class HuntJournalTest {
    private static final String FEATURE = "small-isr";
    private static final Outcome LOSS = FakeHunt.found(Results.violation(AnomalyKind.LOST_WRITE, "orders-0"));

    /** A finding without its run is not shrunk. */
    private static final Outcome LOSS_WITHOUT_RUN =
            (key, directory) -> LOSS.of(key, directory).deleteRun();

    @TempDir
    private Path folder;

    private static boolean hasFeature(Scenario episode) {
        return episode.about().contains(FEATURE);
    }

    private static long withFeature(List<Scenario> episodes) {
        return episodes.stream().filter(HuntJournalTest::hasFeature).count();
    }

    @Test
    void aFeatureThatKeepsGivingAFindingIsDrawnLessAndEveryEpisodeCanBeRebuilt() throws Exception {
        FakeHunt clean = new FakeHunt(folder.resolve("clean"));
        clean.run(100, episode -> VALID);
        FakeHunt buggy = new FakeHunt(folder.resolve("buggy"));
        buggy.run(100, episode -> hasFeature(episode) ? LOSS_WITHOUT_RUN : VALID);

        assertThat(withFeature(buggy.episodes)).isBetween(3L, withFeature(clean.episodes) * 2 / 3);
        int thirdFinding = clean.episodes.indexOf(clean.episodes.stream()
                .filter(HuntJournalTest::hasFeature)
                .toList()
                .get(2));
        assertThat(buggy.episodes).containsAll(clean.episodes.subList(0, thirdFinding + 1));

        ResultFile journal = new ResultFile(folder.resolve("buggy"));
        buggy.seed = 99;
        EpisodeSource later =
                new EpisodeSource(buggy.settings(), Episodes.of(buggy.settings()), new ResultFile(folder));
        assertThat(journal.latest())
                .map(line -> later.recreate(line.origin().orElseThrow())
                        .orElseThrow()
                        .scenario())
                .isEqualTo(buggy.episodes);
    }

    @Test
    void aFindingThatNoFeatureExplainsChangesNoEpisode() throws Exception {
        FakeHunt clean = new FakeHunt(folder.resolve("clean"));
        clean.run(20, episode -> VALID);
        FakeHunt buggy = new FakeHunt(folder.resolve("buggy"));
        buggy.run(20, episode -> LOSS_WITHOUT_RUN);

        assertThat(buggy.episodes).isEqualTo(clean.episodes);
    }

    @Test
    void anEpisodeThatIsRepeatedAfterAHarnessErrorIsCompared() throws Exception {
        FakeHunt hunt = new FakeHunt(folder.resolve("hunt")).comparing(folder.resolve("cache"));
        hunt.budget = FakeHunt.RUN_TIME.multipliedBy(80);
        hunt.run(3, run -> {
            if (run.seed() == 2) {
                throw new RunException("no port is free");
            }
            return VALID;
        });

        CampaignReport report =
                hunt.run(run -> !FakeHunt.isOfRelease(run) && (run.seed() == 2 || run.seed() > 1_000) ? LOSS : VALID);

        assertThat(report.decision().firstLine()).contains("episode 2 shows a regression");
    }

    @Test
    void aJournalThatHasLostLinesIsNotContinued() throws Exception {
        FakeHunt hunt = new FakeHunt(folder.resolve("hunt"));
        hunt.budget = FakeHunt.RUN_TIME.multipliedBy(3);
        hunt.run(run -> run.seed() == 3 ? LOSS : VALID);
        Path file = folder.resolve("hunt/results.jsonl");
        Files.write(file, Files.readAllLines(file).subList(0, 2));

        assertThatThrownBy(hunt::open).isInstanceOf(UsageException.class).hasMessageContaining("has lost");
    }

    @Test
    void aHuntThatIsInterruptedManyTimesLosesNoEpisodeAndCountsNoneTwice() throws Exception {
        FakeHunt hunt = new FakeHunt(folder.resolve("hunt")).comparing(folder.resolve("cache"));
        Path file = folder.resolve("hunt/results.jsonl");
        List<Long> finished = new ArrayList<>();
        String before = "";
        int reruns = 0;
        for (int call = 1; call <= 12; call++) {
            int lastRun = 38 + call * 5 % 11;
            CampaignReport report = hunt.run(run -> {
                if (hunt.episodes.size() + hunt.reruns.size() == lastRun) {
                    hunt.stop();
                    return VALID;
                }
                if (hunt.episodes.contains(run) && !hunt.reruns.contains(run)) {
                    finished.add(run.seed());
                }
                return FakeHunt.isOfRelease(run) || (run.seed() < 1_000 && run.seed() % 3 != 1) ? VALID : LOSS;
            });
            reruns += hunt.reruns.size();

            assertThat(HuntReport.episodes(report.results()))
                    .map(result -> result.key().seed())
                    .isEqualTo(finished);
            assertThat(report.decision().result()).isNotEqualTo(Result.PASSED);
            assertThat(Files.readString(file)).startsWith(before).endsWith("\n");
            before = Files.readString(file);
            if (call % 2 == 0) {
                Files.writeString(file, before.substring(0, 5 * call), StandardOpenOption.APPEND);
            }
        }

        assertThat(reruns).isGreaterThan(12);
        assertThat(finished)
                .hasSizeGreaterThan(30)
                .isEqualTo(LongStream.rangeClosed(1, finished.size()).boxed().toList());
    }
}
