package io.sunder.extension.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StalledGroupsTest {
    private static final String SENT = "1: send a 0 @ 0\n1: send b 0 @ 0\n8: read a 0=0, b 0=0\n";
    private static final String LED = "observer: __consumer_offsets-0 1 epoch=0 isr=1\n";
    private static final String OFFLINE =
            "observer: __consumer_offsets-0 -1 epoch=1 isr=1\nobserver: __consumer_offsets-0 1 epoch=2 isr=1\n";

    private static final String ORPHAN = """
            {'index':%d,'process':9,'type':'invoke','f':'open-transactions','value':[]}
            {'index':%d,'process':9,'type':'ok','f':'open-transactions','value':[{'partition':'__consumer_offsets-0','producer-id':5,'start-offset':7,'coordinated':false}]}
            """;

    @TempDir
    Path run;

    private long sentEvent = 1;
    private long sender = 5;

    /** Returns each violation with its ticket. */
    private List<String> tickets(String history, boolean orphan) throws IOException {
        TraceBuilder trace = new TraceBuilder();
        trace.at(0, sentEvent)
                .request(
                        TraceBuilder.CLIENT,
                        1,
                        new GroupApi.Request("TxnOffsetCommit", "g", "m", 1, "pay", sender, 0, List.of()));
        trace.write(run.resolve(TraceFile.NAME));
        List<String> lines = HistoryText.lines(history);
        int next = lines.size();
        String text = SyntheticRun.header("4.4.0") + String.join("\n", lines) + "\n"
                + (orphan ? ORPHAN.formatted(next, next + 1) + ORPHAN.formatted(next + 2, next + 3) : "");
        CheckedHistory checked =
                HistoryCheck.examine(Files.writeString(run.resolve("history.jsonl"), text.replace('\'', '"')));
        return Baseline.kafka()
                .classify(
                        Signatures.of(checked, Optional.of(run)),
                        "any",
                        checked.verdict().provenance())
                .stream()
                .map(group -> group.signature().anomaly().json() + " "
                        + group.ticket().orElse("new"))
                .toList();
    }

    /** Process 2 advances in partition a, but not in b. */
    private static String stalled(String joins) {
        return SENT + "2: " + joins + "\n2: read a 0=0, b 0=0\n"
                + IntStream.rangeClosed(1, 20)
                        .mapToObj(
                                round -> "@#0s\n1: send a # @ #\n1: send b # @ #\n8: read a #=#, b #=#\n2: read a #=#\n"
                                        .replace("#", Integer.toString(round)))
                        .collect(Collectors.joining());
    }

    @Test
    void aGroupThatWaitsForASkippedMarkerIsTheKnownBug() throws IOException {
        assertThat(tickets(LED + OFFLINE + stalled("subscribe a b\n2: rebalanced a=0 b=0"), true))
                .containsExactly("no-progress KAFKA-20734", "hanging-transaction KAFKA-20734");
    }

    @Test
    void otherStallsAndOtherMissingMarkersAreNew() throws IOException {
        String group = stalled("subscribe a b\n2: rebalanced a=0 b=0");
        assertThat(tickets(LED + OFFLINE + group, false)).containsExactly("no-progress new");
        assertThat(tickets(LED + group, true)).containsExactly("no-progress new", "hanging-transaction new");
        assertThat(tickets(LED + OFFLINE + stalled("assign-beginning a b"), true))
                .contains("no-progress new");
    }

    @Test
    void anOutageExplainsOnlyATransactionThatHadSentItsOffsets() throws IOException {
        String history = LED + OFFLINE + stalled("subscribe a b\n2: rebalanced a=0 b=0");

        sentEvent = 10;
        assertThat(tickets(history, true)).containsExactly("no-progress new", "hanging-transaction new");
        sentEvent = 1;
        sender = 6;
        assertThat(tickets(history, true)).containsExactly("no-progress new", "hanging-transaction new");
    }
}
