package io.sunder.harness.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.sunder.harness.report.HtmlTemplates;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/** A headless Chromium from the PATH. */
public final class Browser implements AutoCloseable {
    public final ChromeDriver driver;

    /** Starts the browser, or skips the test if none is installed. The nightly tier installs one. */
    public Browser() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(onPath("chromium", "chromium-browser", "google-chrome"))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP * ~NOTFOUND");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");
        }
        options.setCapability("goog:loggingPrefs", Map.of("browser", "WARNING"));
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(onPath("chromedriver"))
                        .build(),
                options);
        driver.manage().timeouts().scriptTimeout(Duration.ofMinutes(5));
    }

    private static File onPath(String... names) {
        return Stream.of(names)
                .flatMap(name -> Stream.of(System.getenv("PATH").split(":", -1)).map(folder -> new File(folder, name)))
                .filter(File::canExecute)
                .findFirst()
                .orElseGet(() -> {
                    String why = "the pages are not tested in a browser: no " + names[0]
                            + " on the PATH (Debian: chromium-driver)";
                    System.err.println("skipped: " + why);
                    return Assumptions.abort(why);
                });
    }

    public void open(Path page) {
        open(page.toUri().toString());
    }

    /** Loads a report anew, even if only the fragment of the address differs from the current one. */
    public void open(String address) {
        driver.get("about:blank");
        driver.get(address);
        awaitDrawn();
    }

    public void awaitDrawn() {
        await().atMost(Duration.ofSeconds(30)).pollInSameThread().until(() -> {
            assertEquals(List.of(), errors());
            return !all("body[data-ready]").isEmpty();
        });
    }

    public void screen(int width, String scheme) {
        screen(width, 1000, scheme);
    }

    public void screen(int width, int height, String scheme) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Opens the tab of the run report whose panel has the given id. */
    public void tab(String id) {
        one("#tab-" + id).sendKeys(Keys.ENTER);
    }

    /** Saves the window as {@code target/screenshots/NAME.png}, for people to look at. */
    public void screenshot(String name) throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(directory.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Returns the text of each matching element, also of those that are scrolled out of view. */
    public List<String> texts(String selector) {
        List<?> texts = (List<?>) driver.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(node => node.textContent)", selector);
        return texts.stream().map(String::valueOf).toList();
    }

    public WebElement one(String selector) {
        return driver.findElement(By.cssSelector(selector));
    }

    public List<WebElement> all(String selector) {
        return driver.findElements(By.cssSelector(selector));
    }

    public String text(String selector) {
        return one(selector).getText();
    }

    /** Returns whether the centre of an element is in the window, and not covered by another element. */
    public boolean isOnTop(WebElement element) {
        return Boolean.TRUE.equals(driver.executeScript("""
                const {x, y, width, height} = arguments[0].getClientRects()[0];
                return arguments[0].contains(document.elementFromPoint(x + width / 2, y + height / 2));
                """, element));
    }

    /** Presses keys, on whatever has the focus. */
    public void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Clicks on a pixel of a canvas that has the given colour. */
    void clickOn(String canvas, int red, int green, int blue) {
        List<?> place = (List<?>) driver.executeScript("""
                const [canvas, ...colour] = arguments;
                canvas.scrollIntoView({block: 'end'});
                const {data} = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
                const pixel = data.findIndex((_, i) => i % 4 === 0 && colour.every((part, j) => data[i + j] === part)) / 4;
                const {left, top} = canvas.getBoundingClientRect();
                return pixel < 0 ? [] : [left + pixel % canvas.width + 3, top + pixel / canvas.width + 3];
                """, one(canvas), red, green, blue);
        assertFalse(place.isEmpty(), "nothing has that colour");
        new Actions(driver)
                .moveToLocation(((Number) place.get(0)).intValue(), ((Number) place.get(1)).intValue())
                .click()
                .perform();
    }

    /**
     * Returns what axe-core finds wrong with the page, in the light and the dark scheme, and in each of its tabs.
     */
    public List<String> accessibilityViolations(int width) {
        driver.executeScript(HtmlTemplates.resource("/axe.min.js"));
        List<String> violations = new ArrayList<>();
        for (String scheme : List.of("light", "dark")) {
            screen(width, scheme);
            List<?> found = (List<?>) driver.executeScript("""
                    return (async () => {
                      const found = [];
                      const tabs = [...document.querySelectorAll('.tab-list a')];
                      for (const tab of tabs.length ? tabs : [undefined]) {
                        tab?.click();
                        document.querySelectorAll('details').forEach(part => part.open = true);
                        const {violations} = await axe.run({resultTypes: ['violations']});
                        violations.forEach(({id, nodes}) => found.push(`${tab?.id ?? ''} ${id}: ${nodes[0].html} ${nodes[0].failureSummary}`));
                      }
                      return found;
                    })();
                    """);
            found.forEach(violation -> violations.add(scheme + " " + violation));
        }
        return violations;
    }

    /** Returns the console messages since the last call. */
    public List<String> errors() {
        return driver.manage().logs().get("browser").getAll().stream()
                .map(Object::toString)
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
