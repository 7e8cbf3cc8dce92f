package dev.millrace.console.browser;

import org.junit.jupiter.api.Test;

class LastHourTest extends BrowserCase {

    @Test
    void the_page_of_nodes_charts_the_serving_node() {
        browser.open("#/nodes");

        browser.awaitText("Heap");
        browser.awaitText("Of one core");
    }
}
