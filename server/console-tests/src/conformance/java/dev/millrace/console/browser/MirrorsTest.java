package dev.millrace.console.browser;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MirrorsTest extends BrowserCase {

    @Test
    void shows_the_phases_and_the_delay_and_keeps_the_warning_of_a_deletion() throws Exception {
        Path files = server.write(Map.of("secrets", "user=ada"));
        String url = "jdbc:sqlite:" + files.resolve("shop.db");
        try (var shop = DriverManager.getConnection(url);
                var statement = shop.createStatement()) {
            statement.executeUpdate("CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders VALUES (1)");
        }
        server.apply(Map.of("pipeline.yaml", """
        name: mirrored
        sources:
          depot: {url: "%s", mirror: true, follow: true, config: {connection.user: "${file:%s:user}"}}
        """.formatted(url, files.resolve("secrets"))));

        browser.open("#/pipelines/mirrored?part=mirrored-depot");
        browser.awaitTextIn(".node-panel", "Delay", "1 compared");
        browser.click("Open the source");
        browser.awaitText("Delay", "depot.orders", "Compared");

        Files.delete(files.resolve("secrets"));
        browser.expectStatus(404); // A poll may arrive before the answer to the deletion.
        browser.click("Delete");
        browser.clickOn("dialog .danger");
        browser.awaitTextIn(".toast.warn", "drop them by hand");
        browser.click("Dismiss");
        browser.awaitGone(".toast.warn");
    }
}
