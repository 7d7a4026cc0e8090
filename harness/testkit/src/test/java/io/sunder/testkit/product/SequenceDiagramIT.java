package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.Browser;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;

/** Tests the sequence diagram and the followers of a simulated {@code kafka-missed-epoch} in a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class SequenceDiagramIT {
    private static final String SELECTED = "#diagram [aria-selected=true]";

    private Browser browser;
    private Path report;

    @BeforeAll
    void simulate(@TempDir Path folder) throws IOException, InterruptedException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        browser = new Browser();
        var ended = SunderProcess.run(
                folder, Duration.ofMinutes(10), "run", "kafka-missed-epoch", "--runtime=simulation", "--seed=1");
        assertThat(ended.output()).contains("INVALID");
        report = folder.resolve("store/latest/report.html").toRealPath();
    }

    @BeforeEach
    void open() {
        open(1300, "light");
    }

    private void open(int width, String scheme) {
        browser.screen(width, scheme);
        browser.open(report);
        assertThat(browser.one("#diagram").isDisplayed()).isTrue();
        browser.tab("messages");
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

    private void awaitInView(String selector) {
        await().pollInSameThread()
                .untilAsserted(() ->
                        assertThat(browser.driver.executeScript("""
                const [row, head, frame] = [arguments[0], '#diagram-lanes', '#diagram']
                    .map(selector => document.querySelector(selector).getBoundingClientRect());
                return row.top >= head.bottom - 1 && row.bottom <= frame.bottom + 1;
                """, selector)).isEqualTo(true));
    }

    private String selectedTime() {
        return browser.text(SELECTED + " .time");
    }

    @Test
    void opensAtTheFaultyStepWithItsProof() throws IOException {
        awaitInView("#diagram .step");
        assertThat(browser.text(SELECTED + " .explanation") + ".").isEqualToIgnoringCase(browser.text(".reason"));
        assertThat(selectedTime()).isEqualTo(browser.text("#now"));
        assertThat(browser.texts("#diagram-lanes span")).endsWith("broker 1", "broker 2", "broker 3", "controller 101");
        assertThat(browser.all("#diagram .proof"))
                .hasSizeGreaterThan(2)
                .anyMatch(row -> row.getAccessibleName().matches(".*broker 2 to broker 3, .*offset \\d+, epoch 1.*"));
        assertThat(browser.all("#diagram .is-arrow"))
                .anyMatch(row -> row.getAccessibleName()
                        .matches(".*controller 101 to broker 1, .*leader 3, epoch 1.*leader 1, epoch 2.*"));
        assertThat(browser.texts("#diagram .lost")).anyMatch(text -> text.matches(".*dropped, and \\d+ more.*"));
        browser.screenshot("diagram-proof");
    }

    @Test
    void anArrowRunsFromTheLaneOfItsSenderToThatOfItsReceiver() {
        String row = "#diagram .proof[aria-label*='broker 2 to broker 3']";
        Rectangle arrow = browser.one(row + " .arrow.right").getRect();
        var lanes = browser.all("#diagram-lanes .broker").stream()
                .map(lane -> lane.getRect().x + lane.getRect().width / 2)
                .toList();
        assertThat(arrow.x - lanes.get(1)).isBetween(-2, 2);
        assertThat(arrow.x + arrow.width - lanes.get(2)).isBetween(-2, 2);
    }

    @Test
    void theDiagramAndTheTimelineFollowEachOther() throws IOException {
        String step = selectedTime();
        browser.one("#diagram .proof").click();
        assertThat(browser.text("#now")).isEqualTo(selectedTime()).isNotEqualTo(step);

        browser.one("#axis").click();
        double clicked = Double.parseDouble(browser.text("#now").split(" ", -1)[0]);
        assertThat(Double.parseDouble(selectedTime().split(" ", -1)[0])).isBetween(clicked - 4, clicked);
        awaitInView(SELECTED);
        assertThat(browser.texts("#diagram .is-repeat"))
                .anyMatch(text -> text.contains("empty fetches"))
                .anyMatch(text -> text.contains("equal ListOffsets"));
        browser.screenshot("diagram-all");

        browser.one("#what a[href='#messages']").sendKeys(Keys.ENTER);
        assertThat(browser.one(SELECTED).getDomAttribute("class")).contains("step");
    }

    @Test
    void theKeyboardWalksThroughTheProof() {
        int steps = browser.all("#diagram .proof").size();
        for (int number = 1; number <= steps; number++) {
            browser.one("#diagram").sendKeys("n");
            assertThat(browser.text(SELECTED + " .number")).isEqualTo(Integer.toString(number));
        }
        browser.one("#diagram").sendKeys(Keys.HOME);
        assertThat(browser.text(SELECTED)).contains("other messages");
        browser.one("#diagram").sendKeys(Keys.ENTER, Keys.END);
        assertThat(browser.all("#diagram .is-hidden")).isEmpty();
        assertThat(browser.text("#now")).startsWith("3");
        awaitInView(SELECTED);
    }

    @Test
    void anotherFindingHighlightsTheMessagesOfItsOffset() throws IOException {
        browser.all("#diagram-finding option").get(1).click();
        assertThat(browser.all("#diagram .step")).isEmpty();
        assertThat(browser.texts("#diagram .proof"))
                .anyMatch(text -> text.contains("acknowledged"))
                .anyMatch(text -> text.contains("diverging"));
        assertThat(browser.text("#diagram-selected")).contains("numbered because it concerns offset");
        browser.screenshot("diagram-loss");
    }

    @Test
    void aMessageCanBeSearchedAndInspectedAndTheAddressKeepsIt() {
        browser.one("#diagram-search").sendKeys("produce response base-offset 22");
        assertThat(browser.texts("#diagram .row"))
                .isNotEmpty()
                .allMatch(text -> text.contains("offset 22 acknowledged"));
        browser.one("#diagram .row").click();
        String fields = browser.text("#diagram-selected");
        assertThat(fields).startsWith("Produce response").containsPattern("base-offset\\s+22");

        await().pollInSameThread().until(() -> browser.driver.getCurrentUrl().contains("message="));
        browser.driver.navigate().refresh();
        browser.awaitDrawn();
        assertThat(browser.text("#diagram-selected")).isEqualTo(fields);
        assertThat(browser.one("#diagram-search").getDomProperty("value")).startsWith("produce response");

        browser.one("#diagram-selected button").click();
        assertThat(browser.text("#diagram-selected"))
                .startsWith("Produce request")
                .containsPattern("acks\\s+-1");
    }

    @Test
    void eachSearchOfTheGuideFindsWhatTheGuideSays() throws IOException {
        // What the name of each row must contain, and what that of some row must.
        Map<String, List<String>> expected = Map.of(
                "produce offset 22", List.of("Produce .*offset 22 acknowledged", "^broker 1 to"),
                "offset 21", List.of("offset 21\\b|offsets (1?\\d|2[01])-(2[1-9]|[3-9]\\d|\\d{3})\\b", "offsets 20-22"),
                "high-watermark 20", List.of("Fetch|Metadata fetch", "HW 20"),
                "from broker 2 diverging", List.of("^broker 2 to .*diverging", "to broker 3"),
                "error", List.of("[A-Z]{3,}_[A-Z]+", "NOT_LEADER_OR_FOLLOWER"));
        String table = Files.readString(Path.of("../../docs/read-a-result.md"))
                .split("\\| Search \\|", 2)[1]
                .split("\n\n", 2)[0];
        assertThat(Pattern.compile("(?m)^\\| `(.*?)`").matcher(table).results().map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(expected.keySet());

        expected.forEach((search, patterns) -> assertThat(search(search))
                .as(search)
                .allMatch(Pattern.compile(patterns.get(0)).asPredicate())
                .anyMatch(Pattern.compile(patterns.get(1)).asPredicate()));
        assertThat(search("from broker 2 diverging")).hasSize(2);
        assertThat(search("to broker 2 diverging")).isNotEmpty().allMatch(row -> row.contains(" to broker 2,"));
        assertThat(search("metadata fetch from controller")).isNotEmpty().allMatch(row -> row.startsWith("controller"));
    }

    /** Returns the names of the rows that a search finds. */
    private List<String> search(String text) {
        browser.one("#diagram-search").sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
        List<?> names = (List<?>) browser.driver.executeScript(
                "return [...document.querySelectorAll('#diagram .row')].map(row => row.ariaLabel)");
        return names.stream().map(String::valueOf).toList();
    }

    @Test
    void twoKeysLeadToTheDiagramAndNoStopOnTheLongWayIsHidden() {
        browser.screen(1280, 720, "light");
        browser.open(report);
        browser.press(Keys.TAB, Keys.ENTER);
        assertThat(browser.driver.switchTo().activeElement()).isEqualTo(browser.one("#diagram"));

        browser.open(report);
        for (int stop = 0; !browser.driver.switchTo().activeElement().equals(browser.one("#diagram")); stop++) {
            browser.press(Keys.TAB);
            WebElement focused = browser.driver.switchTo().activeElement();
            assertThat(browser.isOnTop(focused)).as(focused.getAccessibleName()).isTrue();
            assertThat(stop).isLessThan(35);
        }
    }

    @ParameterizedTest
    @CsvSource({"1366, 650", "390, 700"})
    void aSmallWindowGivesMostOfItsHeightToTheDiagramAndItsLaneNames(int width, int height) {
        browser.screen(width, height, "light");
        browser.open(report);
        browser.tab("messages");
        browser.driver.executeScript("scrollTo(0, document.body.scrollHeight)");
        Rectangle tabs = browser.one("#tab-list").getRect();
        Rectangle diagram = browser.one("#diagram").getRect();
        assertThat(diagram.height).isGreaterThan(height * 2 / 3);
        assertThat(diagram.y).isGreaterThan(tabs.y + tabs.height);
    }

    @Test
    void itFitsAPhoneAndFollowsDarkMode() throws IOException {
        open(360, "dark");
        awaitInView("#diagram .step");
        assertThat(browser.one("#diagram .explanation").getCssValue("background-color"))
                .contains("17, 22, 28");
        int right =
                browser.one("#diagram").getRect().x + browser.one("#diagram").getRect().width;
        assertThat(browser.all("#diagram .label"))
                .allMatch(label -> label.getRect().x + label.getRect().width <= right);
        browser.screenshot("diagram-phone");
        browser.tab("followers");
        assertThat((Long) browser.driver.executeScript("return document.documentElement.scrollWidth"))
                .isLessThanOrEqualTo(360);
        browser.screenshot("followers-phone");
    }

    @Test
    void theFollowerThatIsCutOffLagsForSeconds() throws IOException {
        browser.tab("followers");
        assertThat(browser.text("#follower-totals tbody")).containsPattern("broker 2 [1-9]\\d* \\d+\\.\\d s ");
        assertThat(browser.all("#follower-plots canvas")).hasSize(4);
        browser.screenshot("followers");
    }
}
