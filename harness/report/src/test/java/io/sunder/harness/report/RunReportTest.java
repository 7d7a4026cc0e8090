package io.sunder.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.PolledRecords;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TraceWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("ci")
class RunReportTest {
    @TempDir
    private Path folder;

    private String page(Path history) throws IOException {
        return page(history, Requirements.DEFAULT);
    }

    private String page(Path history, Requirements requirements) throws IOException {
        return RunReport.of(
                HistoryCheck.examine(HistorySource.of(history).requiring(requirements)),
                new ReportPreparation(),
                history,
                Optional.empty(),
                BrokerLogs.NONE,
                folder);
    }

    @Test
    void everyExampleHasAReportThatNamesItsAnomalies() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../../histories/examples"))) {
            List<Path> histories =
                    files.filter(file -> file.toString().endsWith(".jsonl")).toList();
            assertThat(histories).hasSizeGreaterThan(30);
            for (Path history : histories) {
                String page = page(history);
                HistoryCheck.check(history)
                        .findings()
                        .forEach(found -> assertThat(page)
                                .contains(found.count() + " " + found.kind().json()));
            }
        }
    }

    @Test
    void theSummaryIsTheFirstLineAndTheGuaranteesAndAnAllowedLossIsAmber() throws IOException {
        Path history = Path.of("../../histories/examples/lost-write.jsonl");
        assertThat(page(history))
                .containsSubsequence(
                        "data-tone=\"invalid\"",
                        "<h1>" + HistoryCheck.check(history).guarantees().headline() + "</h1>",
                        "<a href=\"#durability\">durability</a> <span class=\"badge violated\">",
                        "id=\"durability\"",
                        " lost-write</b>",
                        "id=\"monotonic-reads\"");
        Path allowedLoss = Path.of("../../histories/examples/legal-loss-acks-1.jsonl");
        assertThat(page(allowedLoss)).contains("data-tone=\"invalid\"", "Your settings allow this: acks");
        assertThat(page(allowedLoss, Requirements.CONTRACT))
                .containsPattern("(?s)data-tone=\"allowed\".*<h1>The contract allows a loss");
    }

    @Test
    void showsTheContractOfEachTopicThatDiffers() throws IOException {
        Path history = Files.writeString(folder.resolve("topics.jsonl"), """
                {"format":"sunder-history/1","topics":["views",{"name":"counts","contract":{"cleanup-policy":"compact"}}]}
                {"index":0,"time":1,"process":1,"type":"invoke","f":"send","value":[["send","views-0",1]]}
                """);
        assertThat(page(history)).contains("For the topic counts:").doesNotContain("For the topic views");
    }

    @Test
    void aLongHistoryIsSampledExceptForItsAnomalies() throws IOException {
        Path history = folder.resolve("long.jsonl");
        AtomicLong now = new AtomicLong();
        List<Integer> lost = List.of(70_000, 70_001, 70_002);
        try (HistoryRecorder recorder = HistoryRecorder.create(
                history,
                new HistoryHeader("long", 1, "", Contract.strictest(), List.of(), Expectations.none()),
                () -> now.addAndGet(1_000_000))) {
            PolledRecords polled = new PolledRecords();
            for (int value = 0; value < 100_000; value++) {
                recorder.invokeSend(0, "k-0", value);
                recorder.completeSend(EventType.OK, 0, "k-0", value, value, null);
                if (!lost.contains(value)) {
                    polled.add("k-0", value, value);
                }
                if (value % 1000 == 999) {
                    recorder.invokePoll(1);
                    recorder.okPoll(1, polled);
                    polled.clear();
                }
            }
        }
        String page = page(history);
        assertThat(page)
                .hasSizeLessThan(1_500_000)
                .contains("offsets 70000-70002", "Omitted data: Of the records without an anomaly, one in 3");
        JsonNode data = JsonMapper.shared()
                .readTree(new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder()
                        .decode(page.split("application/gzip\">", -1)[1].split("<", 2)[0]))));
        assertThat(data.path("records")
                        .valueStream()
                        .filter(row -> !row.get(2).isEmpty())
                        .map(row -> row.get(1).asInt()))
                .isEqualTo(lost);
        assertThat(data.at("/counts/ok")
                        .valueStream()
                        .mapToLong(JsonNode::asLong)
                        .sum())
                .isEqualTo(100_000);
        assertThat(data.at("/partitions/0/lag")
                        .valueStream()
                        .mapToLong(JsonNode::asLong)
                        .max()
                        .orElseThrow())
                .isBetween(900L, 1000L);
    }

    @Test
    void bothSummariesSayWhyARunHasNoInvariantsChecked() throws IOException {
        Path history =
                Files.copy(Path.of("../../histories/examples/lost-write.jsonl"), folder.resolve("history.jsonl"));
        assertThat(page(history)).doesNotContain("the limit is 0");

        try (TraceWriter writer =
                new TraceWriter(Files.newOutputStream(folder.resolve("trace.jsonl")), Optional.empty())) {
            writer.finish(TraceSummary.absent("the limit is 0"));
        }
        String warning = "there is no protocol trace: the limit is 0";
        assertThat(page(history)).containsSubsequence("aria-label=\"Summary\"", warning, "<noscript>");
        assertThat(TerminalVerdict.of(HistoryCheck.check(history)).lines(80, false))
                .anyMatch(line -> line.contains("replication") && line.contains(warning));
    }

    @Test
    void anInvalidRunOffersExplainFirst() throws IOException {
        assertThat(page(Path.of("../../histories/examples/lost-write.jsonl")))
                .containsPattern("Next steps</h2>\\s*<p>Show what happened.*?sunder explain <span[^<]*</span></code>")
                .containsPattern("sunder check <span[^<]*</span> --verbose");
    }
}
