package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the rebalances in the output of {@code kcat -G}. The notices have the forms that kcat 1.7.1 prints. */
class KcatGroupTest {
    private static final String ASSIGNED = "% Group g rebalanced (memberid m-1): assigned: ev [1], ev [0]\n";
    private static final String REVOKED = "% Group g rebalanced (memberid m-1): revoked: ev [1], ev [0]\n";
    private static final String INCREMENTAL = "%% Group g rebalanced: incremental %s of 1 partition(s)"
            + " (memberid m-1%s, COOPERATIVE rebalance protocol): ev [%d]\n";
    private static final String START = "% Waiting for group rebalance\n" + ASSIGNED;

    private static final List<String> REDELIVERED = List.of("redelivery/note");
    private static final List<String> WENT_BACK = List.of("nonmonotonic-poll/violation");

    @TempDir
    private Path directory;

    @Test
    void aStepBackNeedsAnAssignmentOfItsPartition() throws IOException {
        String before = START + records(10, 15);
        String again = records(13, 17);
        assertEquals(REDELIVERED, anomalies(before + REVOKED + ASSIGNED + again));
        assertEquals(REDELIVERED, anomalies(before + incremental("", 0) + again));
        assertEquals(REDELIVERED, anomalies(before + incremental(", assignment lost", 0) + again));
        assertEquals(WENT_BACK, anomalies(before + again));
        assertEquals(WENT_BACK, anomalies(before + incremental("", 1) + again));
        assertEquals(WENT_BACK, anomalies(before + REVOKED + ASSIGNED + records(15, 17) + again));
    }

    /** The first block ends within a record, before its newline, or after it, depending on the padding. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 40})
    void aNoticeAtTheEndOfABlockMayPrecedeRecordsThatWereReadBeforeIt(int bytesInNextBlock) throws IOException {
        String first = records(100, 130);
        String padding = "x".repeat(4096 + bytesInNextBlock - first.length());
        String output = first.replaceFirst("e100", "e100" + padding) + records(130, 135) + records(120, 140);
        String merged = START + output.substring(0, 4096) + "% Reached end of topic ev [0] at offset 135\n" + REVOKED
                + ASSIGNED + output.substring(4096);

        assertEquals(REDELIVERED, anomalies(merged));
        assertEquals(List.of("nonmonotonic-poll/violation", "redelivery/note"), anomalies(merged + records(138, 141)));
    }

    @Test
    void anEarlyNoticeCoversOnlyTheRecordsThatABlockCanHold() throws IOException {
        assertEquals(REDELIVERED, anomalies(START + REVOKED + ASSIGNED + records(0, 30) + records(28, 31)));
        assertEquals(WENT_BACK, anomalies(START + REVOKED + ASSIGNED + records(0, 300) + records(298, 301)));
    }

    @Test
    void aRecordThatNeverEndsIsMissingEvidence() throws IOException {
        String cut = START + records(0, 3) + "{\"topic\":\"ev\",\"part" + REVOKED;
        assertEquals(
                "nothing-compared",
                verdict(START + records(0, 3) + REVOKED).at("/unknown-kinds/0").asString());
        assertEquals("evidence-missing", verdict(cut).at("/unknown-kinds/0").asString());
    }

    private static String incremental(String lost, int partition) {
        return INCREMENTAL.formatted("revoke", lost, partition) + INCREMENTAL.formatted("assignment", "", partition);
    }

    private static String records(long from, long to) {
        return LongStream.range(from, to)
                .mapToObj(offset -> "{\"topic\":\"ev\",\"partition\":0,\"offset\":" + offset
                        + ",\"ts\":1700000000000,\"broker\":1,\"key\":null,\"payload\":\"e" + offset + "\"}\n")
                .collect(Collectors.joining());
    }

    private List<String> anomalies(String output) throws IOException {
        return verdict(output).path("anomalies").properties().stream()
                .map(kind -> kind.getKey() + "/" + kind.getValue().get("class").asString())
                .sorted()
                .toList();
    }

    private JsonNode verdict(String output) throws IOException {
        Path log = Files.writeString(directory.resolve("kcat.txt"), output);
        Path history = directory.resolve("history.jsonl");
        try (Writer out = Files.newBufferedWriter(history)) {
            HistoryImport.run(
                    new HistoryImport.Sources(List.of(HistorySource.of(log))), ContractJson.parseFields(Map.of()), out);
        }
        return JsonMapper.shared().readTree(HistoryCheck.check(history).toJson());
    }
}
