package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

class HelpTest extends BrowserCase {

    /** Opens a link of the console in its own tab, whose log is checked. */
    private static void follow(String selector) {
        browser.driver().get((String) browser.script("return document.querySelector(arguments[0]).href", selector));
    }

    @Test
    void opens_the_manual_and_finds_the_answer_to_a_question_by_keyboard() {
        browser.open("#/topics");
        browser.awaitTextIn(".side-bar .help", "Help");
        follow(".side-bar .help");
        browser.awaitTextIn("h1", "The manual");

        browser.press("/");
        browser.driver().executeCdpCommand("Input.insertText", Map.of("text", "Why does my disk fill up? " + HOSTILE));
        browser.awaitTextIn(".results li:first-child", "Troubleshooting", "The disk fills up");
        browser.press(Keys.ARROW_DOWN, Keys.ENTER);

        browser.awaitTextIn("h1", "Troubleshooting");
        browser.until(() -> assertThat(browser.texts(":target")).hasSize(1));
    }

    @Test
    void a_failure_leads_to_the_row_that_quotes_it() {
        browser.open("#/topics");
        browser.click("Create topic");
        browser.fill("Name", "no dialect for & " + HOSTILE); // The error repeats the name.
        browser.expectStatus(400);
        browser.click("Create");
        browser.awaitTextIn("dialog .notice", "Look it up in Help");
        follow("dialog .look-up");

        browser.awaitTextIn(".results li:first-child", "Can't connect or log in", "no dialect for");
        assertThat(browser.script("return document.activeElement.value"))
                .asString()
                .contains("& " + HOSTILE);
    }
}
