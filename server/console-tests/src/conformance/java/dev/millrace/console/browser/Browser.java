package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Uses the console as a person does. Each step waits for its element, and finds it again if polling has replaced it. */
final class Browser implements AutoCloseable {

    /** Returns the usable element with a name: within an open dialog, else preferably within the page. */
    private static final String NAMED = """
            const [selector, name] = arguments;
            const dialog = [...document.querySelectorAll('dialog[open]')].pop();
            const names = e => [e.ariaLabel, e.innerText, e.labels?.[0]?.innerText, e.firstChild?.textContent];
            return (dialog ? [dialog] : [document.querySelector('main'), document])
              .flatMap(scope => [...scope?.querySelectorAll(selector) ?? []])
              .find(e => e.checkVisibility() && !e.disabled && names(e).some(each => each?.trim() === name));
            """;

    private static final Duration WAIT = Duration.ofSeconds(Long.getLong("browser.wait.s", Patience.LIMIT.toSeconds()));

    private final ChromeDriver driver;
    private final String url;
    private final Path downloads;
    private final List<String> expectedErrors = new ArrayList<>();

    Browser(String serverUrl, Path downloads) throws IOException {
        this.url = serverUrl + "/console/";
        this.downloads = Files.createDirectories(downloads).toAbsolutePath();
        this.driver = Chromium.start(this.downloads);
    }

    ChromeDriver driver() {
        return driver;
    }

    /** Opens a page, such as {@code #/topics}. */
    void open(String link) {
        requireNoHostileElement();
        driver.get(url + link);
    }

    /** Returns the address from its {@code #} on. */
    String link() {
        return (String) script("return location.hash");
    }

    /** Clicks the button, link or checkbox with this text or label. */
    void click(String name) {
        until(() -> named("button, a, summary, input[type=checkbox], input[type=radio]", name)
                .click());
    }

    /** Clicks the first element that a CSS selector finds. */
    void clickOn(String selector) {
        until(() -> driver.findElement(By.cssSelector(selector)).click());
    }

    /** Replaces the text of the field with this label. */
    void fill(String label, String text) {
        until(() -> named("input, textarea", label).sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE, text));
    }

    /** Chooses an option by its text. */
    void select(String label, String option) {
        until(() -> {
            List<WebElement> options = named("select", label).findElements(By.tagName("option"));
            assertThat(options).extracting(WebElement::getText).contains(option);
            options.stream().filter(each -> each.getText().equals(option)).forEach(WebElement::click);
        });
    }

    /** Types into the element that has the focus. */
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    private WebElement named(String selector, String name) {
        Object element = script(NAMED, selector, name);
        assertThat(element).as("'%s' on this page:%n%s", name, text("body")).isNotNull();
        return (WebElement) element;
    }

    /** Waits until the page shows all these texts. */
    void awaitText(String... texts) {
        awaitTextIn("body", texts);
    }

    void awaitTextIn(String selector, String... texts) {
        until(() -> assertThat(text(selector)).contains(texts));
    }

    /** Waits until a selector finds nothing. */
    void awaitGone(String selector) {
        until(() -> assertThat(texts(selector)).isEmpty());
    }

    /** Returns the texts of all elements that a selector finds, at one moment. A table's row has tabs between its cells. */
    List<String> texts(String selector) {
        var texts = (List<?>) script(
                "return [...document.querySelectorAll(arguments[0])].map(e => e.innerText ?? e.textContent)", selector);
        return texts.stream().map(String::valueOf).toList();
    }

    String text(String selector) {
        return String.join("\n", texts(selector));
    }

    Object script(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Repeats an assertion until it holds. */
    void until(ThrowingRunnable assertion) {
        await().atMost(WAIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .untilAsserted(assertion);
    }

    /** Waits for a downloaded file, and returns its text. */
    String downloaded(String name) throws IOException {
        Path file = downloads.resolve(name);
        until(() -> assertThat(file).isNotEmptyFile());
        String text = Files.readString(file);
        Files.delete(file);
        return text;
    }

    /** Lets the current test pass although requests get this status, which the browser logs as an error. */
    void expectStatus(int status) {
        expectError("the server responded with a status of " + status);
    }

    /** Lets the current test pass although the browser logs errors with this text. */
    void expectError(String text) {
        expectedErrors.add(text);
    }

    void screenshot(Path file) throws IOException {
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Leaves the page, and fails if it has logged an error or a violation of its policy, or has drawn hostile markup. */
    void finishTest() {
        try {
            requireNoHostileElement();
        } finally {
            driver.get("about:blank");
            List<String> errors = driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                    .filter(entry -> entry.getLevel().equals(Level.SEVERE))
                    .map(LogEntry::getMessage)
                    .filter(message -> expectedErrors.stream().noneMatch(message::contains))
                    .toList();
            expectedErrors.clear();
            assertThat(errors).as("errors in the browser's log").isEmpty();
        }
    }

    private void requireNoHostileElement() {
        assertThat(texts("#hostile")).as("elements made of hostile markup").isEmpty();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
