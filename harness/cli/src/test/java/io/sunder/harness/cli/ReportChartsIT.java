package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sunder.harness.report.ReportFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** Tests what the charts of the HTML report draw and say, in a real browser, with saved histories. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ReportChartsIT {
    private static final Path LOST_WRITE = Path.of("../../histories/examples/lost-write.jsonl");

    private Browser browser;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path directory) {
        folder = directory;
        browser = new Browser();
        browser.screen(1300, "light");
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

    private void open(Path history) {
        browser.open(ReportFile.write(history, folder.resolve(history.getFileName() + ".html")));
        browser.tab("charts");
    }

    /** Moves the pointer to a time in the first chart, and returns its legend. */
    private List<String> legendAt(double seconds, double lengthSeconds) {
        WebElement plot = browser.one("#plots .u-over");
        int x = (int) (plot.getSize().width * (seconds / lengthSeconds - 0.5));
        new Actions(browser.driver).moveToElement(plot, x, 0).perform();
        return browser.texts("#plots figure:first-of-type .key");
    }

    /** Returns the time of each column of pixels that has a colour of the page, also if shaded, in seconds. */
    private List<Double> timesWith(String chart, String colour) {
        List<?> times = (List<?>) browser.driver.executeScript("""
                const [canvas, plot] = ['canvas', '.u-over'].map(part => arguments[0].querySelector(part));
                const wanted = cssValue(arguments[1]).match(/\\w\\w/g).map(hex => parseInt(hex, 16));
                const {data} = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
                const columns = new Set();
                for (let i = 0; i < data.length; i += 4) {
                  if (data[i + 3] && wanted.every((part, j) => Math.abs(data[i + j] - part) < 40)) columns.add(i / 4 % canvas.width);
                }
                return [...columns].map(x => (x - plot.offsetLeft) / plot.offsetWidth * report.data.to / 1000);
                """, browser.one(chart), colour);
        return times.stream()
                .map(time -> ((Number) time).doubleValue())
                .sorted()
                .toList();
    }

    @Test
    void thePointerShowsTheValueOfTheStepThatItIsOn() {
        open(Path.of("../report/src/test/resources/report/late-leader.jsonl"));

        // The log of broker 1 ends at 1 until 9 s, and then at 130 until 16 s.
        assertThat(legendAt(8.5, 33)).contains("broker 1: 1");
        assertThat(legendAt(9.5, 33)).contains("broker 1: 130");
        assertThat(legendAt(15.7, 33)).contains("broker 1: 130");
    }

    @Test
    void aValueBetweenGapsIsDrawnAndAMissingChartIsExplained() {
        open(LOST_WRITE);

        assertThat(timesWith("#quantiles", "b1"))
                .anyMatch(time -> time < 0.25)
                .anyMatch(time -> time > 6 && time < 6.25)
                .noneMatch(time -> time > 0.5 && time < 5.5);
        assertThat(browser.text("#charts")).contains("no chart of offsets", "no chart of consumer lag");
    }

    @Test
    void theBoxOfALossIncludesWhatAReplacedLeaderAcknowledgedAfterTheElection() throws IOException {
        open(Files.writeString(folder.resolve("replaced.jsonl"), """
                {"format":"sunder-history/1"}
                {"index":0,"time":0,"process":"observer","type":"info","f":"controller","value":{"a-0":{"leader":1,"epoch":0,"isr":[1,2]}}}
                {"index":1,"time":0,"process":"observer","type":"info","f":"replica","value":{"a-0":{"replica":1,"at":0,"role":"leader","epoch":0,"leo":0,"hw":0}}}
                {"index":2,"time":1000000000,"process":1,"type":"invoke","f":"send","value":[["send","a-0",1]]}
                {"index":3,"time":1000000000,"process":1,"type":"ok","f":"send","value":[["send","a-0",[0,1]]]}
                {"index":4,"time":3000000000,"process":"observer","type":"info","f":"replica","value":{"a-0":{"replica":2,"at":3000000000,"role":"leader","epoch":1,"leo":0,"hw":0}}}
                {"index":5,"time":3100000000,"process":"observer","type":"info","f":"controller","value":{"a-0":{"leader":2,"epoch":1,"isr":[2]}}}
                {"index":6,"time":7000000000,"process":1,"type":"invoke","f":"send","value":[["send","a-0",2]]}
                {"index":7,"time":7000000000,"process":1,"type":"ok","f":"send","value":[["send","a-0",[1,2]]]}
                {"index":8,"time":8000000000,"process":"observer","type":"info","f":"replica","value":{"a-0":{"replica":1,"at":8000000000,"truncated-to":0,"leo":2}}}
                {"index":9,"time":9000000000,"process":1,"type":"invoke","f":"send","value":[["send","a-0",3]]}
                {"index":10,"time":9000000000,"process":1,"type":"ok","f":"send","value":[["send","a-0",[0,3]]]}
                {"index":11,"time":9000000000,"process":1,"type":"invoke","f":"send","value":[["send","a-0",4]]}
                {"index":12,"time":9000000000,"process":1,"type":"ok","f":"send","value":[["send","a-0",[1,4]]]}
                {"index":13,"time":10000000000,"process":2,"type":"invoke","f":"poll","value":[["poll"]]}
                {"index":14,"time":10000000000,"process":2,"type":"ok","f":"poll","value":[["poll",{"a-0":[[0,3],[1,4]]}]]}
                """));

        List<Double> box = timesWith("#plots .uplot[aria-label*='offsets 0-1 lost']", "bad");

        assertThat(box.getFirst()).isCloseTo(1, within(0.1));
        assertThat(box.getLast()).isCloseTo(7, within(0.1));
    }
}
