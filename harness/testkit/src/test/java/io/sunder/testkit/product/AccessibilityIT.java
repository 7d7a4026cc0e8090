package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.Browser;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Files;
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
    private Path store;

    @BeforeAll
    void runACampaign(@TempDir Path folder) throws IOException, InterruptedException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        browser = new Browser();
        var ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(14), // includes four minutes of triage
                "run",
                "kafka-missed-epoch",
                "acks-1-leader-lost",
                "--runtime=simulation",
                "--seeds=1",
                "--keep-all");
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.INVALID);
        store = folder.resolve("store");
    }

    @AfterAll
    void close() {
        if (browser != null) {
            browser.close();
        }
    }

    /** Returns a file of the campaign whose path matches a glob. */
    private Path find(String glob) throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(store.getFileSystem().getPathMatcher("glob:" + glob)::matches)
                    .findFirst()
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @CsvSource({"kafka-missed-epoch, 1366", "acks-1-leader-lost, 390"})
    void aReport(String scenario, int width) throws IOException {
        browser.screen(width, "light");
        browser.open(find("**/" + scenario + "/*/report.html"));
        assertThat(browser.accessibilityViolations(width)).isEmpty();
    }

    @Test
    void theSummary() throws IOException {
        browser.driver.get(find("**/summary.html").toUri().toString());
        assertThat(browser.text("h1")).startsWith("FAILED");
        assertThat(browser.accessibilityViolations(1366)).isEmpty();
    }
}
