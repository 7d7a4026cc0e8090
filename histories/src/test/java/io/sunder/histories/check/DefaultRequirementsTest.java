package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.Histories;
import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.explain.Slicer;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** What fails without a written requirement: a proven loss, or a consumer that went back, and nothing else. */
class DefaultRequirementsTest extends HistoryCases {
    private static final String UNCLEAN = "header unclean-leader-election=true min-insync-replicas=1\n";
    private static final String TWO = "1: send a 10 @ 0\n1: send a 11 @ 1\n";

    /** The second record is replaced after an election. */
    private static final String REPLACED = """
            controller: a 1 epoch=0 isr=%s
            1: send a 10 @ 0
            1: send a 11 @ 1
            controller: a 2 epoch=1 isr=2
            1: send a 12 @ 1
            """ + finalRead(2, "0=10 1=12");

    private static final String WITH_ACKS_ONE = "header acks=1\n" + REPLACED.formatted("1,2");

    private static String finalRead(int endOffset, String records) {
        return "9: end a=" + endOffset + "\n9: assign-beginning a\n9: read a " + records + "\n";
    }

    private static String fault(String kind, String target) {
        return "nemesis: %1$s f1 begin %2$s\nnemesis: %1$s f1 witness done\nnemesis: %1$s f1 end a\n"
                .formatted(kind, target);
    }

    private Verdict check(String history, String... written) {
        return Histories.check(write(history), Requirements.parse(List.of(written)));
    }

    private DynamicTest fails(String title, String expected, String permission, String history) {
        return DynamicTest.dynamicTest(title, () -> {
            expectOutcome(Outcome.VALID, history);
            assertThat(summary(check(history))).isEqualTo(expected);
            assertThat(check(history).responsibility().orElseThrow()).contains(" this: " + permission);
        });
    }

    private DynamicTest unchanged(String title, String expected, String history) {
        return DynamicTest.dynamicTest(title, () -> {
            expect(expected, history);
            assertThat(summary(check(history))).isEqualTo(expected);
            assertThat(check(history).responsibility()).isEmpty();
        });
    }

    @TestFactory
    Stream<DynamicTest> aProvenLossFailsAlthoughTheSettingsAllowIt() {
        String lost = "invalid lost-write/violation*1";
        String unclean = "unclean.leader.election.enable=true";
        return Stream.of(
                fails("acks=1", lost, "acks=1", WITH_ACKS_ONE),
                fails(
                        "acks=0",
                        lost,
                        "acks=0",
                        "header acks=0\n1: send a 10 @ ?\n1: send a 11 @ ?\n" + finalRead(1, "0=11")),
                fails("an unclean election", lost, unclean, UNCLEAN + REPLACED.formatted("1")),
                fails(
                        "the only copy is destroyed",
                        lost,
                        "wipe on 1 of 1 replica",
                        """
                        header replication-factor=1 min-insync-replicas=1
                        controller: a 1 epoch=0 isr=1
                        1: send a 10 @ 0
                        %s
                        controller: a -1 epoch=1 isr=1
                        controller: a 1 epoch=2 isr=1
                        1: send a 11 @ 0
                        """.formatted(fault("wipe", "1")) + finalRead(1, "0=11")),
                fails(
                        "a consumer goes back after a truncation",
                        "invalid vanished-read/violation*2 nonmonotonic-poll/violation*1",
                        unclean,
                        UNCLEAN + """
                        controller: a 1 epoch=0 isr=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: read a 0=10 1=11 2=12
                        controller: a 2 epoch=1 isr=2
                        1: send a 13 @ 1
                        2: read a 1=13
                        """ + finalRead(2, "0=10 1=13")),
                fails(
                        "retention has since passed the offset of a replaced record",
                        "invalid lost-write/violation*1 inconsistent-offsets/allowed*1 legal-loss/allowed*1",
                        unclean,
                        UNCLEAN.replace("header", "header retention=limited") + """
                        controller: a 1 epoch=0 isr=1
                        1: send a 10 @ 0
                        controller: a 2 epoch=1 isr=2
                        1: send a 11 @ 0
                        1: send a 12 @ 1
                        """ + finalRead(2, "1=12")));
    }

