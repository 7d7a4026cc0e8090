package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A valid verdict needs a comparison, and a record is kept only if it was compared after the last fault. */
class ComparisonsTest extends HistoryCases {
    private static final String SENT = "1: send a 10 @ 0\n1: send a 11 @ 1\n";
    private static final String READ = "2: read a 0=10 1=11\n";

    private static String fault(String effects) {
        return "nemesis: some f1 begin 1 effects " + effects
                + "\nnemesis: some f1 witness seen\nnemesis: some f1 end 1\n";
    }

    private List<Kind> reasons(String history) {
        return verdict(history).unknown().stream().map(UnknownReason::kind).toList();
    }

    private RecordCounts counts(String history) {
        return verdict(history).guarantees().records();
    }

    @Test
    void aHistoryInWhichNoGuaranteeHasHeldIsUnknown() {
        String read = "header sends=false\n" + READ;

        assertThat(reasons(read)).containsExactly(Kind.NOTHING_COMPARED);
        expect("valid", read + READ.replace("2:", "3:"));
    }

    @Test
    void readsThatHaveNoValueOfTheSendsProveNothing() {
        Verdict verdict = verdict(SENT + "1: send b 12 @ 0\n2: read a 0=\"10\" 1=\"11\", b 0=\"12\"");

        assertThat(summary(verdict)).isEqualTo("unknown");
        assertThat(verdict.guarantees().records()).isEqualTo(new RecordCounts(3, 0, 0, 0, 3));
        assertThat(verdict.unknown()).singleElement().satisfies(reason -> {
            assertThat(reason.kind()).isEqualTo(Kind.NO_COMMON_VALUE);
            assertThat(reason.message()).contains(" 10 was sent", " \"10\" was read");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "1: send b 12 @ 0;2: read a 0=98 1=99;2: read b 0=12, a value in another partition",
        "2: read a 0=98 1=99;2: read b 0=10, a value in the wrong partition",
        "4: send a 12;4: info;2: read a 0=12 1=99, a send that was not acknowledged",
        "2: read a 0=98 1=99;2: read a 0=98, a step back needs no values"
    })
    void oneCommonValueOrAStepBackKeepsTheViolation(String lines, String title) {
        assertThat(verdict(SENT + lines.replace(';', '\n')).outcome()).as(title).isEqualTo(Outcome.INVALID);
    }

    @Test
    void inARunOfSunderForeignValuesAreALoss() throws IOException {
        List<String> lines = new ArrayList<>(HistoryText.lines("header\n" + SENT + "2: read a 0=98 1=99"));
        lines.set(0, lines.get(0).replaceFirst("}$", ",\"tested\":{\"runtime\":\"simulation\"}}"));

        Verdict verdict = HistoryCheck.check(Files.write(directory.resolve("history.jsonl"), lines));

        assertThat(verdict.guarantees().records().lost()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "crash=1, 2",
        "partition=1>2, 2",
        "election=a, 2",
        "election=b, 0",
        "partition=client>1, 0",
        "record-deletion=b<9, 0"
    })
    void aReadBeforeAFaultThatCouldHaveLostTheRecordDoesNotCount(String effects, int undecided) {
        for (String header : List.of("", "header sends=true\n")) {
            String history = header + SENT + READ + fault(effects);

            assertThat(counts(history).undecided()).isEqualTo(undecided);
            assertThat(reasons(history)).isEqualTo(undecided == 0 ? List.of() : List.of(Kind.NOT_READ_AFTER_FAULT));
            expect("valid", history + READ.replace("2:", "3:"));
        }
    }

    @Test
    void aPollThatWasInFlightDuringTheFaultDoesNotCount() {
        assertThat(reasons(SENT + "2: poll\n" + fault("crash=1") + "2: ok a 0=10 1=11"))
                .containsExactly(Kind.NOT_READ_AFTER_FAULT);
    }

    @Test
    void aCompleteReadDoesNotMakeSuchAPollCount() {
        String history = SENT + "2: poll\n" + fault("crash=1")
                + "9: read-complete invoke a\n2: ok a 0=10 1=11\n9: read-complete ok a";

        assertThat(reasons(history)).containsExactly(Kind.NOT_READ_AFTER_FAULT);
    }

    @Test
    void eachEventOfJepsensNemesisCounts() {
        String history = SENT + "1: send b 12 @ 0\njepsen: kill\n" + READ + "2: read b 0=12\n";

        expect("valid", history);
        assertThat(verdict(history + "jepsen: start\n3: read a 0=10").unknown())
                .singleElement()
                .extracting(UnknownReason::unreadPartitions)
                .isEqualTo(List.of("a", "b"));
        assertThat(reasons("header\n" + SENT + "2: end a=2\n2: assign-beginning a\n" + READ + "jepsen: kill"))
                .containsExactly(Kind.NOT_READ_AFTER_FAULT);
    }

    @Test
    void recordsThatWereDeletedOnRequestAreExempt() {
        expect("valid", SENT + READ + fault("record-deletion=a<2"));
        expect("valid", SENT + READ + fault("topic-deletion=a"));
        expect("valid legal-loss/allowed*1", SENT + "2: read a 0=10\n" + fault("record-deletion=a<2"));
        assertThat(counts(SENT + READ + fault("record-deletion=a<1")).undecided())
                .isEqualTo(1);
    }

    @Test
    void theLostRecordsThatASkipStandsForAreListedToo() {
        Verdict verdict =
                verdict(SENT + "1: send a 12 @ 2\n1: send a 13 @ 3\n3: assign a\n3: read a 0=10\n2: assign a\n" + READ
                        + "3: read a 3=13");
        JsonNode json = JsonMapper.shared().readTree(verdict.toJson());

        assertThat(verdict.guarantees().records().lost()).isEqualTo(2);
        assertThat(json.at("/losses/lost-write/count").asInt()).isEqualTo(1);
        assertThat(json.at("/losses/vanished-read/count").asInt()).isEqualTo(1);
        assertThat(json.at("/anomalies").has("vanished-read")).isFalse();
    }
}
