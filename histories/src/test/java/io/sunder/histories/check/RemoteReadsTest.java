package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteReadsTest {
    private static final List<String> SEND_AND_READ = """
            "process":1,"type":"invoke","f":"send","value":[["send","orders-0",7]]
            "process":1,"type":"ok","f":"send","value":[["send","orders-0",[4,7]]]
            "process":2,"type":"invoke","f":"poll","value":[["poll"]]
            "process":2,"type":"ok","f":"poll","value":[["poll",{"orders-0":[[4,7]]}]]
            """.lines().toList();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | {"orders-0":5}              | true
            2 | {"orders-0":5,"orders-1":0} | true
            2 | {"orders-0":4}              | false
            4 | {"orders-0":5}              | false
            2 | {"orders-0":5,"totals-0":5} | false
            """)
    void eachTieredTopicNeedsAReadOfARecordThatNoReplicaHas(
            int position, String offsets, boolean valid, @TempDir Path directory) throws Exception {
        List<String> events = new ArrayList<>(SEND_AND_READ);
        events.add(
                position,
                "\"process\":\"observer\",\"type\":\"info\",\"f\":\"local-start-offsets\",\"value\":" + offsets);
        List<String> lines = new ArrayList<>();
        events.forEach(event -> lines.add("{\"index\":" + lines.size() + "," + event + "}"));

        Path history = Files.write(directory.resolve("history.jsonl"), lines);
        Verdict verdict = HistoryCheck.check(history);
        Verdict inPasses = MultiPassCheck.check(HistorySource.of(history), 10, directory, 1, progress -> {});
        assertEquals(verdict.unknown(), inPasses.unknown());

        assertEquals(valid ? Verdict.Outcome.VALID : Verdict.Outcome.UNKNOWN, verdict.outcome());
        assertEquals(
                valid ? List.of() : List.of(UnknownReason.Kind.NO_REMOTE_READ),
                verdict.unknown().stream().map(UnknownReason::kind).toList());
    }
}