    @TestFactory
    Stream<DynamicTest> nothingElseFails() {
        String deleted = "valid legal-loss/allowed*1";
        return Stream.of(
                unchanged("retention", deleted, "header retention=limited\n" + TWO + finalRead(2, "1=11")),
                unchanged(
                        "retention of a record that was read",
                        "valid vanished-read/allowed*1",
                        "header retention=limited\n" + TWO + "2: read a 0=10\n" + finalRead(2, "1=11")),
                unchanged(
                        "compaction",
                        deleted,
                        "header cleanup-policy=compact\n1: send a 10 of x @ 0\n1: send a 11 of x @ 1\n"
                                + finalRead(2, "1=11")),
                unchanged(
                        "a request to delete records",
                        deleted,
                        "header\n" + TWO + fault("delete-records", "a effects record-deletion=a<1")
                                + finalRead(2, "1=11")),
                unchanged(
                        "a request to delete the topic",
                        deleted,
                        "header\n1: send t-0 10 @ 0\n" + fault("recreate-topic", "t effects topic-deletion=t-0") + TWO
                                + finalRead(2, "0=10 1=11")),
                unchanged(
                        "redelivery after a rebalance",
                        "valid redelivery/note*1",
                        "header assignment=subscribe\n" + TWO + """
                        2: subscribe t
                        2: read a 0=10 1=11
                        3: subscribe t
                        2: read a 0=10 1=11
                        """ + finalRead(2, "0=10 1=11")),
                unchanged(
                        "a consumer starts again",
                        "valid",
                        "header\n" + TWO + "2: read a 0=10 1=11\n2: assign-beginning a\n2: read a 0=10\n"
                                + finalRead(2, "0=10 1=11")),
                unchanged(
                        "a follower lags behind another reader",
                        "valid",
                        "header follower-reads=true\n" + TWO
                                + "3: read a 0=10 1=11\n2: assign-beginning a\n2: read a 0=10\n2: poll\n2: ok\n"
                                + finalRead(2, "0=10 1=11")),
                unchanged(
                        "an end offset falls, and no acknowledged record is missing",
                        "valid end-offset-regression/allowed*1 stale-end-offset/allowed*1",
                        UNCLEAN + """
                        controller: a 1 epoch=0 isr=1
                        1: send a 10 @ 0
                        1: send a 11
                        1: info
                        5: end a=2
                        controller: a 2 epoch=1 isr=2
                        5: end a=1
                        """ + finalRead(1, "0=10")),
                unchanged(
                        "a retry has written a truncated record again",
                        "valid vanished-read/allowed*1 duplicate/allowed*1",
                        UNCLEAN + """
                        controller: a 1 epoch=0 isr=1
                        4: send a 10
                        2: read a 0=10
                        controller: a 2 epoch=1 isr=2
                        1: send a 11 @ 0
                        4: ok 1
                        """ + finalRead(2, "0=11 1=10")));
    }

    @Test
    void aProvenLossFailsAlthoughTheBlameIsOpen() {
        String unobserved = WITH_ACKS_ONE.replaceAll("controller: .*", "");

        Verdict verdict = check(unobserved);

        assertThat(summary(verdict)).isEqualTo("invalid lost-write/violation*1");
        assertThat(verdict.guarantees().records().forbidden()).isEqualTo(1);
        assertThat(verdict.violations().get(0).classByContract()).isEqualTo(AnomalyClass.UNDECIDED);
        assertThat(verdict.violations().get(0).onlyRequired()).isEmpty();
        assertThat(verdict.responsibility().orElseThrow()).startsWith("The blame is open");
        assertThat(check(unobserved, "contract", "durability").outcome()).isEqualTo(Outcome.INVALID);
        assertThat(summary(check(unobserved, "contract"))).isEqualTo("unknown lost-write/undecided*1");
    }

