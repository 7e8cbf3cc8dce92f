package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FrameTest extends BrowserCase {

    @Test
    void leads_a_browser_from_the_root_to_the_console() {
        browser.driver().get(server.url());

        browser.awaitTextIn(".brand", "Millrace");
        assertThat(browser.driver().getCurrentUrl()).startsWith(server.url() + "/console/");
    }

    @Test
    void says_that_an_address_has_no_page() {
        browser.open("#/no/such/page/%/" + HOSTILE);

        browser.awaitText("There is no such page");
    }

    @Test
    void keeps_the_chosen_theme() {
        browser.open("#/nothing");
        browser.click("Dark theme");
        browser.driver().navigate().refresh();

        assertThat(browser.script("return getComputedStyle(document.body).colorScheme"))
                .isEqualTo("dark");
        browser.click("Light theme");
    }
}
