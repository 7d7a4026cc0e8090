package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.explain.Explainer;
import io.sunder.histories.explain.Explainer.Query;
import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.GuaranteesJson;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The first line of a result, the status of each guarantee, and written requirements. */
class GuaranteesTest {
    private static final String UNCLEAN = "header unclean-leader-election=true min-insync-replicas=1\n";

    /** Of three records, the last two are truncated. One of them had been read, and an end offset had included both. */
    private static final String TRUNCATION = """
            controller: a 1 epoch=0 isr=1
            1: send a 10 @ 0
            1: send a 11 @ 1
            1: send a 12 @ 2
            2: read a 0=10 1=11
            5: end a=3
            controller: a 2 epoch=1 isr=2
            5: end a=1
            1: send a 13 @ 1
            3: end a=2
            3: assign-beginning a
            3: read a 0=10 1=13
            """;

    private static final String INTACT = """
            1: send a 10 @ 0
            1: send a 11 @ 1
            2: read a 0=10 1=11
            3: end a=2
            3: assign-beginning a
            """;

    @TempDir
    private Path directory;

    /** Checks the contract and the written guarantees. {@link DefaultRequirementsTest} is about the default. */
    private Verdict check(String history, String... written) {
        return HistoryCheck.check(source(history, written));
    }

    private HistorySource source(String history, String... written) {
        return HistorySource.of(HistoryText.write(directory, history))
                .requiring(Requirements.CONTRACT)
                .requiring(Requirements.parse(List.of(written)));
    }

    private Outcome assuming(String history, String setting, String value) {
        return HistoryCheck.check(source(history).requiring(Requirements.assuming(Map.of(setting, value))))
                .outcome();
    }

    private static Status status(Verdict verdict, Guarantee guarantee) {
        return verdict.guarantees().of(guarantee).status();
    }