    @Test
    void aReadThatWentBackFailsAlthoughTheBlameIsOpen() {
        String history = "header unclean-leader-election=true\n" + TWO + """
                2: assign a
                2: read a 0=10 1=11
                1: send a 12 @ 1
                2: read a 1=12
                """ + finalRead(2, "0=10 1=12");

        assertThat(check(history).violations())
                .extracting(Findings::kind)
                .containsExactly(AnomalyKind.VANISHED_READ, AnomalyKind.NONMONOTONIC_POLL);
        assertThat(check(history, "contract").outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aRecordThatRetentionMayHaveDeletedIsNoProvenLoss() {
        String history = """
                header acks=1 retention=limited
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: assign-beginning a
                2: read a 1=11
                """;

        assertThat(check(history).outcome()).isNotEqualTo(Outcome.INVALID);
        assertThat(check(history).guarantees().records().lost()).isZero();
    }

    @Test
    void onlyAWrittenGuaranteeMustBeCheckedCompletely() {
        String history = "header\n" + TWO + finalRead(2, "0=10 1=11");

        assertThat(check(history).outcome()).isEqualTo(Outcome.VALID);
        assertThat(check(history, "monotonic-reads").outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aWrittenGuaranteeAddsToTheDefaultAndSurvivesItsRemoval() {
        String byContract = WITH_ACKS_ONE.replace("header", "header require=contract");

        assertThat(check(WITH_ACKS_ONE, "order").outcome()).isEqualTo(Outcome.INVALID);
        assertThat(check(byContract).outcome()).isEqualTo(Outcome.VALID);
        assertThat(check(byContract, "durability").outcome()).isEqualTo(Outcome.INVALID);
        assertThat(check(WITH_ACKS_ONE.replace("header", "header require=durability"), "contract")
                        .outcome())
                .isEqualTo(Outcome.INVALID);
    }

    @Test
    void theCauseSaysWhoHasBrokenTheGuarantee() {
        Path history = write(WITH_ACKS_ONE);
        String partlyRead =
                WITH_ACKS_ONE.replace("controller: a 2", "1: send a 13 @ 2\n2: read a 0=10 1=11\ncontroller: a 2");

        assertThat(check(WITH_ACKS_ONE.replace("acks=1", "")).responsibility().orElseThrow())
                .startsWith("The broker broke its promise");
        assertThat(check(partlyRead).responsibility().orElseThrow())
                .startsWith("The broker broke its promise")
                .endsWith("only a part is allowed, by acks=1");
        assertThat(Histories.check(history, Requirements.assuming(Map.of("acks", "-1")))
                        .responsibility())
                .contains("The assumed settings forbid this: acks=all; the real ones may allow it");
    }

    @Test
    void anAssumptionIsBlamedOnlyIfItCanForbidMore() {
        Map<String, String> harmless = Map.of(
                "acks", "all", "retention.ms", "604800000", "min.insync.replicas", "1", "enable.idempotence", "false");

        assertThat(Histories.check(write(WITH_ACKS_ONE.replace("acks=1", "")), Requirements.assuming(harmless))
                        .responsibility()
                        .orElseThrow())
                .startsWith("The broker broke its promise");
        assertThat(Histories.check(write(WITH_ACKS_ONE), Requirements.assuming(harmless))
                        .responsibility())
                .contains("The assumed settings forbid this: acks=all; the real ones may allow it");
    }

    @Test
    void aSliceRecordsTheRequirementsWithWhichItWasCut() throws IOException {
        Path slice = directory.resolve("slice.jsonl");
        Requirements strict = Requirements.assuming(Map.of("acks", "all")).and(Requirements.CONTRACT);
        Slicer.cut(write(WITH_ACKS_ONE), strict, new FindingChoice.Named(AnomalyKind.LOST_WRITE, 1), slice);

        assertThat(Histories.check(slice).requirements()).isEqualTo(strict);
    }

    @Test
    void unknownNamesAreErrors() {
        assertThatThrownBy(() -> Requirements.parse(List.of("acks=all"))).hasMessageContaining("--contract");
        assertThatThrownBy(() -> Requirements.assuming(Map.of("min.isr", "2")))
                .hasMessageContaining("min.insync.replicas");
    }
}
