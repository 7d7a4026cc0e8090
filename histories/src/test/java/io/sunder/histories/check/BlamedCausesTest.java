package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Grounds;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which election, fault or setting a loss is blamed on. */
class BlamedCausesTest {
    /** The last member of the ISR loses its disk, and resumes its epoch from old metadata. */
    private static final String RESTART = """
            node: 1 started
            node: 2 started
            controller: a 1 epoch=0 isr=%s
            observer: a 1 leo=0 hw=0 epoch=0 leader
            1: send a 10 @ 0
            observer: a 1 leo=1 hw=1 epoch=0
            controller: a 1 epoch=0 isr=1
            nemesis: wipe f begin 1
            nemesis: wipe f witness done
            observer: a 1 leo=null
            nemesis: wipe f end 1
            controller: a 1 epoch=0 isr=1
            @5s
            observer: a 1 leo=0 hw=0 epoch=0 leader
            """;

    private static final String ELECTED_AGAIN = """
            controller: a -1 epoch=1 isr=1
            controller: a 1 epoch=2 isr=1
            @8s
            observer: a 1 leo=0 hw=0 epoch=2 leader
            """;

    private static final String FINAL_READ = "9: end a=0\n9: assign-beginning a\n9: read a\n";

    @TempDir
    private Path folder;

    private Verdict check(String history) {
        return HistoryCheck.check(HistoryText.write(folder, history));
    }

    private static Findings loss(Verdict verdict) {
        return verdict.violations().stream()
                .filter(found -> found.kind().isLoss())
                .findFirst()
                .orElseThrow();
    }

    private static Extent.Cause cause(Verdict verdict) {
        return loss(verdict).extents().get(0).decisive().orElseThrow();
    }

    @Test
    void aLeaderThatReturnsWithoutItsDataIsBlamedForItsNextElectionAndNotForItsFirst() {
        Extent.Cause cause = cause(check(
                "header eligible-leader-replicas=false\n" + RESTART.formatted("1,2,3") + ELECTED_AGAIN + FINAL_READ));

        assertThat(cause.election()).isTrue();
        assertThat(cause.timeNanos()).isGreaterThanOrEqualTo(8_000_000_000L);
    }

    @Test
    void withoutAnotherElectionItsRestartIsTheCause() {
        Extent.Cause cause =
                cause(check("header eligible-leader-replicas=false\n" + RESTART.formatted("1,2,3") + FINAL_READ));

        assertThat(cause.election()).isFalse();
        assertThat(cause.timeNanos()).isGreaterThanOrEqualTo(5_000_000_000L);
    }

    @Test
    void aSendThatOutlastsAnElectionIsLostByTheNextOne() {
        Verdict verdict = check("""
                header acks=1
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10
                controller: a 2 epoch=1 isr=2,3
                observer: a 2 leo=0 hw=0 epoch=1 leader
                observer: a 1 leo=0 hw=0 epoch=1 follower
                1: ok 0
                controller: a 3 epoch=2 isr=3
                observer: a 3 leo=0 hw=0 epoch=2 leader
                """ + FINAL_READ);

        assertThat(cause(verdict).epoch()).hasValue(2);
    }

    /** Record 11 is sent after the first election. The winner's log shows whether it or the deposed leader got it. */
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2"})
    void aLossIsBlamedOnTheElectionThatDeposedTheLeaderWhichHadTheRecord(int logEndOfWinner, long epoch) {
        Verdict verdict = check("""
                header acks=1
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                controller: a 2 epoch=1 isr=2,3
                observer: a 2 leo=1 hw=1 epoch=1 leader
                1: send a 11 @ 1
                2: send a 12
                2: fail
                observer: a 2 leo=%d hw=1 epoch=1
                controller: a 3 epoch=2 isr=3
                observer: a 3 leo=1 hw=1 epoch=2 leader
                9: end a=1
                9: assign-beginning a
                9: read a 0=10
                """.formatted(logEndOfWinner));

        assertThat(cause(verdict).epoch()).hasValue(epoch);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            min-insync-replicas=2 eligible-leader-replicas=false | 1,2,3 | FAULT          | eligible leader replicas
            min-insync-replicas=1                                | 1,2,3 | TOO_FEW_COPIES | min.insync.replicas=2
            min-insync-replicas=1 replication-factor=1           | 1     | TOO_FEW_COPIES | replication factor of 2
            """)
    void aLostDiskIsTheFaultsDoingUnlessTheSettingsKeepTooFewCopies(
            String settings, String isr, Grounds.Kind kind, String remedy) {
        Verdict verdict = check("header " + settings + "\n" + RESTART.formatted(isr) + ELECTED_AGAIN + FINAL_READ);

        assertThat(loss(verdict).grounds()).extracting(Grounds::kind).containsExactly(kind);
        assertThat(verdict.responsibility().orElseThrow()).contains(remedy).doesNotContain("Your settings allow");
    }

    @Test
    void noReplicationFactorSurvivesTheLossOfAllBrokers() {
        String alone = RESTART.formatted("1").replace("node: 2 started\n", "");

        assertThat(loss(check("header min-insync-replicas=1 replication-factor=1\n" + alone + FINAL_READ))
                        .grounds())
                .extracting(Grounds::kind)
                .containsExactly(Grounds.Kind.FAULT);
    }
}
