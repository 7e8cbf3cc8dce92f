package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TopicsTest extends BrowserCase {
    @Test
    void lists_topics_with_their_records_and_hides_internal_ones() throws Exception {
        server.createTopic("listed-orders", 3);
        server.createTopic("listed-counts-changelog", 1);
        server.send("listed-orders", "a", "b");
        browser.open("#/topics?q=LISTED-");
        browser.awaitTextIn("tbody", "listed-orders\t3\t1\t2\t");
        assertThat(browser.text("tbody")).doesNotContain("changelog");
        browser.click("Internal topics");
        browser.awaitTextIn("tbody", "listed-counts-changelog");
    }

    @Test
    void creates_changes_empties_and_deletes_a_topic() throws Exception {
        browser.open("#/topics");
        browser.click("Create topic");
        browser.fill("Name", "life");
        browser.fill("Partitions", "2");
        browser.fill("Settings", "retention.ms = 7200000");
        browser.awaitText("millrace topics create life --partitions 2 --set retention.ms=7200000");
        browser.click("Create");
        browser.awaitTextIn("h1", "life");
        server.send("life", "a", "b", "c");

        browser.open("#/topics/life?tab=settings");
        browser.awaitTextIn("tbody tr:first-child", "retention.ms", "7200000", "Changed");
        browser.click("Change max.message.bytes");
        browser.fill("Value", "5000");
        browser.click("Save");
        browser.awaitTextIn("tbody tr:first-child", "max.message.bytes", "5000", "Changed");
        browser.click("Change max.message.bytes");
        browser.click("Use the default");
        browser.click("Save");
        browser.awaitTextIn("tbody tr:first-child", "retention.ms");

        browser.open("#/topics/life?tab=partitions");
        browser.click("Add partitions");
        browser.fill("Partitions in all", "4");
        browser.click("Add");
        browser.until(() -> assertThat(browser.texts("tbody tr")).hasSize(4));
        browser.awaitTextIn(".tile:first-child", "3");

        browser.click("Empty");
        browser.awaitText("This deletes 3 records", "millrace topics empty life");
        browser.fill("Type the name to confirm", "life");
        browser.click("Empty the topic");
        browser.awaitTextIn(".tile:first-child", "0");

        browser.click("Delete");
        browser.fill("Type the name to confirm", "life");
        browser.expectStatus(404);
        browser.click("Delete the topic");
        browser.awaitTextIn("h1", "Topics");
        assertThat(server.admin().listTopics().names().get()).doesNotContain("life");
    }

    @Test
    void shows_refusals_with_markup_as_text() {
        browser.expectStatus(404);
        browser.expectStatus(400);
        browser.open("#/topics/" + HOSTILE);
        browser.awaitText("no topic " + HOSTILE);
        browser.open("#/topics");
        browser.click("Create topic");
        browser.fill("Name", HOSTILE);
        browser.click("Create");
        browser.awaitTextIn("dialog .notice", "could not create topic " + HOSTILE);
    }
}