    @Test
    void aLostRecordCountsWhetherOrNotItHadBeenRead() {
        Verdict verdict = check("header\n" + TRUNCATION);

        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(4, 2, 2, 1, 0));
        assertThat(verdict.guarantees().headline()).isEqualTo("2 of 4 acknowledged records were lost");
        assertThat(verdict.guarantees().of(Guarantee.DURABILITY).summary())
                .isEqualTo("2 records lost: a, offsets 1-2; 1 had been read");
        assertThat(status(verdict, Guarantee.DURABILITY)).isEqualTo(Status.VIOLATED);
        assertThat(status(verdict, Guarantee.NO_DUPLICATES)).isEqualTo(Status.HELD);
    }

    @Test
    void aViolatedRowCountsOnlyTheForbiddenLosses() {
        String history =
                "header acks=1\n" + TRUNCATION.replace("5: end a=3\n", "").replace("isr=1", "isr=1,2");
        Verdict verdict = check(history);

        assertThat(verdict.guarantees().of(Guarantee.DURABILITY).summary())
                .isEqualTo("1 record lost: a, offset 1; the loss of 1 other is allowed or undecided");
        assertThat(verdict.guarantees().headline()).startsWith("2 of 4 acknowledged records were lost (1 in violation");
        assertThat(check(history, "durability")
                        .guarantees()
                        .of(Guarantee.DURABILITY)
                        .summary())
                .isEqualTo("2 records lost: a, offsets 1-2; 1 had been read");
    }

    @Test
    void theFinalReadAloneDoesNotTestMonotonicReads() {
        String history = "header\n" + INTACT + "3: read a 0=10\n3: read a 1=11";

        assertThat(status(check(history), Guarantee.MONOTONIC_READS)).isEqualTo(Status.NOT_CHECKED);
        assertThat(check(history, "monotonic-reads").outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(check(history.replace("0=10 1=11", "0=10\n2: read a 1=11"), "monotonic-reads")
                        .outcome())
                .isEqualTo(Outcome.VALID);
    }

    @Test
    void aWrittenGuaranteeNeedsComparisonsInEveryTopicAndAfterAFault() {
        String before = "1: send a 10 @ 0\n2: read a 0=10\n1: send a 11 @ 1\n2: read a 1=11\n";
        String fault = "nemesis: kill f1 begin 2\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 2\n";

        assertThat(check(before + "1: send b 12 @ 0\n2: read b 0=12", "monotonic-reads")
                        .unknownMessages())
                .singleElement()
                .asString()
                .contains("the topic b");
        assertThat(check(before + fault, "monotonic-reads").outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(check(before + fault + "1: send a 12 @ 2\n2: read a 2=12\n3: read a 0=10 1=11", "monotonic-reads")
                        .outcome())
                .isEqualTo(Outcome.VALID);
    }

    @Test
    void withoutAFinalReadTheFirstLineSaysUntilWhenRecordsWereVerified() {
        String history = "2: assign-beginning a\n1: send a 10 @ 0\n2: read a 0=10\n";

        assertThat(check(history).guarantees().headline()).contains("verified only until its last read");
        assertThat(check(history).outcome()).isEqualTo(Outcome.VALID);
        assertThat(check(history, "durability").outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(check(history + "3: assign-beginning a\n3: read a 0=10", "durability")
                        .outcome())
                .isEqualTo(Outcome.VALID);
    }

    @Test
    void aWrittenGuaranteeWithoutAComparisonNamesWhatIsMissing() {
        String history =
                "header\n1: send a 9\n1: fail\n1: send a 10 @ 0\n3: end a=1\n3: assign-beginning a\n3: read a 0=10";

        assertThat(check(history).outcome()).isEqualTo(Outcome.VALID);
        assertThat(check(history, "order", "atomicity", "availability").unknownMessages())
                .satisfiesExactly(
                        order -> assertThat(order).endsWith("no record was sent after another of its partition"),
                        atomicity -> assertThat(atomicity).endsWith("no transaction was read back"),
                        availability -> assertThat(availability).endsWith("set max-unavailable"));
    }

    @Test
    void ofTwoRecordsThatAnElectionMayHaveRemovedTheOneCommittedEarlierIsLost() {
        Verdict verdict = check(UNCLEAN + """
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                2: read a 0=10
                4: send a 11
                controller: a 2 epoch=1 isr=2
                4: ok 0
                """);

        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(2, 1, 0, 1, 1));
    }

    @Test
    void aReplacedRecordThatWasReadButNotAcknowledgedBreaksDurability() {
        String history = UNCLEAN + """
                controller: a 1 epoch=0 isr=1
                1: send a 10
                1: info
                2: read a 0=10
                4: send a 11
                controller: a 2 epoch=1 isr=2
                4: ok 0
                """;
        String finalRead = "3: end a=1\n3: assign-beginning a\n3: read a 0=11";

        assertThat(check(history + finalRead, "durability").outcome()).isEqualTo(Outcome.INVALID);
        assertThat(check(history, "durability").outcome()).isEqualTo(Outcome.INVALID);
        assertThat(status(check(history + finalRead), Guarantee.DURABILITY)).isEqualTo(Status.ALLOWED);
        assertThat(check(history.replace("2: read a 0=10\n", "") + finalRead, "durability")
                        .outcome())
                .isEqualTo(Outcome.VALID);
    }

    @Test
    void aConsequenceThatIsNotListedStillBreaksItsGuaranteeAndIsExplained() {
        Verdict verdict = check("header\n" + TRUNCATION);

        assertThat(verdict.count(AnomalyKind.END_OFFSET_REGRESSION)).isZero();
        assertThat(status(verdict, Guarantee.MONOTONIC_READS)).isEqualTo(Status.VIOLATED);
        assertThat(verdict.guarantees().of(Guarantee.MONOTONIC_READS).summary())
                .isEqualTo("the end offset fell from 3 to 1");
        assertThat(status(verdict, Guarantee.CONSISTENT_READS)).isEqualTo(Status.VIOLATED);
        for (String name : List.of("end-offset-regression", "monotonic-reads")) {
            assertThat(explain("header\n" + TRUNCATION, AnomalySelector.named(name)))
                    .contains("and later the smaller end offset 1");
        }
    }

    @Test
    void anAllowedLossIsInTheFirstLineWithItsSettingAndIsExplained() {
        Verdict verdict = check(UNCLEAN + TRUNCATION);

        assertThat(verdict.outcome()).isEqualTo(Outcome.VALID);
        assertThat(verdict.guarantees().headline())
                .startsWith(
                        "the contract allows a loss (unclean.leader.election.enable=true): 2 of 4 acknowledged records were lost");
        assertThat(status(verdict, Guarantee.DURABILITY)).isEqualTo(Status.ALLOWED);
        assertThat(status(verdict, Guarantee.MONOTONIC_READS)).isEqualTo(Status.ALLOWED);
        assertThat(explain(UNCLEAN + TRUNCATION, Optional.empty())).contains("is now missing");
    }

    private String explain(String history, Optional<AnomalySelector> selector) {
        Query query = new Query.OfAnomaly(selector.map(one -> new FindingChoice.Named(one, 1)), Optional.empty());
        return Explainer.explain(HistoryText.write(directory, history), Requirements.CONTRACT, query, 0)
                .toText(true);
    }

    @Test
    void allowedDuplicatesAreInTheFirstLine() {
        Verdict verdict = check("header idempotence=false\n1: send a 10 @ 1\n3: end a=2\n3: assign-beginning a\n"
                + "3: read a 0=10 1=10");

        assertThat(verdict.guarantees().headline())
                .startsWith("1 record is duplicated (allowed: enable.idempotence=false)");
    }

    @Test
    void aWrittenGuaranteeForbidsOnlyWhatBreaksIt() {
        Verdict durable = check(UNCLEAN + TRUNCATION, "durability");
        Verdict monotonic = check(UNCLEAN + TRUNCATION, "monotonic-reads");

        assertThat(durable.violations())
                .extracting(Findings::kind)
                .containsExactly(AnomalyKind.LOST_WRITE, AnomalyKind.VANISHED_READ);
        assertThat(status(durable, Guarantee.MONOTONIC_READS)).isEqualTo(Status.ALLOWED);
        assertThat(monotonic.violations())
                .extracting(Findings::kind)
                .containsExactly(AnomalyKind.END_OFFSET_REGRESSION);
        assertThat(status(monotonic, Guarantee.DURABILITY)).isEqualTo(Status.ALLOWED);
        assertThat(check(UNCLEAN + TRUNCATION, "order").outcome()).isEqualTo(Outcome.VALID);
    }

    @Test
    void anAssumedSettingHasKafkasNameAndAffectsNothingElse() {
        String requested = "header min-insync-replicas=1\nnemesis: elect f1 begin a effects unclean-election=a\n"
                + TRUNCATION.replace("5: end a=1", "nemesis: elect f1 witness elected\nnemesis: elect f1 end a");

        assertThat(check(requested).outcome()).isEqualTo(Outcome.VALID);
        assertThat(assuming(requested, "enable.idempotence", "true")).isEqualTo(Outcome.VALID);
        assertThat(assuming(requested, "unclean.leader.election.enable", "false"))
                .isEqualTo(Outcome.INVALID);
        assertThatThrownBy(() -> Requirements.parse(List.of("durable")))
                .hasMessageContaining("durability, monotonic-reads");
    }

    @Test
    void aDeletedRecordIsNotLostEvenIfDurabilityIsWritten() {
        Verdict verdict = check("header retention=limited\n" + INTACT + "3: read a 1=11", "durability");

        assertThat(verdict.count(AnomalyKind.VANISHED_READ)).isOne();
        assertThat(verdict.outcome()).isEqualTo(Outcome.VALID);
        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(2, 0, 0, 0, 0));
        assertThat(status(verdict, Guarantee.DURABILITY)).isEqualTo(Status.HELD);
    }

    @Test
    void withoutACompleteFinalReadDurabilityIsUndecided() {
        Verdict verdict = check("header\n" + INTACT + "3: read a 0=10");

        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(2, 0, 0, 0, 2));
        assertThat(status(verdict, Guarantee.DURABILITY)).isEqualTo(Status.UNDECIDED);
    }

    @Test
    void aDuplicateDoesNotStandForTheLossOfItsRecord() {
        Verdict verdict = check("""
                header
                1: send a 10 @ 1
                1: send a 11 @ 2
                2: read a 0=10 1=10 2=11
                3: end a=3
                3: assign-beginning a
                3: read a 2=11
                """);

        assertThat(verdict.violations())
                .extracting(Findings::kind)
                .contains(AnomalyKind.DUPLICATE, AnomalyKind.VANISHED_READ);
        assertThat(verdict.guarantees().records().lost()).isEqualTo(1);
    }

    @Test
    void aDuplicateBeyondTheEndOffsetIsLostUnlessATransactionMayHoldItBack() {
        String history = """
                header
                1: send a 10
                2: send a 11 @ 1
                2: %s a 12 @ 2
                1: ok 4
                4: read a 0=10 1=11
                3: end a=2
                3: assign-beginning a
                3: read a 1=11
                """;

        assertThat(check(history.formatted("send")).guarantees().records()).isEqualTo(new RecordCounts(3, 2, 2, 1, 0));
        assertThat(check(history.formatted("whole")).guarantees().records()).isEqualTo(new RecordCounts(3, 0, 0, 0, 2));
    }

    @Test
    void anUnrelatedViolationDoesNotAccountForUndecidedRecords() {
        Verdict verdict = check("header\n" + INTACT + "3: read a 1=11 2=11\n4: read a 0=10");

        assertThat(verdict.violations()).extracting(Findings::kind).contains(AnomalyKind.DUPLICATE);
        assertThat(verdict.unknownMessages()).containsExactly("no read shows what became of 1 acknowledged record");
    }

    @Test
    void theMissingRecordsOfATornTransactionAreLost() {
        Verdict verdict = check("header\n1: whole a 10 @ 0 | b 11 @ 0\n1: send b 12 @ 2\n3: end a=1 b=3\n"
                + "3: assign-beginning a b\n3: read a 0=10, b 2=12");

        assertThat(verdict.violations()).extracting(Findings::kind).containsExactly(AnomalyKind.TORN_TXN);
        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(3, 1, 1, 0, 0));
        assertThat(status(verdict, Guarantee.DURABILITY)).isEqualTo(Status.VIOLATED);
    }

    @Test
    void aTransactionThatLosesARecordAfterItWasReadIsTorn() {
        String history = UNCLEAN + """
                controller: b 1 epoch=0 isr=1
                1: whole a 10 @ 0 | b 11 @ 0
                2: read a 0=10, b 0=11
                controller: b 2 epoch=1 isr=2
                1: send b 12 @ 0
                3: end a=1 b=1
                3: assign-beginning a b
                3: read a 0=10, b 0=12
                """;

        assertThat(status(check(history), Guarantee.ATOMICITY)).isEqualTo(Status.ALLOWED);
        assertThat(check(history, "atomicity").violations())
                .extracting(Findings::kind)
                .containsExactly(AnomalyKind.TORN_TXN);
    }

    @Test
    void theFinalReaderMayRequestTheEndOffsetAfterItsPolls() {
        Verdict verdict = check("header\n1: send a 10 @ 0\n3: assign-beginning a\n3: read a 0=10\n3: end a=1");

        assertThat(verdict.outcome()).isEqualTo(Outcome.VALID);
        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(1, 0, 0, 0, 0));
    }

    @Test
    void aRecordThatAnotherConsumerReturnsLateIsNotShownToBeInTheFinalLog() {
        Verdict verdict = check(UNCLEAN + """
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: poll
                controller: a 2 epoch=1 isr=2
                3: end a=1
                2: ok a 0=10 1=11
                3: assign-beginning a
                3: read a 0=10
                """, "durability");

        assertThat(verdict.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(2, 0, 0, 0, 1));
    }

    @Test
    void aReplacedRecordIsLostAlthoughRetentionHasSincePassedItsOffset() {
        Verdict verdict = check(UNCLEAN.replace("header", "header retention=limited") + """
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                controller: a 2 epoch=1 isr=2
                1: send a 11 @ 0
                1: send a 12 @ 1
                3: end a=2
                3: assign-beginning a
                3: read a 1=12
                """);

        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(3, 1, 0, 0, 0));
    }

    @Test
    void anEndOffsetThatFallsIsAlsoStale() {
        String history = UNCLEAN + "controller: a 1 epoch=0 isr=1\n1: send a 10 @ 0\n5: end a=1\n"
                + "controller: a 2 epoch=1 isr=2\n5: end a=0";

        assertThat(status(check(history), Guarantee.CONSISTENT_READS)).isEqualTo(Status.ALLOWED);
    }

    @Test
    void orderIsNotCheckedWithoutOffsets() {
        Verdict verdict = check("1: send a 10 @ ?\n1: send a 11 @ ?\n2: read a ?=11 ?=10");

        assertThat(status(verdict, Guarantee.ORDER)).isEqualTo(Status.NOT_CHECKED);
    }

    @Test
    void aGuaranteeWithoutEvidenceIsNotCheckedAndCannotBeRequired() {
        String history = "header\n" + INTACT + "3: read a 0=10 1=11";

        assertThat(check(history).outcome()).isEqualTo(Outcome.VALID);
        assertThat(status(check(history), Guarantee.REPLICATION)).isEqualTo(Status.NOT_CHECKED);
        assertThat(check(history, "replication").outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(check(history, "durability").outcome()).isEqualTo(Outcome.VALID);
    }

    @Test
    void severalPassesAndJsonGiveTheSameTable() throws IOException, InterruptedException {
        HistorySource source = source(UNCLEAN + TRUNCATION + "4: send b 20 @ 0", "durability");
        Verdict verdict = HistoryCheck.check(source);

        assertThat(MultiPassCheck.check(source, Findings.DEFAULT_EXAMPLES, directory, 1, _ -> {}))
                .isEqualTo(verdict);
        assertThat(GuaranteesJson.read(JsonMapper.shared().readTree(verdict.toJson())))
                .isEqualTo(verdict.guarantees());
    }
}
