package io.sunder.harness.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.cluster.incident.BrokerLogFiles;
import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.harness.cluster.incident.LogFinding;
import io.sunder.harness.cluster.incident.LoggedLeaders.LoggedState;
import io.sunder.histories.convert.HistoryImport;
import io.sunder.histories.history.SavedForm;
import io.sunder.histories.history.read.HistorySource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** The logs of brokers that Sunder did not start appear on the timeline of a report. */
class BrokerLogsTest {
    /** Broker 0 is cut off, asks in vain for a smaller ISR, and later truncates. It has Kafka's own layout. */
    private static final String DEPOSED = """
            [2025-10-16 11:00:00,000] INFO [Broker id=0] Leader stock-0 with topic id Some(x) starts at leader epoch 4 from offset 10 with partition epoch 7, high watermark 10, ISR [0,1001], adding replicas [] and removing replicas [] . (state.change.logger)
            [2025-10-16 11:00:05,000] INFO [Partition stock-0 broker=0] Shrinking ISR from 0,1001 to 0. Leader: (highWatermark: 20, endOffset: 25). (kafka.cluster.Partition)
            java.io.IOException: Connection to 1001 was disconnected
            [2025-10-16 11:00:09,000] INFO [Broker id=0] Follower stock-0 starts at leader epoch 5 from offset 25 with partition epoch 8 and high watermark 20. Current leader is 1001. (state.change.logger)
            [2025-10-16 11:00:09,500] INFO [UnifiedLog partition=stock-0, dir=/data] Truncating to offset 20 (kafka.log.UnifiedLog)
            """;

    private static final String ELECTED = """
            kafka-1 | 2025-10-16T09:00:06Z INFO [Broker id=1001] Leader stock-0 with topic id Some(x) starts at leader epoch 5 from offset 20 with partition epoch 8, high watermark 20, ISR [1001], adding replicas [] and removing replicas [] .
            kafka-1 | 2025-10-16T09:00:10Z INFO [Partition stock-0 broker=1001] ISR updated to 1001,0  and version updated to 9
            kafka-1 | 2025-10-16T09:00:11Z INFO [Broker id=1001] Follower stock-0 starts at leader epoch 4 from offset 30 with partition epoch 7 and high watermark 0. Current leader is 0.
            """;

    @TempDir
    private Path folder;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static BrokerLogs read(Path... files) {
        return BrokerLogs.read(
                Stream.of(files).map(HistorySource::of).toList(), Optional.empty(), ZoneOffset.ofHours(2));
    }

    @Test
    void zeroBytesAndOverlongLinesHideNoLaterLine() throws IOException {
        String zeros = "\0".repeat(3 << 20);
        BrokerLogs intact = read(file("intact.log", ELECTED + DEPOSED));
        BrokerLogs rotated = read(file("rotated.log", zeros + ELECTED + DEPOSED));
        assertThat(rotated.lines()).isEqualTo(intact.lines());
        assertThat(rotated.notes()).isEmpty();
        assertThat(read(file("a.log", ELECTED), file("zeros.log", zeros)).headline())
                .startsWith("parts of the logs cannot be read");

        String cutLine = "[2025-10-16 10:59:00,000] INFO [UnifiedLog partition=stock-0, dir=/d] Truncating to offset 1";

        for (String damage : List.of(cutLine + zeros, "x".repeat(3 << 20) + "\n")) {
            BrokerLogs damaged = read(file("damaged.log", ELECTED + damage + DEPOSED));
            assertThat(damaged.lines()).isEqualTo(intact.lines());
            assertThat(damaged.notes()).singleElement().asString().contains("damaged.log has zero bytes");
        }
    }

    @Test
    void theLeadersAndIsrsComeFromAllFilesWithoutStaleOrRequestedOnes() throws IOException {
        BrokerLogs logs = read(file("a.log", ELECTED), file("b.log", DEPOSED), file("copy.log", DEPOSED));
        assertThat(logs.start()).contains(Instant.parse("2025-10-16T09:00:00Z"));
        assertThat(logs.states("stock-0"))
                .containsExactly(
                        new LoggedState(0, 0, 4, List.of(0, 1001)),
                        new LoggedState(6_000, 1001, 5, List.of(1001)),
                        new LoggedState(10_000, 1001, 5, List.of(0, 1001)));
        assertThat(logs.requests("stock-0")).containsExactly(new LoggedState(5_000, 0, -1, List.of(0)));
        assertThat(logs.lines()).hasSize(7);
    }

