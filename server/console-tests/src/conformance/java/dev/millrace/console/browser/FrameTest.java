package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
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
    void another_site_can_neither_call_nor_frame_the_console() throws Exception {
        server.createTopic("frame-foreign", 1);
        server.send("frame-foreign", "stays");
        HttpServer site = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        site.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, 0);
            exchange.close();
        });
        site.start();
        browser.expectError(server.url());
        try {
            browser.driver().get("http://127.0.0.1:" + site.getAddress().getPort());
            browser.script("""
                    const [page] = arguments;
                    const frame = document.body.appendChild(Object.assign(document.createElement('iframe'), { src: page }));
                    return Promise.allSettled([
                      new Promise(loaded => frame.onload = loaded),
                      fetch(page + 'api/topics/empty?name=frame-foreign', { method: 'POST', mode: 'no-cors' }),
                    ]).then(() => null);
                    """, server.url() + "/console/");

            browser.driver().switchTo().frame(0);
            assertThat(browser.driver().getPageSource()).doesNotContain("main.js");
        } finally {
            browser.driver().switchTo().defaultContent();
            site.stop(0);
        }
        var partition = new TopicPartition("frame-foreign", 0);
        assertThat(server.admin()
                        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                        .partitionResult(partition)
                        .get()
                        .offset())
                .isZero();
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
