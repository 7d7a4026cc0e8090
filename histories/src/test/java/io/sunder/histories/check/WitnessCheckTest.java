package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.WitnessCount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WitnessCheckTest {
    private static final String TWO_LEADERS = """
            observer: orders-0 1 epoch=0 isr=1,2,3
            observer: orders-0 2 epoch=1 isr=2,3""";

    private final TraceBuilder trace = new TraceBuilder();

    @TempDir
    private Path directory;

    private Verdict check(String witness, String events) throws IOException {
        List<String> lines = new ArrayList<>(HistoryText.lines("header sends=true\n" + events));
        lines.set(0, lines.get(0).replace("\"expect\":{", "\"expect\":{\"witness\":\"" + witness + "\","));
        return HistoryCheck.check(Files.write(directory.resolve("history.jsonl"), lines));
    }

    private Verdict checkTraced() throws IOException {
        trace.write(directory.resolve(TraceFile.NAME));
        return check("follower-reads", TWO_LEADERS);
    }

    private static void assertCount(Verdict verdict, long count) {
        assertThat(verdict.witness().map(WitnessCount::count)).contains(count);
        assertThat(verdict.unknown())
                .filteredOn(reason -> reason.kind() == Kind.WORKLOAD_NOT_EXERCISED)
                .hasSize(count == 0 ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            committed-transactions | 1: txn a 10 @ 0; 1: txn a 11 @ 2                           | 2
            committed-transactions | 1: begin a 10; 1: abort; 2: begin a 11; 2: doubt           | 0
            group-deliveries       | 1: send a 10 @ 0; 2: subscribe a; 2: read a 0=10           | 1
            group-deliveries       | 1: send a 10 @ 0; 2: subscribe a; 2: read; 3: read a 0=10  | 0
            """)
    void onlyWhatTheWorkloadIsAboutCounts(String witness, String events, long count) throws IOException {
        assertCount(check(witness, events.replace("; ", "\n")), count);
    }

    @ParameterizedTest
    @CsvSource({
        "a follower,                                 3,  0, 1",
        "a follower that leads later,                2,  0, 1",
        "the leader,                                 2,  1, 0",
        "a replaced leader in its old epoch,         1,  0, 0",
        "a replaced leader in the new epoch,         1,  1, 1",
        "an epoch whose leader is unknown,           3,  2, 0",
        "no epoch and a broker that never leads,     3, -1, 1",
        "no epoch and a broker that leads sometimes, 1, -1, 0"
    })
    void aReadCountsIfAnotherBrokerLeadsInItsEpoch(String name, int broker, int epoch, long count) throws IOException {
        trace.fetched(trace.fetch(TraceBuilder.CLIENT, broker, 0, epoch, -1), 5, TraceBuilder.batch(0, 4, 0));

        assertCount(checkTraced(), count);
    }

    @Test
    void emptyAndDroppedResponsesAndFetchesOfNodesDoNotCount() throws IOException {
        trace.fetched(trace.fetch(TraceBuilder.CLIENT, 3, 0, 0, -1), 0);
        trace.fetched(trace.fetch(2, 3, 0, 0, -1), 5, TraceBuilder.batch(0, 4, 0));
        TraceMessage request = trace.fetch(TraceBuilder.CLIENT, 3, 0, 0, -1);
        trace.next(TraceMessage.Handling.DROPPED).fetched(request, 5, TraceBuilder.batch(0, 4, 0));

        assertCount(checkTraced(), 0);
    }

    @Test
    void withoutATraceTheEvidenceOfFollowerReadsIsMissing() throws IOException {
        Verdict verdict = check("follower-reads", TWO_LEADERS);

        assertThat(verdict.witness()).isEmpty();
        assertThat(verdict.unknown())
                .map(UnknownReason::kind)
                .contains(Kind.EVIDENCE_MISSING)
                .doesNotContain(Kind.WORKLOAD_NOT_EXERCISED);
    }
}
