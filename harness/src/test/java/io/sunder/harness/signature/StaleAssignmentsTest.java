package io.sunder.harness.signature;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.baseline.Baseline;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Process 2 is member m. Its first transaction has the events 6 and 7, and its second one the events 8 to 10. */
class StaleAssignmentsTest {
    private static final String FIRST_OWNER = """
            1: send a-0 10 @ 0
            2: subscribe a
            3: subscribe a
            2: whole b-0 20 @ 0
            2: begin poll
            2: rebalanced a-0=0
            2: commit poll a-0 0=10 consumed a-0=0..1
            """;
    private static final String REVOKED = "2: rebalanced -a-0\n";
    private static final String SECOND_OWNER = "3: rebalanced a-0=0\n3: whole poll a-0 0=10 consumed a-0=0..1\n";

    private final TraceBuilder trace = new TraceBuilder();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            after an error                  | true  | NOT_COORDINATOR | 1 | 7  | m | 5 | kafka-stale-assignment
            on a new connection             | true  | NONE            | 2 | 7  | m | 5 | kafka-stale-assignment
            one owner after the other       | false | NOT_COORDINATOR | 1 | 7  | m | 5 | new
            no heartbeat failed             | true  | NONE            | 1 | 7  | m | 5 | new
            it failed before the last poll  | true  | NOT_COORDINATOR | 1 | 6  | m | 5 | new
            it failed after the assignment  | true  | NOT_COORDINATOR | 1 | 10 | m | 5 | new
            that of another member failed   | true  | NOT_COORDINATOR | 1 | 7  | n | 5 | new
            the member had been fenced      | true  | NOT_COORDINATOR | 1 | 7  | m | 0 | new
            """)
    void twoOwnersAreKnownOnlyAfterAFullHeartbeatBetweenTwoPolls(
            String name,
            boolean overlap,
            String error,
            int nextCoordinator,
            long eventsBefore,
            String member,
            int laterEpoch,
            String expected,
            @TempDir Path run)
            throws IOException {
        trace.at(1, eventsBefore);
        heartbeat(member, 1, 5, error);
        heartbeat(member, nextCoordinator, 5, "NONE");
        List<GroupApi.Offset> offsets = List.of(new GroupApi.Offset("a-0", 1, 0));
        trace.at(100, 10).request(CLIENT, 1, new GroupApi.Request("TxnOffsetCommit", "g", "m", 5, "t", 7, 0, offsets));
        heartbeat("m", nextCoordinator, laterEpoch, "NONE");
        trace.write(run.resolve(TraceFile.NAME));
        List<String> lines =
                HistoryText.lines(FIRST_OWNER + (overlap ? SECOND_OWNER + REVOKED : REVOKED + SECOND_OWNER));
        String text = SyntheticRun.header("4.4.0") + String.join("\n", lines) + "\n";
        CheckedHistory checked =
                HistoryCheck.examine(Files.writeString(run.resolve("history.jsonl"), text.replace('\'', '"')));

        assertThat(Baseline.kafka()
                        .classify(
                                Signatures.of(checked, Optional.of(run)),
                                "any",
                                checked.verdict().provenance()))
                .filteredOn(group -> group.signature().anomaly() == AnomalyKind.TWICE_PROCESSED)
                .extracting(group -> group.ticket().orElse("new"))
                .containsExactly(expected);
    }

    private void heartbeat(String member, int coordinator, int epoch, String error) {
        String api = "ConsumerGroupHeartbeat";
        trace.respond(
                trace.request(
                        CLIENT, coordinator, new GroupApi.Request(api, "g", member, epoch, "", -1, -1, List.of())),
                new GroupApi.Response(api, error, List.of()));
    }
}
