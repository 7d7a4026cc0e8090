package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An acks=1 record beyond the final read may still be replicated, but only if a replica has it. */
class UnreplicatedTailTest extends HistoryCases {
    private static final String HISTORY = """
            header acks=1 idempotence=false
            observer: a 1 epoch=0 isr=1,2,3
            1: send a 10 @ 0
            1: send a 11 @ 1
            observer: a 1 leader
            observer: a 2 follower
            observer: a 3 follower
            9: assign-beginning a
            9: end a=1
            9: read a 0=10
            """;

    @ParameterizedTest
    @CsvSource({
        "1, 5, 1", // the leader's log no longer has the record
        "2, 5, 0", // it still does
        "1, 4, 0" // the leader was polled before the acknowledgement
    })
    void isLostIfAllReplicasWerePolledWithoutIt(long leaderEndOffset, long asOfEvent, long lostWrites)
            throws IOException {
        String poll = "\"epoch\":0,\"leo\":%d,\"hw\":1,\"as-of\":%d";
        List<String> lines = new ArrayList<>(HistoryText.lines(HISTORY));
        lines.replaceAll(line -> line.replace("\"role\":\"leader\"", poll.formatted(leaderEndOffset, asOfEvent))
                .replace("\"role\":\"follower\"", poll.formatted(1, 5)));
        Path file = Files.write(directory.resolve("history.jsonl"), lines);

        assertEquals(lostWrites, HistoryCheck.check(file).count(AnomalyKind.LOST_WRITE));
    }

    @ParameterizedTest
    @CsvSource({
        "'a 1 epoch=0 isr=1,2,3', 1",
        "'a 2 epoch=1 isr=1,2,3', 0" // the election may have removed the record after the final read
    })
    void pollsAfterTheFinalReadCount(String laterState, long lostWrites) throws IOException {
        List<String> lines = new ArrayList<>(HistoryText.lines("""
                header acks=1 idempotence=false
                observer: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                9: assign-beginning a
                9: end a=1
                9: read a 0=10
                observer: a 1 epoch=0 isr=1,2,3
                observer: %s
                observer: a 1 follower
                observer: a 2 follower
                observer: a 3 follower
                """.formatted(laterState)));
        lines.replaceAll(line -> line.replace("\"role\":\"follower\"", "\"leo\":1,\"hw\":1,\"as-of\":13"));
        Path file = Files.write(directory.resolve("history.jsonl"), lines);

        assertEquals(lostWrites, HistoryCheck.check(file).count(AnomalyKind.LOST_WRITE));
    }

    @Test
    void anElectionAfterAllReplicasLackedItExcusesNothing() {
        String history = """
                header acks=1 idempotence=false
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                """ + finalRead(1, "0=10") + """
                observer: a 1 leo=%d hw=1
                observer: a 2 leo=1 hw=1
                observer: a 3 leo=1 hw=1
                controller: a 1 epoch=0 isr=1,2,3
                controller: a 2 epoch=1 isr=1,2,3
                """;
        expectViolations(1, AnomalyKind.LOST_WRITE, history.formatted(1));
        expectViolations(0, AnomalyKind.LOST_WRITE, history.formatted(2));
    }
}
