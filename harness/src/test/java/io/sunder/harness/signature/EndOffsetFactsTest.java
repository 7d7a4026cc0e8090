package io.sunder.harness.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.baseline.Baseline;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 returns end offset 95. Broker 2 is then elected with high watermark 89, and starts its epoch at offset 97. */
class EndOffsetFactsTest {
    private final List<String> rows = new ArrayList<>();

    private void add(String fields) {
        rows.add("{'index':" + rows.size() + ",'time':" + rows.size() * 1_000_000L + "," + fields + "}\n");
    }

    private void observe(String f, String state) {
        add("'process':'observer','type':'info','f':'" + f + "','value':{'orders-0':{" + state + "}}");
    }

    private void endOffset(String offset) {
        add("'process':1,'type':'invoke','f':'end-offsets','value':['orders-0']");
        add("'process':1,'type':'ok','f':'end-offsets','value':{'orders-0':" + offset + "}");
    }

    /** A step is an end offset of broker 2, or {@code hw} and the high watermark that the observer polls from it. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one response races with the high watermark | hw89 89 hw97 97 | true
            the next response is still too low         | 89 92 97        | false
            the high watermark stays behind            | 89 hw89 97      | false
            the high watermark had already caught up   | hw97 89 97      | false
            the new leader never had that offset       | 80 97           | false
            """)
    void onlyAResponseDuringTheCatchUpIsTheKnownRace(String name, String steps, boolean known, @TempDir Path directory)
            throws IOException {
        observe("controller", "'leader':1,'epoch':0,'isr':[1,2]");
        endOffset("95");
        observe("controller", "'leader':2,'epoch':1,'isr':[1,2]");
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':97,'hw':89");
        for (String step : steps.split(" ", -1)) {
            if (step.startsWith("hw")) {
                observe("replica", "'replica':2,'epoch':1,'leo':97,'hw':" + step.substring(2));
            } else {
                endOffset(step);
            }
        }

        assertThat(ticket(directory))
                .as(name)
                .isEqualTo(Optional.of("kafka-end-offset-race").filter(ticket -> known));
    }

    /** Broker 1 is elected during the request, and stays behind. It can return 89 only as a last stable offset. */
    @ParameterizedTest
    @CsvSource({"send, true", "txn, false"})
    void aLeaderWithAHigherHighWatermarkReturnsOnlyTheOffsetOfATransaction(
            String writer, boolean known, @TempDir Path directory) throws IOException {
        observe("controller", "'leader':1,'epoch':0,'isr':[1,2]");
        write("txn", 1);
        write(writer, 89);
        endOffset("95");
        observe("controller", "'leader':2,'epoch':1,'isr':[1,2]");
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':97,'hw':89");
        add("'process':1,'type':'invoke','f':'end-offsets','value':['orders-0']");
        observe("controller", "'leader':1,'epoch':2,'isr':[1,2]");
        observe("replica", "'replica':1,'role':'leader','epoch':2,'leo':99,'hw':97");
        add("'process':1,'type':'ok','f':'end-offsets','value':{'orders-0':89}");
        observe("replica", "'replica':1,'epoch':2,'leo':99,'hw':97");

        assertThat(ticket(directory))
                .isEqualTo(Optional.of("kafka-end-offset-race").filter(ticket -> known));
    }

    private void write(String f, int offset) {
        add("'process':2,'type':'invoke','f':'%s','value':[['send','orders-0',%d]]".formatted(f, offset));
        add("'process':2,'type':'ok','f':'%s','value':[['send','orders-0',[%d,%d]]]".formatted(f, offset, offset));
    }

    private Optional<String> ticket(Path directory) throws IOException {
        String text = (SyntheticRun.header("4.4.0") + String.join("", rows)).replace('\'', '"');
        CheckedHistory checked = HistoryCheck.examine(Files.writeString(directory.resolve("history.jsonl"), text));

        List<ViolationGroup> groups = Baseline.kafka()
                .classify(
                        Signatures.of(checked, Optional.empty()),
                        "synthetic",
                        checked.verdict().provenance());

        return groups.get(0).ticket();
    }
}