    @Test
    void everySavedFormHasTheSameLines() throws IOException {
        BrokerLogs plain = read(file("plain.log", DEPOSED));
        for (SavedForm form : SavedForm.all("a broker's log").subList(0, 30)) {
            Path saved = Files.write(folder.resolve("saved.log"), form.bytes(DEPOSED));
            assertThat(BrokerLogFiles.isLog(HistorySource.of(saved))).isTrue();
            assertThat(read(saved).lines()).as("%s", form).isEqualTo(plain.lines());
        }
    }

    @Test
    void aFileWithoutAKnownLineIsNotedUnlessNoFileHasOne() throws IOException {
        Path known = file("a.log", ELECTED + DEPOSED);
        for (String text : List.of("", "hello\n", "[2025-10-16 11:00:00,000] WARN [Cache id=3] The cache is full\n")) {
            Path other = file("other.log", text);
            assertThat(read(known, other).notes()).singleElement().asString().contains("other.log");
            assertThatThrownBy(() -> read(other)).hasMessageContainingAll("other.log", "has no known line");
        }
    }

    private List<String> removals(String... texts) throws IOException {
        Path[] files = new Path[texts.length];
        for (int i = 0; i < texts.length; i++) {
            files[i] = file("broker-" + i + ".log", texts[i]);
        }
        return read(files).findings().stream().map(LogFinding::describe).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"11:00:09,500+02", "18:00:09,500 +0900", "09:00:09.500Z"})
    void aTimestampMayHaveItsZoneInAnyCommonForm(String time) throws IOException {
        assertThat(removals(DEPOSED.replace("11:00:09,500", time), ELECTED)).isEqualTo(removals(DEPOSED, ELECTED));
    }

    @Test
    void aLineAfterTheZerosOfAPowerLossCounts() throws IOException {
        String stamp = "[2025-10-16 11:00:09,500]";

        assertThat(removals(DEPOSED.replace(stamp, "\0".repeat(4096) + stamp), ELECTED))
                .hasSize(1);
    }

    @Test
    void whatCannotBeReadIsNoted() throws IOException {
        Path cutLine = file("a.log", DEPOSED + "{\"timeMillis\":1760605210000,\"message\":\"Trunc");
        Path absurdTime = file("b.log", DEPOSED + "{\"timeMillis\":1e300,\"message\":\"Shrinking ISR\"}\n");
        ByteArrayOutputStream zipped = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(zipped)) {
            out.write(DEPOSED.repeat(1_000).getBytes(StandardCharsets.UTF_8));
        }
        Path cutStream =
                Files.write(folder.resolve("c.log.gz"), Arrays.copyOf(zipped.toByteArray(), zipped.size() - 20));

        assertThat(read(cutLine, absurdTime, cutStream, file("d.log", ELECTED)).notes())
                .satisfiesExactly(
                        note -> assertThat(note).endsWith("a.log has JSON lines that cannot be read"),
                        note -> assertThat(note).endsWith("b.log has JSON lines that cannot be read"),
                        note -> assertThat(note).contains("c.log.gz is incomplete"));
    }

    @Test
    void aTruncationHasItsOffsetsAndItsElection() throws IOException {
        assertThat(removals(DEPOSED, ELECTED))
                .containsExactly("broker 0 removed offsets 20-24 of stock-0; the logs do not show whether any had been"
                        + " committed; at 2025-10-16T09:00:09.500Z, after broker 1001 had become leader in epoch 5, with"
                        + " log end offset 20");
        assertThat(removals(DEPOSED.replace("to offset 20", "to offset 12")))
                .singleElement()
                .asString()
                .contains("offsets 12-24 of stock-0; 8 were below its high watermark", "the logs lack the election");
    }

    @Test
    void theWarningInTheServerLogSufficesForTheHighWatermark() throws IOException {
        String prefix = "[2025-10-16 11:00:09,500] %s [UnifiedLog partition=stock-0, dir=/data] Truncating ";
        String warning = prefix.formatted("WARN") + "stock-0 to offset 12 below high watermark 20\n";
        for (String log : List.of(warning, warning + prefix.formatted("INFO") + "to offset 12\n")) {
            assertThat(removals(log))
                    .singleElement()
                    .asString()
                    .startsWith("broker 0 removed the offsets from 12 on of stock-0; 8 were below its high watermark");
        }
    }

    private static String line(int second, String message) {
        return "[2025-10-16 11:00:%02d] INFO %s\n".formatted(second, message);
    }

    private static String role(int second, int broker, String role, int epoch, int logEnd, int highWatermark) {
        return line(
                second,
                "[Broker id=%d] %s stock-0 starts at leader epoch %d from offset %d with high watermark %d"
                        .formatted(broker, role, epoch, logEnd, highWatermark));
    }

    private static String shrinking(int second) {
        return line(second, "[Partition stock-0 broker=0] Shrinking ISR from 0,1 to 0. Leader: (highWatermark: 20,");
    }

    private static String truncation(int second) {
        return line(second, "[UnifiedLog partition=stock-0, dir=/data] Truncating to offset 12");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s  | ", "[pod/%s/main] "})
    void interleavedLinesBelongToTheirContainers(String prefix) throws IOException {
        String text = prefix.formatted("a")
                + role(2, 7, "Follower", 1, 25, 20)
                + prefix.formatted("b")
                + role(2, 8, "Leader", 1, 12, 12)
                + prefix.formatted("web")
                + line(3, "server started")
                + prefix.formatted("a")
                + truncation(3);

        assertThat(read(file("all.log", text)).findings())
                .extracting(LogFinding::summary)
                .contains("broker 7 removed offsets 12-24 of stock-0; 8 were below its high watermark");
    }

    @Test
    void aHighWatermarkCountsWithoutItsLeadersElectionAndAfterACrash() throws IOException {
        assertThat(removals(
                        shrinking(1) + role(5, 0, "Follower", 3, 25, 2) + truncation(6),
                        role(4, 1, "Leader", 3, 12, 12)))
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("broker 1 became leader of stock-0 without offsets 12-19"),
                        text -> assertThat(text).startsWith("broker 0 removed offsets 12-24 of stock-0; 8 were below"));
    }

    @Test
    void anEmptyFollowerInEpochZeroIsNoNewTopic() throws IOException {
        String leader = role(0, 0, "Leader", 0, 0, 0) + shrinking(1);
        String emptied = role(2, 1, "Follower", 0, 0, 0) + role(3, 1, "Leader", 1, 0, 0);

        assertThat(removals(leader, emptied)).singleElement().asString().contains("without offsets 0-19");
        assertThat(removals(leader + role(2, 0, "Leader", 0, 0, 0), emptied)).isEmpty();
    }

    @Test
    void theElectionFollowsTheBrokersOwnLeadership() throws IOException {
        String others = role(0, 1, "Leader", 1, 12, 12) + role(2, 2, "Leader", 3, 12, 12);

        assertThat(removals(
                        role(1, 0, "Leader", 2, 12, 12) + role(3, 0, "Follower", 3, 25, 12) + truncation(4), others))
                .singleElement()
                .asString()
                .contains("after broker 2 had become leader in epoch 3");
    }

    @Test
    void changesWithinOneSecondAreOrderedByTheirOffsets() throws IOException {
        assertThat(removals(truncation(3), role(3, 0, "Follower", 1, 25, 20) + role(3, 0, "Follower", 2, 12, 12)))
                .singleElement()
                .asString()
                .contains("offsets 12-24 of stock-0; 8 were below");
    }

    @Test
    void aTruncationWithAnUnknownTimestampIsNotDenied() throws IOException {
        BrokerLogs logs = read(file("a.log", ELECTED), file("b.log", DEPOSED.replace("2025-10-16", "16/10/2025")));

        assertThat(logs.headline()).startsWith("parts of the logs cannot be read");
        assertThat(logs.notes()).first().asString().contains("b.log has elections, truncations or failures without a");
    }

    @Test
    void aLeaderWithoutTheCommittedRecordsNeedsNoTruncation() throws IOException {
        String lost = DEPOSED.substring(0, DEPOSED.indexOf("java.io"));
        assertThat(removals(lost, ELECTED)).isEmpty();
        assertThat(removals(lost, ELECTED.replace("offset 20", "offset 0").replace("watermark 20", "watermark 0")))
                .singleElement()
                .asString()
                .startsWith("broker 1001 became leader of stock-0 without offsets 0-19, which had been below");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'@timestamp':'2025-10-16T09:00:09.500Z','log.level':'INFO','message':'%s'}",
                "kafka-1 | {'@timestamp':'2025-10-16T11:00:09.500+0200','level':'INFO','message':'%s'}",
                "{'instant':{'epochSecond':1760605209,'nanoOfSecond':500000000},'level':'INFO','message':'%s'}",
                "{'timeMillis':1760605209500,'level':'INFO','message':'%s'}",
                "{'timestamp':1760605209.5,'level':6,'short_message':'%s'}",
                "{'log':'[2025-10-16 11:00:09,500] INFO %s\\n','stream':'stdout','time':'2025-10-16T09:00:09.6Z'}"
            })
    void jsonLayoutsAreRead(String layout) throws IOException {
        String line =
                layout.replace('\'', '"').formatted("[UnifiedLog partition=stock-0, dir=/d] Truncating to offset 7");

        assertThat(BrokerLogFiles.isLog(HistorySource.of(file("a.log", line)))).isTrue();
        assertThat(removals("{\"broken\n" + line))
                .singleElement()
                .asString()
                .contains("from 7 on of stock-0", "at 2025-10-16T09:00:09.500Z");
    }

    @Test
    void aHistoryIsNoLog() throws IOException {
        String row =
                "{\"index\":0,\"time\":5,\"process\":1,\"type\":\"fail\",\"error\":\"at 2025-10-16 11:00:09 the disk failed\"}";
        assertThat(BrokerLogFiles.isLog(HistorySource.of(file("a.jsonl", row)))).isFalse();
    }

    @Test
    void aFileMustNameItsBroker() throws IOException {
        String truncation = DEPOSED.substring(DEPOSED.indexOf("[2025-10-16 11:00:09,500]"));
        Path anonymous = file("server.log", truncation);
        assertThatThrownBy(() -> read(anonymous)).hasMessageContaining("does not name its broker");
        assertThat(read(file("broker-7.log", truncation))
                        .changes("stock-0")
                        .get(0)
                        .broker())
                .isEqualTo(7);
    }

    @Test
    void theReportShowsTheLogsAtTheTimesOfTheHistoryAndKeepsItsVerdict() throws IOException {
        long millis = Instant.parse("2025-10-16T09:00:02Z").toEpochMilli();
        Path kcat = file(
                "kcat.json",
                "{\"topic\":\"stock\",\"partition\":0,\"offset\":24,\"ts\":" + millis + ",\"payload\":\"x\"}\n");
        Path history = folder.resolve("history.jsonl");
        try (Writer out = Files.newBufferedWriter(history)) {
            HistoryImport.run(
                    new HistoryImport.Sources(List.of(HistorySource.of(kcat))),
                    JsonNodeFactory.instance.objectNode(),
                    out);
        }
        List<Path> logs = List.of(file("a.log", ELECTED), file("b.log", DEPOSED.replaceAll("(,\\d+)]", "$1+02:00]")));
        String page = Files.readString(ReportFile.write(
                HistorySource.of(history),
                Optional.empty(),
                logs.stream().map(HistorySource::of).toList(),
                _ -> folder.resolve("report.html")));

        assertThat(page).contains("data-tone=\"unknown\"", "truncated 25 \u2192 20 at 7.5");
        JsonNode data = data(page);
        JsonNode partition = data.at("/partitions/0");
        assertThat(data.get("from").asDouble()).isLessThanOrEqualTo(-2_000);
        assertThat(data.get("to").asDouble()).isGreaterThanOrEqualTo(9_000);
        assertThat(partition.at("/states/1")).hasToString("[4000.0,1001,5,[1001]]");
        assertThat(partition.at("/requests/0")).hasToString("[3000.0,0,[0]]");
        assertThat(partition.at("/cuts/0").toString()).startsWith("[7500.0,25,20,\"broker 0 truncated stock-0");
    }

    @Test
    void theReportOfLogsAloneHasTheirTimelineAndNoGuarantees() throws IOException {
        BrokerLogs logs = read(file("a.log", ELECTED), file("b.log", DEPOSED.replaceAll("(,\\d+)]", "$1+02:00]")));

        String page = Files.readString(ReportFile.write(logs, folder.resolve("logs.html")));

        assertThat(page)
                .contains("data-tone=\"unknown\"", "truncated 25 \u2192 20")
                .doesNotContain("id=\"guarantees\"");
        JsonNode data = data(page);
        assertThat(data.at("/partitions/0/cuts/0/2").asLong()).isEqualTo(20);
        assertThat(data.get("lines").size()).isEqualTo(logs.lines().size()).isPositive();
    }

    private static JsonNode data(String page) throws IOException {
        String tag = "type=\"application/gzip\">";
        int from = page.indexOf(tag) + tag.length();
        String text = page.substring(from, page.indexOf('<', from))
                .replace("&#x3D;", "=")
                .replace("&#61;", "=");
        return JsonMapper.shared()
                .readTree(new GZIPInputStream(
                        new ByteArrayInputStream(Base64.getDecoder().decode(text))));
    }
}
