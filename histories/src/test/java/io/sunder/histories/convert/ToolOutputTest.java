package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary captures of Kafka's tools blame the broker only for what they show. */
class ToolOutputTest {
    private static final String SENT = "{\"timestamp\":1000,\"name\":\"producer_send_success\",\"key\":null,"
            + "\"value\":\"v#\",\"offset\":#,\"topic\":\"t\",\"partition\":0}";
    private static final String KCAT =
            "{\"topic\":\"t\",\"partition\":0,\"offset\":#,\"ts\":1001,\"key\":null,\"payload\":\"v#\"}";
    private static final String CONSOLE = "Partition:0\tOffset:#\tv#";
    private static final String EXIT = "% Reached end of topic t [0] at offset 6: exiting\n";
    private static final String PRODUCER =
            lines(SENT, 0, 6) + "{\"timestamp\":1000,\"name\":\"tool_data\",\"sent\":6,\"acked\":6}\n";
    private static final String WARNINGS = """
            WARNING: A restricted method in java.lang.System has been called
            WARNING: java.lang.System::load has been called by a.B in an unnamed module (file:/libs/b.jar)
            WARNING: Use --enable-native-access=ALL-UNNAMED to avoid a warning for callers in this module
            WARNING: Restricted methods will be blocked in a future release unless native access is enabled

            WARNING: A terminally deprecated method in sun.misc.Unsafe has been called
            WARNING: sun.misc.Unsafe::objectFieldOffset has been called by a.B (file:/libs/b.jar)
            WARNING: Please consider reporting this to the maintainers of class a.B
            WARNING: sun.misc.Unsafe::objectFieldOffset will be removed in a future release
            """;

    @TempDir
    private Path directory;

    @Test
    void kcatMayStartLate() throws IOException {
        assertEquals(Outcome.UNKNOWN, outcome(PRODUCER, lines(KCAT, 3, 6) + EXIT));
        assertEquals(Outcome.INVALID, outcome(PRODUCER, lines(KCAT, 2, 3) + lines(KCAT, 4, 6) + EXIT));
    }

    @Test
    void kcatMayRunSeveralTimes() throws IOException {
        String all = lines(KCAT, 0, 6);
        assertEquals(Outcome.VALID, outcome(PRODUCER, (all + EXIT).repeat(3)));
        assertEquals(Outcome.VALID, outcome(PRODUCER, (EXIT + all).repeat(3)), "its records were buffered");
        assertEquals(Outcome.VALID, outcome(PRODUCER, all + EXIT + lines(KCAT, 4, 6) + EXIT));
        assertEquals(Outcome.INVALID, outcome(PRODUCER, all + all + EXIT));
        assertEquals(Outcome.INVALID, outcome(PRODUCER, all + EXIT + all + all + EXIT));
        assertEquals(Outcome.INVALID, outcome(PRODUCER, EXIT + lines(KCAT, 0, 2) + lines(KCAT, 3, 6)));
    }

    @Test
    void theConsoleConsumerMayRunTwice() throws IOException {
        String run = lines(CONSOLE, 0, 6) + "Processed a total of 6 messages\n";
        assertEquals(Outcome.VALID, outcome(PRODUCER, run + run));
    }

    @Test
    void everyRecordMayHaveHeadersAndAKey() throws IOException {
        assertEquals(Outcome.VALID, outcome(PRODUCER, lines("Partition:0\tOffset:#\ttrace:a#,b:c\tk\tv#", 0, 6)));
    }

    @Test
    void theJvmMayWarnBetweenRecords() throws IOException {
        assertEquals(Outcome.VALID, outcome(PRODUCER, lines(CONSOLE, 0, 1) + WARNINGS + lines(CONSOLE, 1, 6)));
        assertTrue(WARNINGS.lines().filter(line -> !line.isEmpty()).allMatch(ToolNotices::matches));
    }

    @Test
    void aMalformedLineIsMissingEvidenceAndNoLoss() throws IOException {
        Map<String, String> damaged = Map.of(KCAT, "{\"topic\":\"t\",\"parti\n", CONSOLE, "tion:0\tOffset:2\tv2\n");
        for (String format : damaged.keySet()) {
            Verdict verdict = verdict(PRODUCER, lines(format, 0, 2) + damaged.get(format) + lines(format, 3, 6));
            assertEquals(Outcome.UNKNOWN, verdict.outcome(), verdict::toJson);
            assertTrue(verdict.unknown().toString().contains("line 3 "), verdict::toJson);
        }
    }

    private static String lines(String format, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(offset -> format.replace("#", String.valueOf(offset)) + "\n")
                .collect(Collectors.joining());
    }

    private Outcome outcome(String... logs) throws IOException {
        return verdict(logs).outcome();
    }

    private Verdict verdict(String... logs) throws IOException {
        List<HistorySource> files = new ArrayList<>();
        for (String log : logs) {
            files.add(HistorySource.of(Files.writeString(directory.resolve("log" + files.size()), log)));
        }
        Path history = directory.resolve("history.jsonl");
        try (Writer out = Files.newBufferedWriter(history)) {
            HistoryImport.run(new HistoryImport.Sources(files), ContractJson.parseFields(Map.of()), out);
        }
        return HistoryCheck.check(history);
    }
}
