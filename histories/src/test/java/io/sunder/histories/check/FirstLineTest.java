package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.GuaranteesJson;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What the first line says about a run that has shown less than it seems. */
class FirstLineTest {
    private static final String NO_FAULT = "no fault was injected";
    private static final String MISSED = "only missed the moment";
    private static final String OF_A_RUN = """
            ,"topics":[{"name":"t","partitions":1,"replication-factor":3}],"tested":{"broker":{"name":"kafka"}}}""";

    @TempDir
    private Path folder;

    /** Returns the lines of a history whose one record survives the faults. Broker 1 leads. */
    private static List<String> lines(String settings, String... effects) {
        StringBuilder text = new StringBuilder("header " + settings + "\n");
        text.append("controller: t-0 1 epoch=0 isr=1,2,3\n1: send t-0 10 @ 0\n");
        for (int i = 0; i < effects.length; i++) {
            text.append("nemesis: f f%1$d begin 1 effects %2$s\nnemesis: f f%1$d witness done\nnemesis: f f%1$d end 1\n"
                    .formatted(i, effects[i]));
        }
        text.append("controller: t-0 1 epoch=0 isr=1,2,3\n9: end t-0=1\n9: assign-beginning t-0\n9: read t-0 0=10\n");
        return new ArrayList<>(HistoryText.lines(text.toString()));
    }

    private Verdict imported(List<String> lines) throws IOException {
        return HistoryCheck.check(Files.write(Files.createTempFile(folder, "history", ".jsonl"), lines));
    }

    private Verdict run(List<String> lines) throws IOException {
        lines.set(0, lines.get(0).replaceFirst("}$", OF_A_RUN));
        return imported(lines);
    }

    @Test
    void onlyARunSaysThatItHadNoFault() throws IOException {
        Verdict calm = run(lines("acks=1"));

        assertThat(calm.outcome()).isEqualTo(Outcome.VALID);
        assertThat(calm.guarantees().headline()).endsWith(NO_FAULT);
        assertThat(imported(lines("acks=1")).guarantees().headline()).doesNotContain(NO_FAULT);
        assertThat(run(lines("acks=1", "crash=2")).guarantees().headline()).doesNotContain(NO_FAULT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            acks=1                       | crash=1                                 | acks=1
            acks=1                       | controller-partition=1                  | acks=1
            acks=0                       | pause=1                                 | acks=0
            unclean-leader-election=true | pause=2 pause=3 crash=1                 | unclean.leader.election.enable=true
            min-insync-replicas=1        | pause=2 pause=3 crash=1,data-loss=1     | min.insync.replicas=1
            acks=1                       | crash=2                                 |
            acks=all                     | crash=1                                 |
            unclean-leader-election=true | pause=2 crash=1                         |
            min-insync-replicas=1        | pause=2 pause=3 crash=1                 |
            min-insync-replicas=2        | pause=2 pause=3 crash=1,data-loss=1     |
            """)
    void aRunThatLostNothingNamesTheSettingsThatPermitALossAtItsFaults(String settings, String faults, String expected)
            throws IOException {
        Guarantees result = run(lines(settings, faults.split(" ", -1))).guarantees();

        assertThat(result.settings().permittingLoss()).isEqualTo(expected == null ? List.of() : List.of(expected));
        assertThat(result.headline().contains(MISSED)).isEqualTo(expected != null);
    }

    @Test
    void theCaveatsOfStoredRunsAreCounted() throws IOException {
        List<Guarantees> stored = new ArrayList<>();
        for (Verdict verdict : List.of(run(lines("acks=0")), run(lines("acks=1", "crash=1")))) {
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            GuaranteesJson.write(verdict.guarantees(), json);
            stored.add(GuaranteesJson.read(json));
            assertThat(stored.get(stored.size() - 1)).isEqualTo(verdict.guarantees());
        }

        assertThat(String.join("; ", Guarantees.caveats(stored))).contains(NO_FAULT + " in 1 run", "1 run " + MISSED);
    }

    @Test
    void withAcksZeroRecordsAreSentAndNotAcknowledged() throws IOException {
        Verdict lost = imported(HistoryText.lines("""
                header acks=0
                1: send t-0 10 @ ?
                1: send t-0 11 @ ?
                9: end t-0=1
                9: assign-beginning t-0
                9: read t-0 0=11
                """));

        assertThat(lost.guarantees().headline()).isEqualTo("1 of 2 sent records was lost");
        assertThat(lost.toJson()).doesNotContain("acknowledged record", "was acknowledged");
    }
}
