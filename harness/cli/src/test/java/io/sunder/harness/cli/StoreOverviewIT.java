package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.search.summary.StoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** Tests the overview of {@code sunder report serve} in a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class StoreOverviewIT {
    private static final String HOSTILE = "<img src=x></script>";

    private Path store;
    private RunDirectory newest;
    private Browser browser;
    private StoreServer server;

    @BeforeAll
    void serve(@TempDir Path folder) throws IOException {
        store = folder;
        browser = new Browser();
        save(1, "restart", "4.3.1", "valid", 10);
        save(2, "restart", "4.4.0", "valid", 20);
        save(3, "restart", "4.4.0", "invalid", 50);
        save(4, "restart", "4.4.0", "invalid", 30);
        save(4, "isolation-of-a-leader-with-a-very-long-name", HOSTILE, "unknown", 5);
        server = new StoreServer(store, 0);
    }

    private void save(int day, String scenario, String version, String verdict, int seconds) throws IOException {
        newest = RunDirectory.create(
                store, scenario, Instant.parse("2026-12-0" + day + "T22:00:" + (60 - seconds) + "Z"));
        Files.writeString(newest.timing(), "{\"duration-ms\":" + seconds * 1000 + "}");
        Files.writeString(newest.verdict(), """
                {"verdict":"%s","anomalies":{%s},"tested":{"broker":{"name":"kafka","version":"%s"}}}
                """.formatted(verdict, seconds == 50 ? "\"lost-write\":{}" : "", version));
    }

    @BeforeEach
    void open() {
        browser.screen(1300, "light");
        browser.driver.get("about:blank");
        browser.driver.get(server.address().toString());
        browser.awaitDrawn();
    }

    @AfterEach
    void theConsoleHasNoError() {
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    void close() {
        if (server != null) {
            server.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    private List<String> durations() {
        return browser.all("#runs .duration").stream().map(WebElement::getText).toList();
    }

    /** Selects an option with the keyboard. */
    private void choose(String filter, String option) {
        browser.one("select[name=" + filter + "]").sendKeys(option);
    }

    @Test
    void filtersCombineAndSurviveAReload() {
        assertThat(durations()).containsExactly("5 s", "30 s", "50 s", "20 s", "10 s");
        choose("version", "kafka 4.4");
        choose("order", "Longest");
        assertThat(durations()).containsExactly("50 s", "30 s", "20 s");
        choose("verdict", "valid");
        browser.driver.navigate().refresh();
        browser.awaitDrawn();
        assertThat(durations()).containsExactly("20 s");
        assertThat(browser.text("#totals")).startsWith("1\nof 5 runs");
    }

    @Test
    void theSearchFindsAnomaliesAndNeedsAllWords() {
        browser.one("[name=search]").sendKeys("Restart lost-write");
        assertThat(durations()).containsExactly("50 s");
        browser.one("[name=search]").sendKeys(" 4.3.1");
        assertThat(browser.text("#runs")).contains("No run matches");
    }

    @Test
    void aTrendIsPerScenarioAndVersion() {
        browser.one("#view-trends").click();
        assertThat(browser.all("#trends tbody tr"))
                .extracting(row -> row.getText().replaceAll("\\s+", " "))
                .containsExactly(
                        "restart kafka 4.4.0 invalid in the last 2 runs, valid before 2 of 3 30 s",
                        "isolation-of-a-leader-with-a-very-long-name kafka " + HOSTILE + " unknown 0 of 1 5 s",
                        "restart kafka 4.3.1 valid 0 of 1 10 s");
        assertThat(browser.all("img")).isEmpty();
        assertThat(browser.one("#days > :last-child").getDomAttribute("title"))
                .isEqualTo("2026-12-04: 0 ok, 1 failed, 1 unknown");
    }

    @Test
    void everyViewFitsAPhone() {
        browser.screen(360, "dark");
        assertThat(browser.all("#runs td.duration"))
                .allMatch(cell -> cell.isDisplayed() && cell.getRect().x + cell.getRect().width <= 360);
        for (WebElement view : browser.all("#views a")) {
            view.click();
            assertThat((Long) browser.driver.executeScript("return document.documentElement.scrollWidth"))
                    .as(view.getText())
                    .isLessThanOrEqualTo(360);
        }
    }

    @Test
    void exactlyTwoRunsCanBeCompared() {
        browser.all("#runs input").get(1).click();
        assertThat(browser.one("#compare button").isEnabled()).isFalse();
        browser.all("#runs input").get(4).click();
        browser.one("#compare button").click();
        await().pollInSameThread()
                .ignoreExceptions()
                .until(() -> browser.text("table").contains("version kafka 4.4.0 kafka 4.3.1"));
    }

    @Test
    void theRunsInProgressTakeRoomOnlyWhileThereAreAny() throws IOException {
        assertThat(browser.one("#live").isDisplayed()).isFalse();
        Files.writeString(newest.liveFile(), ProcessHandle.current().pid() + "\n0:12 left");
        try {
            await().atMost(Duration.ofSeconds(30))
                    .pollInSameThread()
                    .until(() -> browser.one("#live").isDisplayed());
        } finally {
            Files.delete(newest.liveFile());
        }
    }
}
