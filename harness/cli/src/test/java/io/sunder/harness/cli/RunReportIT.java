package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.report.ReportFile;
import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;
import tools.jackson.databind.json.JsonMapper;

/** Tests the HTML report of a KIP-101 loss in a real browser. Runs alone, since the loss needs a two-second window. */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class RunReportIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String TRUNCATED =
            "broker 3 truncated orders-0 from \\d+ to %d at [\\d.]+ s, when it became follower in epoch \\d+";

    private Path folder;
    private Path run;
    private Browser browser;
    private String output;
    private long firstLost;

    @BeforeAll
    void loseRecords(@TempDir Path directory) throws IOException, InterruptedException {
        folder = directory;
        browser = new Browser();
        output = SunderProcess.run(
                        folder, LIMIT.multipliedBy(2), "run", "defect-kip-101", "--defect", "KIP-101", "--verbose")
                .output();
        run = folder.resolve("store/latest").toRealPath();
        assertThat(output).contains("lost-write");
        firstLost = JsonMapper.shared()
                .readTree(run.resolve("verdict.json"))
                .at("/anomalies/lost-write/extents/0/first-offset")
                .asLong();
    }

    @BeforeEach
    void open() {
        browser.screen(1300, "light");
        browser.open(run.resolve("report.html"));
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

    @Test
    void namesTheBrokerThatTruncated() {
        assertThat(browser.text("h1")).matches("\\d+ of [\\d,]+ acknowledged records (was|were) lost.*");
        assertThat(browser.text(".reason")).matches("Broker 3 truncated the committed offsets? .*");
        assertThat(browser.text("#guarantees li")).containsPattern("(?s)durability.*violated.*offsets? " + firstLost);
        browser.one("#guarantees a").click();
        assertThat(browser.text("#durability")).contains("lost-write");
        assertThat(browser.text("#what"))
                .containsPattern(TRUNCATED.formatted(firstLost))
                .containsPattern("broker 3 became leader of orders-0 in epoch \\d+");
        browser.tab("replicas");
        assertThat(browser.text(".replicas tbody tr:last-child")).contains("\u2192 " + firstLost, "another record");
        assertThat(browser.text("#timeline"))
                .containsPattern("leader \\d, epoch \\d")
                .contains("ISR 1,2,3", "kill broker-2", "down");
        browser.tab("charts");
        assertThat(browser.text("#charts")).contains("Log end offset of orders-0");
    }

    @Test
    void theTerminalAgreesWithTheReportAndTheRunDirectoryIsSmall() throws IOException, InterruptedException {
        assertThat(output.replaceAll("\\s+", " "))
                .containsPattern(TRUNCATED.formatted(firstLost))
                .contains("report.html");
        assertThat(SunderProcess.run(folder, LIMIT, "explain", "dump", "latest", "--node=3", "--partition=orders-0")
                        .output())
                .containsPattern("(?s)epoch (\\d+) from " + firstLost + "\\b.*\n" + firstLost + "\\S* +\\1 ");
        try (Stream<Path> files = Files.walk(run)) {
            assertThat(files.mapToLong(file -> file.toFile().length()).sum()).isLessThan(2_000_000);
        }
    }

    @Test
    void aClickOnALostRecordShowsItsEventsAndLogLines() {
        browser.tab("record-events");
        browser.one("#record").clear();
        browser.one("#record").sendKeys(Long.toString(firstLost + 200), Keys.ENTER);
        assertThat(browser.text("#traced")).doesNotContain("lost-write");
        browser.tab("charts");
        browser.clickOn("#latencies canvas", 0xc4, 0x16, 0x2a);
        assertThat(browser.text("#traced")).contains("lost-write (violation)");
        assertThat(browser.text("#steps"))
                .contains("the record is acknowledged at offset")
                .containsPattern(TRUNCATED.formatted(firstLost));
        browser.one("#steps tr:has(.bad) a").click();
        assertThat(browser.all("#lines .hit"))
                .anyMatch(line -> line.getDomProperty("textContent").contains("Truncating to offset " + firstLost));
    }

    @Test
    void itZoomsByMouseAndToMillisecondsByKeyboard() {
        browser.tab("charts");
        double whole = shownSeconds();
        new Actions(browser.driver)
                .clickAndHold(browser.one("#latencies .u-over"))
                .moveByOffset(100, 0)
                .release()
                .perform();
        assertThat(shownSeconds()).isBetween(whole / 15, whole / 8);
        browser.one("#timeline").sendKeys("+".repeat(12));
        assertThat(shownSeconds()).isLessThan(0.004);
        assertThat(browser.one(".anomaly").isDisplayed()).isFalse();
        browser.one("#timeline").sendKeys("0");
        assertThat(shownSeconds()).isEqualTo(whole);
        assertThat(browser.all("#timeline button"))
                .allMatch(bar -> bar.getAccessibleName().length() > 10);
    }

    private double shownSeconds() {
        String[] words = browser.text("#range").split(" ", -1);
        return Double.parseDouble(words[3]) - Double.parseDouble(words[0]);
    }

    @Test
    void itFitsAPhoneAndFollowsDarkMode() {
        browser.screen(360, "dark");
        browser.tab("charts");
        browser.driver.executeScript("document.querySelectorAll('details').forEach(part => part.open = true)");
        await().ignoreExceptions().until(() -> browser.one("#latencies").getSize().width < 360);
        assertThat((Long) browser.driver.executeScript("return document.documentElement.scrollWidth"))
                .isLessThanOrEqualTo(360);
        assertThat(browser.one("body").getCssValue("background-color")).contains("17, 22, 28");
        await().ignoreExceptions().untilAsserted(() -> browser.clickOn("#latencies canvas", 0xff, 0x7b, 0x86));
    }

    @Test
    void aNameLikeScriptStaysText() throws IOException {
        String name = "</script><script>document.body.id='broken'</script><img src=x>\\\"'";
        Path history = folder.resolve("hostile.jsonl");
        try (InputStream in =
                HistorySource.of(run.resolve("history.jsonl.zst")).content().bytes()) {
            Files.writeString(
                    history,
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .replaceAll(
                                    "orders|first-leader-dies|defect-kip-101|was killed",
                                    Matcher.quoteReplacement(name)));
        }
        browser.open(ReportFile.write(history, ReportFile.of(history)));
        browser.tab("record-events");
        assertThat(List.of("header", "#guarantees", "#replicas", "#traced", "#steps"))
                .allMatch(
                        part -> browser.one(part).getDomProperty("textContent").contains("</script><script>"));
        assertThat(browser.all("#broken, img")).isEmpty();
    }

    @Test
    void aValidHistoryHasAReport() {
        browser.open(ReportFile.write(
                Path.of("../../histories/examples/healed-partition.jsonl"), folder.resolve("valid.html")));
        assertThat(browser.text("h1")).matches("None of \\d+ acknowledged records was lost");
    }

    @Test
    void namesTheCauseOfAnOutage() {
        assertThat(browser.one("#outages").getDomProperty("textContent"))
                .contains("no writes", "orders-0", "the ISR is below its minimum");
    }
}
