package dev.millrace.console.browser;

import org.junit.jupiter.api.Test;

class NodesTest extends BrowserCase {
    @Test
    void shows_the_broker_the_quorum_the_worker_and_the_last_hour() {
        browser.open("#/nodes");
        browser.awaitTextIn(
                "table[aria-label=Nodes]", "Up", server.bootstrapServers(), "broker, active controller", "B of ");
        browser.awaitTextIn("table[aria-label=Quorum]", "Leader");
        browser.awaitTextIn("table[aria-label=Workers]", "This node");
        browser.awaitText("The last hour", "Heap", "Of one core");
        browser.clickOn("table[aria-label=Nodes] a");
        browser.fill("Search settings", "log.dirs");
        browser.awaitTextIn("table[aria-label=Settings]", "log.dirs", "Changed");
    }

    @Test
    void says_that_a_node_does_not_exist() {
        browser.open("#/nodes/" + HOSTILE);
        browser.awaitText("The cluster has no node " + HOSTILE);
    }
}
