package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationsTest extends BrowserCase {

    private static Shop deploy(String name) throws Exception {
        Shop shop = Shop.create(folder.resolve(name), name, false);
        server.millrace("apply", shop.folder().toString(), "--url", server.url());
        shop.awaitLoad(name);
        browser.until(
                () -> assertThat(server.get("/console/api/pipelines").body()).contains(name));
        browser.open("#/pipelines/" + name);
        return shop;
    }

    /** Confirms the open dialog after its dry run, and waits for the report. */
    private static void confirm(String command, String... report) {
        browser.awaitTextIn("dialog .command", command);
        browser.awaitGone("dialog [type=submit]:disabled");
        browser.clickOn("dialog [type=submit]");
        browser.awaitTextIn("dialog", report);
    }

    @Test
    void takes_a_pipeline_through_each_operation() throws Exception {
        Shop shop = deploy("operated");
        shop.execute("target.db", "UPDATE customers SET name = '" + HOSTILE + "'");

        browser.click("Verify");
        confirm("millrace verify operated", "The verification has failed", "<img id=hostile");
        browser.awaitTextIn(".verification tbody tr:first-child", "customers", "1 different");
        browser.click("Repair");
        confirm("millrace verify operated --repair", "The repair has succeeded");
        browser.click("Close");
        browser.awaitTextIn(".verification", "Passed", "customers\tNone");
        assertThat(shop.column("customers", "name")).containsExactly("Ada");

        shop.execute("target.db", "DELETE FROM customers; DELETE FROM operated_picked");
        browser.click("Reload");
        browser.select("Table", "operateddb.customers");
        confirm("millrace reload operated --table operateddb.customers", "The reload has succeeded");
        browser.click("Close");
        browser.click("Recompute");
        confirm("millrace recompute operated", "The recompute has succeeded");
        browser.click("Close");
        shop.awaitLoad("operated");

        browser.click("Delete");
        browser.click("Purge its data too…");
        browser.fill("Type the name to confirm", "operated");
        confirm("millrace delete operated --purge", "The purge has succeeded", "operateddb.orders");
        browser.click("Close");
        browser.until(() -> assertThat(browser.link()).isEqualTo("#/"));
        assertThat(server.admin().listTopics().names().get()).noneMatch(topic -> topic.startsWith("operated"));
    }

    @Test
    void asks_nothing_more_about_a_pipeline_that_it_deletes() throws Exception {
        server.apply(Map.of(
                "rows.csv", "id\n1\n", "pipeline.yaml", "name: fleeting\nsources: {fleeting: {path: rows.csv}}"));
        browser.until(
                () -> assertThat(server.get("/console/api/pipelines").body()).contains("fleeting"));
        browser.open("#/pipelines/fleeting");

        browser.click("Delete");
        browser.clickOn("dialog .danger");

        browser.awaitTextIn(".toast", "fleeting is deleted");
        assertThat(browser.link()).isEqualTo("#/");
        assertThat(server.get("/console/api/pipelines").body()).doesNotContain("fleeting");
    }

    @Test
    void counts_the_rows_of_a_table_and_not_its_changes() throws Exception {
        deploy("counted");
        server.millrace("reload", "counted", "--yes", "--url", server.url());

        browser.awaitTextIn("[data-node='topic:counteddb.orders']", "2 rows");
    }

    @Test
    void shows_the_tables_of_each_view_and_the_changed_lines_of_its_file() throws Exception {
        Shop shop = Shop.create(folder.resolve("viewed"), "viewed", false);
        Files.writeString(shop.folder().resolve("views.sql"), """
                CREATE VIEW viewed_items AS SELECT id, item FROM orders;
                -- A remark
                CREATE VIEW viewed_names AS SELECT id, name FROM customers;
                """);
        shop.edit("pipeline.yaml", "source: Pick.java", "sql: views.sql");
        server.millrace("apply", shop.folder().toString(), "--settle", "0", "--url", server.url());
        shop.edit("views.sql", "A remark", HOSTILE);
        server.millrace("apply", shop.folder().toString(), "--settle", "0", "--url", server.url());
        browser.until(
                () -> assertThat(server.get("/console/api/pipelines").body()).contains("viewed"));
        browser.open("#/pipelines/viewed");

        browser.click("Lineage");
        browser.until(() -> assertThat(browser.texts(".graph-origins"))
                .containsExactly("from vieweddb.orders", "from vieweddb.customers"));

        browser.click("History");
        browser.until(() -> assertThat(browser.texts(".section:first-child .diff :is(.bad, .good) > :last-child"))
                .containsExactly("-- A remark", "-- " + HOSTILE));
        browser.open("#/jobs/viewed-pick?tab=history");
        browser.awaitText("Revision 1", "CREATE VIEW viewed_items");
        assertThat(browser.text("main")).doesNotContain("plan");
    }

    @Test
    void cancels_a_verification_that_waits_for_its_database() throws Exception {
        Shop shop = deploy("locked");
        try (var source = shop.open("source.db");
                var lock = source.createStatement()) {
            lock.execute("BEGIN EXCLUSIVE");
            browser.click("Verify");
            confirm("millrace verify locked", "Cancel the verification");

            browser.click("Cancel the verification");

            browser.awaitTextIn("dialog", "verify of locked was cancelled");
        }
    }

    @Test
    void a_new_deployment_deletes_the_former_rows_of_mirrors_and_views_and_no_others() throws Exception {
        Shop shop = Shop.create(folder.resolve("swept"), "swept", false);
        Files.writeString(shop.folder().resolve("plain.csv"), "id\n1\n2\n");
        Files.writeString(shop.folder().resolve("pipeline.yaml"), """
                name: swept
                sources:
                  sweptdb: {url: "jdbc:sqlite:source.db", mirror: true}
                  swept_plain: {path: plain.csv, key: id}
                jobs:
                  swept_late: {sql: "SELECT id FROM orders WHERE id > 1"}
                sinks:
                  report: {url: "jdbc:sqlite:target.db", from: [sweptdb, swept_plain, swept_late]}
                """);
        applyAndAwaitIds(shop, "[1, 2] [2] [1, 2]");
        server.millrace("delete", "swept", "--purge", "--yes", "--url", server.url());
        shop.execute("source.db", "DELETE FROM orders WHERE id = 2");
        shop.execute("target.db", "INSERT INTO orders VALUES (9, 'of another writer')");
        shop.edit("plain.csv", "2\n", "3\n");

        applyAndAwaitIds(shop, "[1, 9] [] [1, 2, 3]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kepttenant  | DELETE FROM orders WHERE id = 2; UPDATE customers SET id = 7 | source.db | {}
            keptmoved   | DELETE FROM orders WHERE id = 2           | other.db  | {}
            keptrenamed | DELETE FROM orders WHERE id = 2           | source.db | {table.name.format: all_rows}
            keptrefused | UPDATE orders SET item = 'x' WHERE id = 2 | source.db | {}
            """)
    void former_rows_stay_if_they_may_be_right(String name, String change, String source, String config)
            throws Exception {
        Shop shop = Shop.create(folder.resolve(name), name, false);
        shop.execute("source.db", "UPDATE orders SET item = id; ALTER TABLE customers ADD item text DEFAULT '1'");
        applyAndAwaitSweep(shop, name, "source.db", "{}", List.of());
        List<String> formerTopics = trackedTopics(shop);
        server.millrace("delete", name, "--purge", "--yes", "--url", server.url());
        shop.execute("source.db", change);
        Files.move(shop.folder().resolve("source.db"), shop.folder().resolve(source));

        applyAndAwaitSweep(shop, name, source, config, formerTopics);

        assertThat(shop.column("orders", "id")).contains("1", "2");
        assertThat(shop.column("customers", "id")).contains("1");
    }

    private static void applyAndAwaitSweep(
            Shop shop, String name, String source, String config, List<String> formerTopics) throws Exception {
        Files.writeString(shop.folder().resolve("pipeline.yaml"), """
                name: %1$s
                errors: {tolerance: all}
                sources:
                  %1$sdb: {url: "jdbc:sqlite:%2$s", mirror: true}
                sinks:
                  report: {url: "jdbc:sqlite:target.db", where: "int(value.item) > 0", config: %3$s}
                """.formatted(name, source, config));
        server.millrace("apply", shop.folder().toString(), "--settle", "0", "--url", server.url());
        await().ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> assertThat(trackedTopics(shop)).hasSize(2).noneMatch(formerTopics::contains));
    }

    private static List<String> trackedTopics(Shop shop) throws SQLException {
        return shop.column("millrace_sink_offsets WHERE connector LIKE 'input of %'", "topic");
    }

    private static void applyAndAwaitIds(Shop shop, String ofMirrorViewAndCopy) throws Exception {
        server.millrace("apply", shop.folder().toString(), "--url", server.url());
        await().ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> assertThat(shop.column("orders", "id") + " " + shop.column("swept_late", "id")
                                + " " + shop.column("swept_plain", "id"))
                        .isEqualTo(ofMirrorViewAndCopy));
    }
}
