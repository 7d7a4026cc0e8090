package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.report.ReportFile;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** Tests the timeline and the tabs of the HTML report in a real browser, with a saved history. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ReportLayoutIT {
    private Browser browser;
    private Path report;

    @BeforeAll
    void render(@TempDir Path folder) {
        browser = new Browser();
        report = ReportFile.write(
                Path.of("../report/src/test/resources/report/late-leader.jsonl"), folder.resolve("a.html"));
    }

    @BeforeEach
    void open() {
        open(1300);
    }

    private void open(int width) {
        browser.screen(width, "light");
        browser.open(report);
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

    private WebElement bar(String description) {
        return browser.one("#lanes button[title*='" + description + "']");
    }

    private boolean isOnTop(String selector) {
        return browser.isOnTop(browser.one(selector));
    }

    @ParameterizedTest
    @ValueSource(ints = {360, 800, 1300})
    void aLabelIsCompleteOrAbsent(int width) {
        open(width);
        for (String keys : List.of("0", "++", Keys.LEFT.toString())) {
            browser.one("#timeline").sendKeys(keys);
            List<?> overflowing = (List<?>) browser.driver.executeScript("""
                    return [...document.querySelectorAll('.bar:not(.beside, [hidden])')]
                      .filter(bar => bar.textContent && bar.scrollWidth > bar.clientWidth).map(bar => bar.title);
                    """);
            assertThat(overflowing).isEmpty();
            assertThat(browser.all(".isr:not([hidden])"))
                    .isNotEmpty()
                    .allMatch(bar -> bar.getText().isEmpty()
                            || bar.getDomAttribute("title").endsWith(" " + bar.getText()));
        }
    }

    @Test
    void aShortPeriodGetsAShorterLabelUntilItIsZoomed() {
        WebElement isr = bar("from 18.000 s: ISR");
        assertThat(isr.getText()).isEqualTo("1,2,3");
        new Actions(browser.driver).doubleClick(isr).perform();
        assertThat(isr.getText()).isEqualTo("ISR 1,2,3");
    }

    @Test
    void anElectionIsAMarkerAndEachKindOfFaultHasItsColour() {
        assertThat(bar("elect broker-3").getDomAttribute("class")).contains("marker");
        assertThat(bar("elect broker-3").getText()).isEqualTo("elect broker-3");
        assertThat(browser.all(".bar.fault"))
                .extracting(bar -> bar.getCssValue("background-color"))
                .hasSize(3)
                .doesNotHaveDuplicates();
        assertThat(browser.text("#legend")).contains("network", "kill or stop").doesNotContain("disk");
    }

    @Test
    void aKilledLeaderStopsLeadingAndIsStartingAfterTheHeal() {
        assertThat(bar("broker-1 considers itself").getDomAttribute("title")).endsWith("0.100 s to 2.100 s");
        assertThat(bar("broker-1 is down").getText()).isEqualTo("down");
        assertThat(bar("broker-1 is starting from 5.000 s to 9.000 s").getText())
                .isEqualTo("starting");
    }

    @ParameterizedTest
    @ValueSource(ints = {360, 1300})
    void theTimeAxisAndTheTabsStayVisible(int width) {
        open(width);
        assertThat(isOnTop("#axis")).isTrue();
        for (WebElement tab : browser.all("#tab-list a")) {
            tab.sendKeys(Keys.ENTER);
            browser.driver.executeScript("scrollTo(0, document.body.scrollHeight)");
            assertThat(List.of("#axis", "#tab-list")).as(tab.getText()).allMatch(this::isOnTop);
            assertThat(isOnTop("#lanes"))
                    .as("only a large window has room for the lanes")
                    .isEqualTo(width > 700);
            assertThat((Long) browser.driver.executeScript("return document.documentElement.scrollWidth"))
                    .isLessThanOrEqualTo(width);
        }
    }

    @Test
    void hidingTheLanesGivesTheirRoomToTheTab() {
        browser.tab("replicas");
        int before = browser.one("#replicas").getSize().height;
        browser.one("#collapse").click();
        await().pollInSameThread().until(() -> browser.one("#replicas").getSize().height > before + 100);
        assertThat(isOnTop("#axis")).isTrue();
    }

    @Test
    void theTimelineAndTheTabsShareTheSelectedTime() {
        bar("pause broker-2").click();
        assertThat(browser.text("#now")).isEqualTo("19.000 s");
        assertThat(browser.text("#picked")).startsWith("second-sleeps: pause broker-2");
        browser.one("#timeline").sendKeys("+++");
        browser.tab("faults");
        browser.one("#faults a").click();
        assertThat(browser.text("#now")).isEqualTo("2.000 s");
        assertThat(bar("kill broker-1").isDisplayed()).isTrue();
        assertThat(bar("pause broker-2").isDisplayed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 720, 1000})
    void theBarsAreOneStopOfTheKeyboardAndNoneIsHiddenWhileItHasTheFocus(int height) {
        browser.screen(1280, height, "light");
        browser.open(report);
        List<WebElement> bars = browser.all("#lanes button");
        browser.one("#timeline").sendKeys(Keys.DOWN);

        for (Keys key : List.of(Keys.DOWN, Keys.UP)) {
            for (WebElement bar : key == Keys.DOWN ? bars : bars.reversed()) {
                assertThat(browser.driver.switchTo().activeElement()).isEqualTo(bar);
                assertThat(browser.driver.executeScript("""
                        const [bar, ruler, tabs] = [...arguments].map(node => node.getBoundingClientRect());
                        return bar.top >= ruler.bottom - 1 && bar.bottom <= tabs.top + 1;
                        """, bar, browser.one("#ruler"), browser.one("#tab-list")))
                        .as(bar.getDomAttribute("title"))
                        .isEqualTo(true);
                browser.press(key);
            }
        }
        browser.press(Keys.TAB);
        assertThat(browser.driver.switchTo().activeElement().getDomAttribute("role"))
                .isEqualTo("tab");
    }

    @Test
    void aDragOverTheAxisZooms() {
        new Actions(browser.driver)
                .clickAndHold(browser.one("#axis"))
                .moveByOffset(browser.one("#axis").getSize().width / 3, 0)
                .release()
                .perform();
        assertThat(browser.text("#range")).matches("16\\.[45]\\d+ s to 27\\.[45]\\d+ s");
    }

    @Test
    void theArrowKeysSwitchTabsAndTheAddressKeepsTheTab() {
        browser.tab("faults");
        browser.one("#tab-faults").sendKeys(Keys.RIGHT);
        browser.driver.navigate().refresh();
        browser.awaitDrawn();
        assertThat(browser.all("[role=tabpanel]"))
                .filteredOn(WebElement::isDisplayed)
                .extracting(panel -> panel.getDomAttribute("id"))
                .containsExactly("replicas");
    }
}
