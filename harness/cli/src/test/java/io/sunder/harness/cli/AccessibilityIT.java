package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.search.summary.StoreServer;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks each kind of HTML page with axe-core. The pages are those of a simulated campaign with a violation and an
 * allowed loss.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class AccessibilityIT {
    private Browser browser;
    private StoreServer server;

    @BeforeAll
    void runACampaign(@TempDir Path folder) throws IOException, InterruptedException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        browser = new Browser();
        var ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(10),
                "campaign",
                "kafka-missed-epoch",
                "acks-1-leader-lost",
                "--runtime=simulation",
                "--seeds=1",
                "--keep-all");
        assertThat(ended.output()).contains("FAILED");
        server = new StoreServer(folder.resolve("store"), 0);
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

    private void openOverview(int width) {
        browser.screen(width, "light");
        browser.driver.get("about:blank");
        browser.driver.get(server.address().toString());
        browser.awaitDrawn();
    }

    @ParameterizedTest
    @CsvSource({"kafka-missed-epoch, 1366", "acks-1-leader-lost, 390"})
    void aReport(String scenario, int width) {
        openOverview(width);
        browser.driver.get(browser.one("[data-scenario=" + scenario + "] a").getDomProperty("href"));
        browser.awaitDrawn();
        assertThat(browser.accessibilityViolations(width)).isEmpty();
    }

    @Test
    void theSummary() {
        openOverview(1366);
        browser.driver.get(browser.one("#campaigns a").getDomProperty("href"));
        assertThat(browser.text("h1")).startsWith("FAILED");
        assertThat(browser.accessibilityViolations(1366)).isEmpty();
    }

    @Test
    void theOverview() {
        openOverview(1366);
        assertThat(browser.accessibilityViolations(1366)).isEmpty();
    }

    @Test
    void theComparison() {
        openOverview(1366);
        Stream.of(0, 1).forEach(row -> browser.all("#runs input").get(row).click());
        browser.one("#compare button").click();
        await().pollInSameThread().until(() -> !browser.all(".sides").isEmpty());
        assertThat(browser.accessibilityViolations(1366)).isEmpty();
    }
}
