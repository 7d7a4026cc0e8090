package io.sunder.extension.simulation;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.cli.Browser;
import io.sunder.harness.report.ReportFile;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import tools.jackson.databind.json.JsonMapper;

/** Tests how the sequence diagram folds, filters and marks the messages of written traces, in a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class DiagramRowsIT {
    private Browser browser;
    private TraceBuilder trace;
    private Path history;
    private Path traceFile;

    @BeforeAll
    void start() {
        browser = new Browser();
        browser.screen(1300, "light");
    }

    @BeforeEach
    void copyAValidHistory(@TempDir Path folder) throws IOException {
        trace = new TraceBuilder();
        history = Files.copy(
                Path.of("../../../histories/examples/healed-partition.jsonl"), folder.resolve("history.jsonl"));
        traceFile = folder.resolve("trace.jsonl");
    }

    @AfterEach
    void theConsoleHasNoError() {
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    void close() {
        if (browser != null) {
            browser.close();
        }
    }

    private Path open() {
        Path report = ReportFile.write(history, ReportFile.of(history));
        browser.open(report);
        browser.tab("messages");
        return report;
    }

    private List<String> arrows() {
        return browser.texts("#diagram :is(.is-arrow, .is-repeat) .label");
    }

    @Test
    void foldsOnlyEmptyFetchesThatRepeatThePreviousOne() {
        for (int i = 0; i < 4; i++) {
            trace.fetched(trace.at(1000L * i, 0).fetch(2, 1, 5, 0, 0), 4);
        }
        trace.fetched(trace.fetch(2, 1, 5, 0, 0), 5);
        trace.fetched(trace.fetch(2, 1, 5, 0, 0), 5, batch(5, 5, 0));
        trace.write(traceFile);
        open();
        String request = "Fetch offset 5, epoch 0";
        assertThat(arrows())
                .containsExactly(
                        request,
                        "Fetch no records, HW 4",
                        "3 empty fetches offset 5, epoch 0 (0.0 s to 3.0 s)",
                        request,
                        "Fetch no records, HW 5",
                        request,
                        "Fetch offset 5 of epoch 0, HW 5");
        browser.one("#diagram-fold").click();
        assertThat(arrows()).hasSize(12);
    }

    @Test
    void marksWhatTheLinkDidToAMessage() throws IOException {
        TraceMessage held = trace.next(Handling.HELD).fetch(2, 1, 0, 0, 0);
        trace.next(Handling.DROPPED).fetch(3, 1, 1, 0, 0);
        trace.next(Handling.DROPPED).fetch(3, 1, 1, 0, 0);
        trace.at(2001, 0).deliver(held, true);
        trace.deliver(trace.next(Handling.HELD).fetched(held, 0), true);
        TraceMessage intercepted = trace.next(Handling.INTERCEPTED).fetch(CLIENT, 1, 0, 0, 0);
        trace.next(Handling.INJECTED).fetchFailed(intercepted, "NOT_LEADER_OR_FOLLOWER");
        trace.next(Handling.HELD).fetch(2, 1, 0, 0, 0);
        trace.write(traceFile);
        open();
        assertThat(browser.texts("#diagram .fate"))
                .map(String::strip)
                .containsExactly(
                        "held for 2.0 s",
                        "dropped, and 1 more until 0.0 s",
                        "dropped",
                        "delivered after 2.0 s",
                        "delayed by 1 ms",
                        "answered by the link",
                        "made up by the link",
                        "held until the trace ends");
        assertThat(browser.all("#diagram .arrow[data-end]")).hasSize(5);
        browser.screenshot("diagram-faults");
    }

    @Test
    void showsOnlyTheSelectedPartitionUnlessToldOtherwise() {
        trace.produce(1, 1, 2);
        trace.partition("other-0").produce(2, 1, 3);
        trace.write(traceFile);
        open();
        assertThat(arrows()).containsExactly("Produce 2 records; acks=1");
        browser.one("#diagram-filter").click();
        assertThat(arrows())
                .containsExactly(
                        "Produce orders-0 2 records; acks=1", "Produce 1 partition not in this report; acks=1");
    }

    @Test
    void aLongTraceGivesASmallReportThatMarksItsOmissionsAndScrolls() throws IOException {
        for (int i = 0; i < 100_000; i++) {
            trace.at(i / 8, 0).fetch(2, 1, i, 0, 0);
        }
        trace.write(traceFile);
        assertThat(Files.size(open())).isLessThan(600_000);
        assertThat(browser.text("#diagram-size")).containsPattern("contains [12]\\d,\\d+ of 100,000 entries");
        assertThat(browser.text("#diagram .is-omitted")).endsWith("entries of the trace not in this report");
        browser.one("#diagram").sendKeys(Keys.END);
        String first = arrows().get(0);
        browser.driver.executeScript("document.getElementById('diagram').scrollTop = 0");
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(arrows().indexOf(first)).isPositive());
        assertThat(arrows()).hasSizeLessThanOrEqualTo(300);
    }

    @Test
    void aNameLikeScriptStaysText() throws IOException {
        String name = "</script><script>document.body.id='broken'</script><img src=x>\"'";
        String json = JsonMapper.shared().writeValueAsString(name);
        trace.fetchFailed(trace.fetch(CLIENT, 7, 0, 0, 0), name);
        trace.write(traceFile);
        Files.writeString(
                traceFile,
                Files.readString(traceFile)
                        .replace("\"client-0\"", json)
                        .replace("\"7\"", json)
                        .replace("\"complete\",\"reason\":\"\"", "\"truncated\",\"reason\":" + json));
        open();
        assertThat(browser.texts("#diagram-lanes span")).containsExactly(name, "broker " + name);
        assertThat(arrows()).contains("Fetch " + name);
        assertThat(browser.text("#messages .unknown")).contains("incomplete", name);
        assertThat(browser.all("#broken, img")).isEmpty();
    }

    @Test
    void bothTabsSayThatThereIsNoTrace() {
        open();
        assertThat(browser.text("#messages")).startsWith("There is no protocol trace: there is no trace file");
        browser.tab("followers");
        assertThat(browser.text("#followers")).startsWith("There is no protocol trace");
    }

    @Test
    void anEmptyTraceShowsNoFollowers() {
        trace.write(traceFile);
        open();
        assertThat(arrows()).isEmpty();
        browser.tab("followers");
        assertThat(browser.text("#followers")).contains("no fetch by a follower of orders-0");
    }
}
