package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.Browser;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

/** Tests that the address of a report names its view, with a simulated {@code kafka-missed-epoch} in a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ReportAddressIT {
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
        browser.screen(1300, "light");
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

    /** Returns what a user can tell of the view: the open tab, the timeline, each control, and what is selected. */
    private List<?> view() {
        return (List<?>) browser.driver.executeScript("""
                const visible = selector => [...document.querySelectorAll(selector)].filter(node => node.checkVisibility());
                return [
                  ...visible('[role=tab][aria-selected=true], #now, #range, #collapse, #traced, #steps, #around, #diagram-matches')
                    .map(node => `${node.id}: ${node.textContent}`),
                  ...visible('input, select').map(node => `${node.id}: ${node.type === 'checkbox' ? node.checked : node.value}`),
                  ...visible('.guarantee:focus').map(node => node.id)];
                """);
    }

    private void assertTheAddressKeepsTheView() {
        List<?> shown = view();
        // The address is written at most every 100 ms.
        browser.driver.executeAsyncScript("setTimeout(arguments[0], 150)");
        String address = Objects.requireNonNull(browser.driver.getCurrentUrl());
        browser.open(address);
        assertThat(view()).as(address).isEqualTo(shown);
    }

    private void awaitView(List<?> expected) {
        await().pollInSameThread().untilAsserted(() -> assertThat(view()).isEqualTo(expected));
    }

    private List<String> shownControls(String tab) {
        return browser.all("#" + tab + " :is(input, select)").stream()
                .filter(WebElement::isDisplayed)
                .map(control -> "#" + control.getDomAttribute("id"))
                .toList();
    }

    private void change(String selector) {
        WebElement control = browser.one(selector);
        if (control.getTagName().equals("select")) {
            browser.all(selector + " option:not(:checked, :disabled)").stream()
                    .findFirst()
                    .ifPresent(WebElement::click);
        } else if ("checkbox".equals(control.getDomAttribute("type"))) {
            control.click();
        } else {
            control.sendKeys(Keys.chord(Keys.CONTROL, "a"), "22");
        }
    }

    /** Finds the controls in the page, so that a new one cannot be left out of the address. */
    @Test
    void eachControlOfEachTabSurvivesOpeningTheAddressAnew() {
        List<String> changed = new ArrayList<>();
        for (String tab : browser.all("[role=tabpanel]").stream()
                .map(panel -> panel.getDomAttribute("id"))
                .toList()) {
            browser.tab(tab);
            assertTheAddressKeepsTheView();
            // A change may reveal further controls.
            for (List<String> left = shownControls(tab);
                    !left.isEmpty();
                    left = shownControls(tab).stream()
                            .filter(control -> !changed.contains(control))
                            .toList()) {
                change(left.getFirst());
                changed.add(left.getFirst());
                assertTheAddressKeepsTheView();
            }
        }
        assertThat(changed).contains("#near", "#diagram-detail", "#diagram-search", "#record", "#filter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"proof", "key", "all"})
    void theChosenDetailSurvivesAtATimeThatWouldRevealAllMessages(String detail) {
        browser.one("#axis").click();
        browser.one("#diagram-fold").click();
        browser.one("#diagram-detail [value=" + detail + "]").click();

        assertTheAddressKeepsTheView();
        assertThat(browser.one("#diagram-detail").getDomProperty("value")).isEqualTo(detail);
    }

    @Test
    void theTimelineAndTheChosenGuaranteeSurvive() {
        browser.one("#timeline").sendKeys("++", Keys.LEFT);
        browser.one("#collapse").click();
        browser.one("#guarantees [href='#monotonic-reads']").sendKeys(Keys.ENTER);

        assertTheAddressKeepsTheView();
        assertThat(view().toString()).contains("Show lanes", "monotonic-reads");
    }

    @Test
    void eachOfTwoRecordsAtOneOffsetHasItsAddress() {
        browser.tab("record-events");
        browser.one("#record").sendKeys(Keys.chord(Keys.CONTROL, "a"), "22", Keys.ENTER);
        assertTheAddressKeepsTheView();
        assertThat(browser.text("#traced")).contains("offset 22: vanished-read");

        String other = browser.text("#steps").replaceFirst("(?s).*another record, value (\\d+).*", "$1");
        browser.one("#record-by option:last-child").click();
        browser.one("#record").sendKeys(Keys.chord(Keys.CONTROL, "a"), other, Keys.ENTER);
        assertTheAddressKeepsTheView();
        assertThat(browser.text("#traced")).startsWith("Value " + other).contains("offset 22");
    }

    @Test
    void backAndForwardGoThroughTheViewsThatLinksAndTabsHaveOpened() {
        List<List<?>> views = new ArrayList<>();
        for (String link : List.of("#tab-record-events", "#steps a", "#tab-faults", "#faults a", "#tab-messages")) {
            views.add(view());
            browser.one(link).sendKeys(Keys.ENTER);
        }
        views.add(view());

        for (List<?> earlier : views.reversed().subList(1, views.size())) {
            browser.driver.navigate().back();
            awaitView(earlier);
        }
        for (List<?> later : views.subList(1, views.size())) {
            browser.driver.navigate().forward();
            awaitView(later);
        }
    }

    @Test
    void anAddressThatNamesNothingSaysSoAndStaysText() {
        browser.open(report.toUri() + "#record-events?record=%3Cimg%20src=x%3E&detail=none&partition=none&time=none");

        assertThat(browser.text("#traced")).startsWith("This report has no record with offset <img src=x>");
        browser.tab("messages");
        assertThat(browser.all("#diagram .row")).isNotEmpty();
    }
}
