package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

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
    void jumps_to_a_topic_by_keyboard() throws Exception {
        server.createTopic("frame-jump", 1);
        browser.open("#/nothing");
        browser.awaitText("There is no such page");

        browser.driver().findElement(By.tagName("body")).sendKeys(Keys.chord(Keys.CONTROL, "k"));
        browser.fill("Name", "frame-ju");
        browser.awaitTextIn("[aria-selected=true]", "frame-jump", "Topic");
        browser.press(Keys.ENTER);

        browser.awaitTextIn("h1", "frame-jump");
        assertThat(browser.link()).isEqualTo("#/topics/frame-jump");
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

    @Test
    void a_node_without_a_worker_says_so_and_the_page_keeps_its_figures_after_the_node_ends() throws Exception {
        String registry = server.url().replace("://", "://ada:" + Server.SECRET + "-url@") + "/nothing";
        try (var broker = new Server(
                folder.resolve("broker"), "process.roles=broker,controller", "schema.registry.url=" + registry)) {
            browser.expectError(broker.url());
            browser.driver().get(broker.url());
            browser.awaitText("This node has no Connect worker");

            browser.click("Schemas");
            browser.awaitText(server.url() + "/nothing");
            assertThat(browser.text("body")).doesNotContain(Server.SECRET);

            broker.createTopic("frame-alone", 1);
            browser.click("Topics");
            browser.awaitText("frame-alone");
        }
        browser.awaitText("The server does not answer", "Last updated", "frame-alone");
    }
}
