package io.sunder.harness.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.baseline.Baseline;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Epoch 1 starts at offset 5. Broker 3 leads epoch 2, and lets broker 1 keep the offsets 5 and 6 of epoch 0. */
class CompactedEpochStartsTest {
    private static final String TICKET = "kafka-compacted-epoch-start";

    private final TraceBuilder trace = new TraceBuilder();
    private final List<String> rows = new ArrayList<>();

    @TempDir
    private Path run;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the leader had received neither offset | 3 | 7 | 5 | true
            it had received one of them            | 3 | 6 | 5 | false
            another broker had missed them         | 4 | 7 | 5 | false
            the violation is at a later offset     | 3 | 7 | 7 | false
            """)
    void aGapAtTheStartOfAnEpochExplainsAKeptRecord(
            String name, int follower, int firstReceived, int offset, boolean known) {
        trace.at(3, 3);
        trace.fetched(trace.fetch(follower, 2, 5, 1, 0), 9, TraceBuilder.batch(firstReceived, 8, 1));
        trace.diverged(trace.fetch(1, 3, 9, 2, 0), 9, 0, 7);
        electSecond();

        assertThat(ticketOfReplacedValue("compact", offset)).isEqualTo(known ? TICKET : "new");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the leader has moved its log      | compact | 3 | 7 | true
            it still served one of the offsets | compact | 3 | 6 | false
            another broker has moved its log  | compact | 2 | 7 | false
            the topic is not compacted        | delete  | 3 | 7 | false
            """)
    void aMoveOfACompactedLogExplainsAKeptRecord(
            String name, String policy, int mover, int firstServed, boolean known) {
        trace.at(4, 3);
        trace.fetched(trace.fetch(TraceBuilder.CLIENT, 3, 5, 2, -1), 9, TraceBuilder.batch(firstServed, 8, 1));
        trace.fetched(trace.fetch(1, 3, 7, 2, 0), 9, TraceBuilder.batch(7, 8, 1));
        electSecond();
        observe("replica", "'replica':" + mover + ",'moved':true,'leo':9");

        assertThat(ticketOfReplacedValue(policy, 5)).isEqualTo(known ? TICKET : "new");
    }

    private void electSecond() {
        observe("controller", "'leader':2,'epoch':1,'isr':[2,3]");
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':5,'hw':5");
    }

    private String ticketOfReplacedValue(String policy, int offset) {
        for (int value = 1; value <= 2; value++) {
            add(value, "invoke", "send", "[['send','orders-0'," + value + "]]");
            add(10 + value, "invoke", "poll", "[['poll']]");
            add(10 + value, "ok", "poll", "[['poll',{'orders-0':[[" + offset + "," + value + "]]}]]");
        }
        trace.write(run.resolve(TraceFile.NAME));
        String history = "{'contract':{'cleanup-policy':'" + policy + "'},"
                + SyntheticRun.header("4.4.0").substring(1) + String.join("", rows);
        CheckedHistory checked = SyntheticRun.write(run, history.replace('\'', '"'), List.of());
        return Baseline.kafka()
                .classify(
                        Signatures.of(checked, Optional.of(run)),
                        "any",
                        checked.verdict().provenance())
                .get(0)
                .ticket()
                .orElse("new");
    }

    private void observe(String f, String state) {
        add("'observer'", "info", f, "{'orders-0':{" + state + "}}");
    }

    private void add(Object process, String type, String f, String value) {
        rows.add("{'index':%d,'time':%d,'process':%s,'type':'%s','f':'%s','value':%s}\n"
                .formatted(rows.size(), rows.size() * 1_000_000L, process, type, f, value));
    }
}
