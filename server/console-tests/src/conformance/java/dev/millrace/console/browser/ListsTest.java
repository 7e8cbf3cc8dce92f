package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;

/** The search, the order and the pages that all lists share. */
class ListsTest extends BrowserCase {

    private static final String FIRST = "tbody tr:first-child";

    @Test
    void keeps_the_search_the_order_and_the_page_in_the_address() throws Exception {
        List<String> names =
                IntStream.rangeClosed(10, 61).mapToObj(i -> "paged-" + i).toList();
        server.admin()
                .createTopics(names.stream()
                        .map(name -> new NewTopic(name, name.equals("paged-33") ? 2 : 1, (short) 1))
                        .toList())
                .all()
                .get();
        try {
            browser.open("#/topics");
            browser.awaitText("Partitions");
            browser.press("/paged-");
            browser.awaitText("1–50 of 52");
            browser.click("Next page");
            browser.awaitTextIn(FIRST, "paged-60");
            browser.driver().navigate().refresh();
            browser.awaitText("51–52 of 52");

            browser.click("Partitions");
            browser.awaitTextIn(FIRST, "paged-33");
            assertThat(browser.link()).isEqualTo("#/topics?q=paged-&sort=-partitions");

            browser.open("#/topics?q=paged-&page=3");
            browser.click("First page");
            browser.awaitTextIn(FIRST, "paged-10");
            browser.fill("Search topics", HOSTILE);
            browser.awaitText("No matches", HOSTILE);
        } finally {
            server.admin().deleteTopics(names).all().get();
        }
    }
}
