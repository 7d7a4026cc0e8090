package io.sunder.harness.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiagnosisTest {
    private static final Set<AnomalyKind> DUPLICATES = Set.of(AnomalyKind.DUPLICATE);

    @TempDir
    private Path folder;

    /** A history with a duplicate, and more rows. */
    private Verdict duplicateAnd(String rows) throws IOException {
        String text = Files.readString(Path.of("../histories/examples/duplicate.jsonl")) + rows;
        return HistoryCheck.check(Files.writeString(folder.resolve("history.jsonl"), text));
    }

    @Test
    void anAnomalyIsKnownOnlyIfItWasNamed() throws IOException {
        Verdict verdict = duplicateAnd("");
        assertThat(Diagnosis.of(verdict, DUPLICATES).symptom()).contains("duplicate (known)");
        assertThat(Diagnosis.of(verdict, DUPLICATES).verdict().outcome()).isEqualTo(Outcome.INVALID);
        assertThat(Diagnosis.of(verdict, Set.of(AnomalyKind.PHANTOM)).symptom()).contains("duplicate");
    }

    @Test
    void aKnownAnomalyHidesNoOther() throws IOException {
        Verdict verdict = duplicateAnd("""
                {"index":6,"time":6000000,"process":20,"type":"invoke","f":"poll","value":[["poll"]]}
                {"index":7,"time":7000000,"process":20,"type":"ok","f":"poll","value":[["poll",{"orders-0":[[3,99]]}]]}
                """);
        assertThat(Diagnosis.of(verdict, Set.of()).symptom()).contains("duplicate");
        assertThat(Diagnosis.of(verdict, DUPLICATES).symptom()).contains("phantom");
    }

    @Test
    void aKnownAnomalyDoesNotHideAClusterThatStaysBroken() throws IOException {
        Verdict verdict = duplicateAnd("""
                {"index":6,"time":6000000,"process":"nemesis","type":"info","f":"recovery",\
                "value":{"id":"recovery","phase":"note","targets":[],"problems":["broker-2 ended by itself"]}}
                """);
        assertThat(Diagnosis.of(verdict, DUPLICATES).symptom()).contains(Diagnosis.NO_RECOVERY);
        assertThat(Diagnosis.of(verdict, DUPLICATES).verdict().outcome()).isEqualTo(Outcome.UNKNOWN);
    }
}
