package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fate of a record follows from the latest evidence at its offset, after its transaction has been settled. */
class RecordFatesTest extends HistoryCases {
    private static final String UNCLEAN = "header unclean-leader-election=true min-insync-replicas=1 sends=true\n";
    private static final String THREE = "1: send a 10 @ 0\n1: send a 11 @ 1\n1: send a 12 @ 2\n";
    private static final String READ_BEFORE = "2: read a 0=10 1=11 2=12\n";
    private static final String REUSED = "1: send a 13 @ 1\n1: send a 14 @ 2\n";
    private static final String READ_AFTER = "3: read a 0=10 1=13 2=14\n";

    /** A transaction has received an offset in two partitions, and its commit has timed out. */
    private static final String IN_DOUBT = "1: begin a 10 | b 20\n1: doubt a 10 @ 0 | b 20 @ 0\n";

    private static final String OFFSET_TAKEN = """
            2: send a 11 @ 0
            2: send a 12 @ 1
            9: assign-beginning a b
            9: read a 0=11 1=12, b 0=20
            """;

    private RecordCounts counts(String history) {
        return verdict(history).guarantees().records();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3: assign a\n", "3: assign-beginning a\n", "3: end a=3\n3: assign-beginning a\n"})
    void replacedRecordsAreLostWhoeverHadReadThem(String start) {
        assertThat(counts(THREE + REUSED + start + READ_AFTER)).isEqualTo(new RecordCounts(5, 2, 2, 0, 0));
        assertThat(counts(THREE + READ_BEFORE + REUSED + start + READ_AFTER))
                .isEqualTo(new RecordCounts(5, 2, 2, 2, 0));
    }

    @Test
    void aSkippedRecordIsLostUnlessALaterReadFindsIt() {
        String skip = "3: read a 0=10 2=12\n";

        assertThat(counts(THREE + skip).lost()).isEqualTo(1);
        assertThat(counts(THREE + READ_BEFORE + skip).lost()).isEqualTo(1);
        assertThat(counts(THREE + skip + READ_BEFORE).lost()).isZero();
        expect("invalid int-poll-skip/violation*1", THREE + READ_BEFORE + skip);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "4: assign a\n4: read a 0=10\n"})
    void anotherReadOfADeletedValueDoesNotExcuseTheLossOfItsTombstone(String laterRead) {
        String history = """
                header cleanup-policy=compact
                1: send a 10 of x @ 0
                1: send a 11 of y @ 1
                1: send a 12 deletes x @ 2
                1: send a 13 of z @ 3
                2: read a 0=10
                @200000s
                3: end a=4
                3: assign-beginning a
                3: read a 0=10 1=11 3=13
                """;

        assertThat(counts(history + laterRead).lost()).isEqualTo(1);
    }

    @Test
    void consumersThatShareALogLoseNothing() {
        expect("valid", THREE + "2: read a 0=10 1=11\n3: read a 2=12\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", READ_BEFORE})
    void aLossWhoseExcuseIsUndecidedIsCountedAndNamedAsLost(String earlierRead) {
        String history = UNCLEAN + THREE + earlierRead + REUSED + READ_AFTER;
        Verdict verdict = verdict(history);

        assertThat(HistoryCheck.check(write(history)).guarantees().records().forbidden())
                .isEqualTo(2);
        assertThat(verdict.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(verdict.guarantees().records())
                .isEqualTo(new RecordCounts(5, 2, 0, earlierRead.isEmpty() ? 0 : 2, 0));
        assertThat(verdict.guarantees().headline()).startsWith("2 of 5 acknowledged records were lost");
        assertThat(verdict.guarantees().of(Guarantee.DURABILITY).status()).isEqualTo(Status.UNDECIDED);
        assertThat(verdict.guarantees().of(Guarantee.DURABILITY).summary()).startsWith("2 records lost");
    }

    @TestFactory
    Stream<DynamicTest> aReadThatProvesACommitAcknowledgesTheOffsets() {
        String elected = "controller: a 1 epoch=0 isr=1\n" + IN_DOUBT + "controller: a 2 epoch=1 isr=2\n";
        return Stream.of(
                historyCase("another record has the offset", "invalid torn-txn/violation*1", IN_DOUBT + OFFSET_TAKEN),
                historyCase(
                        "another record was only acknowledged at the offset",
                        "invalid inconsistent-offsets/violation*1 torn-txn/violation*1 unseen/note*1",
                        IN_DOUBT + "2: send a 11 @ 0\n9: read b 0=20\n"),
                historyCase(
                        "the record is read at another offset",
                        "invalid duplicate/violation*1",
                        IN_DOUBT + "9: assign a b\n9: read a 1=10, b 0=20\n2: send b 21 @ 1\n9: read b 1=21\n"),
                historyCase(
                        "two records have changed places",
                        "invalid inconsistent-offsets/violation*1",
                        IN_DOUBT + "2: send a 11 @ 0\n9: end a=2 b=1\n9: assign-beginning a b\n"
                                + "9: read a 0=11 1=10, b 0=20\n"),
                historyCase("no read proves the commit", "valid", IN_DOUBT + OFFSET_TAKEN.replace(", b 0=20", "")),
                historyCase(
                        "a read_uncommitted consumer proves nothing",
                        "valid",
                        "header isolation=read_uncommitted sends=true\n" + IN_DOUBT + OFFSET_TAKEN),
                historyCase(
                        "an unclean election excuses the loss",
                        "valid torn-txn/allowed*1",
                        UNCLEAN + elected + OFFSET_TAKEN));
    }
}
