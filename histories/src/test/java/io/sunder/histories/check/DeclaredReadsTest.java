package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.notation.HistoryText;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A read that is declared complete proves as much as a final read. */
class DeclaredReadsTest extends HistoryCases {
    private static final String DECLARATION =
            "{\"index\":%d,\"process\":9,\"type\":\"%s\",\"f\":\"read-complete\",\"value\":[\"a\"]}";

    @Test
    void retentionDoesNotExplainAGapWithinAPoll() throws IOException {
        String sent = "header sends=true retention=limited\n1: send a 40 @ 0\n1: send a 41 @ 1\n1: send a 42 @ 2";
        assertEquals("invalid lost-write/violation*1", check(sent, "a 0=40 2=42"));
        assertEquals("valid legal-loss/allowed*1", check(sent, "a 1=41 2=42"));
    }

    @Test
    void aTransactionWithOneVisibleRecordNeedsTheOther() throws IOException {
        String sent = "1: begin a 40 | a 41\n1: doubt\n3: send a 42 @ 3";
        assertEquals("invalid torn-txn/violation*1", check(sent, "a 0=40 3=42"));
        assertEquals("valid", check(sent, "a 0=40 1=41 3=42"));
    }

    /** Checks the sends, followed by one poll between the two events of the declaration. */
    private String check(String sent, String polled) throws IOException {
        List<String> lines =
                new ArrayList<>(HistoryText.lines(sent + "\n9: crash\n2: assign a\n2: read " + polled + "\n9: crash"));
        int header = sent.startsWith("header") ? 1 : 0;
        int last = lines.size() - 1;
        lines.set(last - 5, DECLARATION.formatted(last - 5 - header, "invoke"));
        lines.set(last, DECLARATION.formatted(last - header, "ok"));
        return summary(HistoryCheck.check(Files.write(directory.resolve("history.jsonl"), lines)));
    }
}
