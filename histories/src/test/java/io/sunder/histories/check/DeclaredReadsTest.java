package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read that is declared complete is a final read. */
class DeclaredReadsTest extends HistoryCases {
    private static final String SENT = "1: send t-0 10 @ 0\n1: send t-0 11 @ 1\n";
    private static final String ALL = "t-0 0=10 1=11";
    private static final String READ = "2: read " + ALL + "\n";
    private static final String KILL =
            "nemesis: kill f1 begin 1\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 1\n";

    private static String declared(String names, int reader, String polled) {
        return "9: read-complete invoke %1$s\n%2$d: assign t-0\n%2$d: poll\n%2$d: ok %3$s\n9: read-complete ok %1$s\n"
                .formatted(names, reader, polled);
    }

    private static String declared(String polled) {
        return declared("t-0", 3, polled);
    }

    private void expectIncomplete(String history) {
        assertThat(verdict(history).unknown())
                .extracting(UnknownReason::kind)
                .containsExactly(Kind.INCOMPLETE_FINAL_READ);
    }

    @Test
    void itIsTheFinalReadThatAHeaderRequires() {
        expect("valid", "header\n" + SENT + KILL + declared(ALL));
        expect("unknown", "header\n" + SENT + declared(ALL) + KILL);
        expect("invalid lost-write/violation*2", "header\n" + SENT + declared(""));
    }

    @Test
    void aRecordThatWasOnlyReadMustBeInIt() {
        String sent = "1: send t-0 10 @ 0\n4: send t-0 11\n4: info\n" + READ;

        expect("invalid vanished-read/violation*1", sent + declared("t-0 0=10"));
        expect("invalid vanished-read/violation*1", sent + declared("t-0 ?=10"));
        expect("valid", sent + declared("t-0 ?=10 ?=11"));
        expect("invalid vanished-read/violation*2", "header sends=false\n" + READ + declared(""));
        expect("valid", "header sends=false\n" + READ + declared("t-0 ?=10 ?=11"));
        expect("unknown", "header sends=false\n" + declared("t-0 ?=10 ?=11"));
    }

    @Test
    void aReadWithoutOffsetsCannotShowARecordThatIsNamedAfterItsOffset() {
        String read = "header sends=false\n2: read t-0 0=\"x@0\" 1=\"x@1\" 2=\"y\"\n4: read t-0 0=\"x@0\"\n";

        expectViolations(0, AnomalyKind.VANISHED_READ, read + declared("t-0 ?=\"x\" ?=\"y\""));
        expectViolations(1, AnomalyKind.VANISHED_READ, read + declared("t-0 ?=\"x\""));
    }

    @Test
    void aLaterFaultDoesNotExcuseWhatItLacks() {
        expect("invalid lost-write/violation*1", SENT + declared("t-0 0=10") + KILL);
    }

    @Test
    void aTopicStandsForItsPartitions() {
        expect("invalid vanished-read/violation*1", SENT + READ + declared("t", 3, "t-0 0=10"));
        expect("valid", SENT + declared("t", 3, ALL));
    }

    @Test
    void aNameWithoutRecordsLeavesTheUnnamedPartitionsOpen() {
        expectIncomplete(SENT + READ + declared("tt-0", 3, "t-0 0=10"));
        expect("valid", SENT + declared("t-0 t-1", 3, ALL));
        expect("valid", SENT + "1: send t-1 12 @ 0\n2: read t-1 0=12\n" + declared(ALL));
    }

    @ParameterizedTest
    @ValueSource(strings = {"9: read-complete fail t-0\n", "9: read-complete info t-0\n", ""})
    void oneThatDoesNotSucceedIsMissingUntilAnotherDoes(String end) {
        String unfinished = "9: read-complete invoke t-0\n4: read t-0 0=10\n" + end;

        expectIncomplete(SENT + READ + unfinished);
        expectIncomplete(SENT + declared(ALL) + unfinished);
        expect("valid", SENT + unfinished + declared(ALL).replace("9:", "8:"));
    }

    @Test
    void aLaterReadOfARecordThatItLacksContradictsIt() {
        expectIncomplete(SENT + declared("t-0 0=10") + declared("t-0", 4, ALL));
        expectIncomplete(SENT + READ + declared("t-0 0=10") + "4: read " + ALL);
    }

    @Test
    void retentionDoesNotExplainAGapWithinAPoll() {
        String sent = "header sends=true retention=limited\n" + SENT + "1: send t-0 12 @ 2\n";

        expect("invalid lost-write/violation*1", sent + declared("t-0 0=10 2=12"));
        expect("valid legal-loss/allowed*1", sent + declared("t-0 1=11 2=12"));
        expect("valid legal-loss/allowed*1", sent + declared("t-0 ?=11 ?=12"));
    }

    @Test
    void aTransactionWithOneVisibleRecordNeedsTheOther() {
        String sent = "1: begin t-0 40 | t-0 41\n1: doubt\n4: send t-0 42 @ 3\n";

        expect("invalid torn-txn/violation*1", sent + declared("t-0 0=40 3=42"));
        expect("valid", sent + declared("t-0 0=40 1=41 3=42"));
    }
}
