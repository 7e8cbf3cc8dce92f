package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

class KeyboardTest extends BrowserCase {

    @Test
    void arrows_move_between_tabs_and_back_returns_to_the_previous_one() throws Exception {
        server.createTopic("keyboard-tabs", 1);
        browser.open("#/topics/keyboard-tabs");
        focus("[role=tab][aria-selected=true]");

        browser.press(Keys.ARROW_RIGHT, Keys.ARROW_RIGHT, Keys.ENTER);
        browser.awaitTextIn("[role=tabpanel]", "No groups");

        browser.driver().navigate().back();
        browser.awaitTextIn("[role=tab][aria-selected=true]", "Records");
    }

    @Test
    void arrows_move_between_records_and_a_closed_record_returns_the_focus() throws Exception {
        server.createTopic("keyboard-rows", 1);
        server.send("keyboard-rows", "oldest", "middle", "newest");
        browser.open("#/topics/keyboard-rows");
        browser.awaitText("oldest");
        focus("tbody tr[tabindex='0']");

        browser.press(Keys.ARROW_DOWN, Keys.ENTER);
        browser.awaitTextIn("dialog", "Record 0:1", "middle");
        browser.press(Keys.ESCAPE);
        browser.awaitGone("dialog");

        assertThat(focused()).contains("middle");
    }

    @Test
    void a_refused_action_leaves_the_focus_on_its_button() {
        browser.open("#/topics");
        browser.click("Create topic");
        browser.fill("Name", "no blanks");
        browser.expectStatus(400);
        focus("dialog [type=submit]:enabled");

        browser.press(Keys.ENTER);

        browser.awaitTextIn("dialog footer", "could not create topic");
        assertThat(focused()).isEqualTo("Create");
    }

    private static void focus(String selector) {
        browser.until(() -> browser.script("document.querySelector(arguments[0]).focus()", selector));
    }

    private static String focused() {
        return (String) browser.script("return document.activeElement.innerText");
    }
}
