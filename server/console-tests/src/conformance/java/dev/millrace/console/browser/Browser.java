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
import java.util.Map;
import java.util.logging.Level;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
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

    /**
     * Cancels clicks until one reaches the given element. The driver clicks a point, and the element may have moved since it
     * was measured.
     */
    private static final String AIM = """
            const [target] = arguments;
            window.aim?.abort();
            window.aim = new AbortController();
            addEventListener('click', event => {
              if (event.composedPath().includes(target)) return aim.abort();
              event.preventDefault();
              event.stopImmediatePropagation();
            }, { capture: true, signal: aim.signal });
            """;

    /**
     * Runs before each page. Endless animations end, since they are drawn in software. {@code shortenPauses} ends the
     * pauses between two polls after 200 ms; a page that does not poll still shows nothing new.
     */
    private static final String HASTE = """
            {
              const calm = new CSSStyleSheet();
              calm.replaceSync('*, ::before, ::after { animation-iteration-count: 1 !important; }');
              document.adoptedStyleSheets = [calm];

              const { setTimeout: set, clearTimeout: clear } = window;
              const pauses = new Map();
              window.clearTimeout = id => { pauses.delete(id); clear(id); };
              window.setTimeout = (task, ms, ...rest) => {
                if (ms !== 1000 && ms !== 2000) return set(task, ms, ...rest);
                const end = () => { clearTimeout(id); task(...rest); };
                const id = set(end, ms);
                pauses.set(id, { end, dueMs: performance.now() + 200 });
                return id;
              };
              window.shortenPauses = () => [...pauses].forEach(([id, { end, dueMs }]) => pauses.has(id) && dueMs < performance.now() && end());
            }
            """;

    private static final Duration WAIT = Duration.ofSeconds(Long.getLong("browser.wait.s", Patience.LIMIT.toSeconds()));

    private final ChromeDriver driver;
    private final Path downloads;
    private final List<String> expectedErrors = new ArrayList<>();

    private String url;

    /** Whether the loaded console is that of an earlier test. */
    private boolean isLeft;

    Browser(String serverUrl, Path downloads) throws IOException {
        this.url = serverUrl + "/console/";
        this.downloads = Files.createDirectories(downloads).toAbsolutePath();
        this.driver = Chromium.start(this.downloads);
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", HASTE));
    }

    ChromeDriver driver() {
        return driver;
    }

    /** Opens further pages on this server. */
    void useServer(String serverUrl) {
        url = serverUrl + "/console/";
    }

    /** Opens a page, such as {@code #/topics}. The first call of a test loads the console again. */
    void open(String link) {
        requireNoHostileElement();
        if (isLeft && isInConsole()) {
            script("history.replaceState(null, '', arguments[0])", url + link);
            driver.navigate().refresh();
        } else {
            driver.get(url + link);
        }
        isLeft = false;
    }

    private boolean isInConsole() {
        String current = String.valueOf(driver.getCurrentUrl());
        return current.startsWith(url) && !current.startsWith(url + "help/");
    }

    /** Returns the address from its {@code #} on. */
    String link() {
        return (String) script("return location.hash");
    }

    /** Clicks the button, link or checkbox with this text or label. */
    void click(String name) {
        retry(() -> hit(named("button, a, summary, input[type=checkbox], input[type=radio]", name)));
    }

    /** Clicks the first element that a CSS selector finds. */
    void clickOn(String selector) {
        retry(() -> hit(driver.findElement(By.cssSelector(selector))));
    }

    private void hit(WebElement element) {
        script(AIM, element);
        element.click();
        // A page that the click has loaded has no aim.
        assertThat(script("return window.aim?.signal.aborted ?? true"))
                .as("the click has reached its element")
                .isEqualTo(true);
    }

    /** Replaces the text of the field with this label in one step, as a paste does. {@link #press} types single keys. */
    void fill(String label, String text) {
        retry(() -> {
            String select = """
                    const [field] = arguments;
                    field.focus();
                    const selectAll = {key: 'a', [/Mac/.test(navigator.platform) ? 'metaKey' : 'ctrlKey']: true};
                    if (field.isContentEditable) field.dispatchEvent(new KeyboardEvent('keydown', selectAll));
                    else field.select();
                    return field.matches(':focus');
                    """;
            assertThat(script(select, named("input, textarea, [contenteditable]", label)))
                    .as("'%s' has the focus", label)
                    .isEqualTo(true);
        });
        driver.executeCdpCommand("Input.insertText", Map.of("text", text));
    }

    /** Chooses an option by its text. */
    void select(String label, String option) {
        retry(() -> {
            String find = "return [...arguments[0].options].find(each => each.text === arguments[1])";
            Object found = script(find, named("select", label), option);
            assertThat(found).as("the option '%s' of '%s'", option, label).isNotNull();
            ((WebElement) found).click();
        });
    }

    /** Types into the element that has the focus. */
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    private WebElement named(String selector, String name) {
        Object element = script(NAMED, selector, name);
        assertThat(element)
                .as(() -> "'" + name + "' on this page:\n" + text("body"))
                .isNotNull();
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
        retry(() -> assertThat(texts(selector)).isEmpty());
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

    /** Repeats an assertion until it holds. Meanwhile the page's polls pause less. */
    void until(ThrowingRunnable assertion) {
        retry(() -> {
            try {
                assertion.run();
            } catch (AssertionError notYet) {
                script("window.shortenPauses?.()");
                throw notYet;
            }
        });
    }

    private void retry(ThrowingRunnable assertion) {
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
        retry(() -> assertThat(file).isNotEmptyFile());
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

    /** Takes back the errors that the current test has allowed so far. */
    void expectNoErrors() {
        expectedErrors.clear();
    }

    void screenshot(Path file) throws IOException {
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Leaves the page, and fails if it has logged an error or a violation of its policy, or has drawn hostile markup. */
    void finishTest() {
        try {
            requireNoHostileElement();
        } finally {
            leave();
            List<String> errors = driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                    .filter(entry -> entry.getLevel().equals(Level.SEVERE))
                    .map(LogEntry::getMessage)
                    .filter(message -> expectedErrors.stream().noneMatch(message::contains))
                    .toList();
            expectedErrors.clear();
            assertThat(errors).as("errors in the browser's log").isEmpty();
        }
    }

    /** Ends the page's polls. It stays in the console, since Chromium starts a process for each change of the site. */
    private void leave() {
        if (isInConsole()) {
            script("location.hash = '#/between/tests'");
            awaitText("There is no such page");
        } else {
            driver.get("about:blank");
        }
        isLeft = true;
    }

    private void requireNoHostileElement() {
        assertThat(texts("#hostile")).as("elements made of hostile markup").isEmpty();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
