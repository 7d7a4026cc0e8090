package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.Provenance;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests the check that a member returns no record of a partition that it has given up. */
class RevokedReadsTest extends HistoryCases {
    private static final String JOINED = """
            1: send a 10 @ 0
            1: send a 11 @ 1
            2: subscribe t
            2: rebalanced a=0 b=0
            """;
    private static final String REVOKED = "2: rebalanced -a\n";
    private static final String READ = "2: read a 0=10 1=11\n";
    private static final String INVALID = "invalid revoked-read/violation*1";

    @TestFactory
    Stream<DynamicTest> laterPolls() {
        return Stream.of(
                historyCase("after the revocation", INVALID, JOINED + REVOKED + READ),
                historyCase("twice", INVALID, JOINED + REVOKED + "2: read a 0=10\n2: read a 1=11\n"),
                historyCase("before it", "valid", JOINED + READ + REVOKED),
                historyCase("of another partition", "valid", JOINED + "2: rebalanced -b\n" + READ),
                historyCase("after a new assignment", "valid", JOINED + REVOKED + "2: rebalanced a=?\n" + READ),
                historyCase("after a new subscription", "valid", JOINED + REVOKED + "2: subscribe t\n" + READ),
                historyCase("by another member", "valid", JOINED + REVOKED + "3: subscribe t\n3: read a 0=10 1=11\n"));
    }

    @Test
    void onlyKafkasConsumerMustRunItsCallbacksBeforeItCollectsRecords() throws IOException {
        assertEquals(1, revokedWithinPoll(Provenance.JAVA_CLIENT));
        assertEquals(0, revokedWithinPoll("librdkafka"));
    }

    private long revokedWithinPoll(String client) throws IOException {
        List<String> lines = new ArrayList<>(HistoryText.lines(
                "header assignment=subscribe\n" + JOINED + "2: poll\n" + REVOKED + "2: ok a 0=10 1=11\n"));
        lines.set(0, lines.get(0).replaceFirst("}$", ",\"tested\":{\"client\":{\"name\":\"" + client + "\"}}}"));
        return HistoryCheck.check(Files.write(directory.resolve(client + ".jsonl"), lines))
                .count(AnomalyKind.REVOKED_READ);
    }
}
