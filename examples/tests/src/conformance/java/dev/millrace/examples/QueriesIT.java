package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.translate.QueryPlans;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class QueriesIT {
    /** Groups with null among them, and equal rows without a key. */
    private static final Map<String, String> VIEWS = Map.of(
            "totals",
            "SELECT country, count(*) AS n, max(amount) AS top FROM orders o LEFT JOIN customers c ON c.id = o.customer GROUP BY country",
            "amounts",
            "SELECT amount FROM orders WHERE customer NOT IN (SELECT customer FROM blocked)");

    private static final String PIPELINE = """
            name: shop
            sources:
              db: {url: "jdbc:sqlite:shop.db?busy_timeout=60000", mirror: true, follow: true, every: 1ms}
            jobs:
              views: {sql: views.sql}
            sinks:
              report: {url: "jdbc:sqlite:report.db", from: views}
            """;

    private static final String REVISION = ",\\\\?\"revision\\\\?\":1";

    @TempDir
    Path folder;

    private final Random random = new Random(1);
    private final Map<String, String> views = new TreeMap<>(VIEWS);
    private Terminal terminal;

    @BeforeEach
    void unpack() throws IOException {
        terminal = new Terminal(folder);
    }

    @AfterEach
    void endCommands() throws IOException {
        terminal.close();
    }

    private String url(String database) {
        return "jdbc:sqlite:" + folder.resolve(database + ".db");
    }

    private void createShop() throws IOException {
        Sql.execute(url("shop"), """
                CREATE TABLE customers (id INTEGER PRIMARY KEY, country TEXT);
                CREATE TABLE orders (id INTEGER PRIMARY KEY, customer INTEGER, amount INTEGER);
                CREATE TABLE blocked (customer INTEGER);
                INSERT INTO customers VALUES (0, 'DE'), (1, 'JP'), (2, NULL), (3, 'DE')""");
        change();
        Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE);
        writeViews();
    }

    private void writeViews() throws IOException {
        Files.write(
                folder.resolve("views.sql"),
                views.keySet().stream()
                        .map(name -> "CREATE VIEW " + name + " AS " + views.get(name) + ";")
                        .toList());
    }

    private void change() {
        Sql.execute(url("shop"), """
                DELETE FROM orders WHERE id %% 7 = %d;
                UPDATE customers SET country = nullif('C%d', 'C0') WHERE id = %d;
                DELETE FROM blocked;
                INSERT INTO blocked VALUES (%d);
                WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 40)
                INSERT INTO orders (customer, amount) SELECT i %% 5, i %% %d FROM n""".formatted(
                random.nextInt(7), random.nextInt(3), random.nextInt(4), random.nextInt(5), 2 + random.nextInt(9)));
    }

    private void assertTargetEqualsTheDatabasesAnswer() {
        views.forEach((name, query) -> {
            assertThat(Sql.rows(url("report"), "SELECT 1 FROM sqlite_master WHERE name = '" + name + "'"))
                    .isNotEmpty();
            String columns = name.equals("totals") ? "*" : "amount";
            assertThat(Sql.rows(url("report"), "SELECT " + columns + " FROM " + name))
                    .containsExactlyInAnyOrderElementsOf(Sql.rows(url("shop"), query));
        });
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void views_over_a_mirror_equal_the_databases_answer_through_kills() throws IOException {
        createShop();
        for (int start = 0; start < 2; start++) {
            try (Command run = terminal.start("bin/millrace run pipeline.yaml")) {
                for (int round = 0; round < 3; round++) {
                    run.awaitResult(this::assertTargetEqualsTheDatabasesAnswer);
                    change();
                }
            }
        }
    }

    @Test
    void describe_shows_the_largest_stores_with_their_views() throws IOException {
        createShop();
        try (var server = new LocalServer(folder)) {
            server.run("apply " + folder.resolve("pipeline.yaml"));

            for (String name : List.of("shop", "shop-views")) {
                await().untilAsserted(() -> assertThat(server.run("describe " + name))
                        .containsPattern(
                                "largest stores +size +for\n[ -]+\n( +shop-views-\\S+-changelog +[\\d.]+ k?B +\\w.*\n){5}(?! +shop-views-)")
                        .containsPattern("-table-\\d-changelog .* amounts, totals\n"));
            }
            assertThat(server.run("describe shop-report")).doesNotContain("largest stores");
        }
    }

    @Test
    void a_worker_that_runs_no_code_takes_a_changed_query_and_its_rollback_only_with_recompute() throws IOException {
        createShop();
        try (var server = new LocalServer(folder, Map.of("connect.job.code.allow", "never"))) {
            String apply = "apply " + folder.resolve("pipeline.yaml");
            server.run(apply);
            await().untilAsserted(this::assertTargetEqualsTheDatabasesAnswer);

            views.put("amounts", "SELECT amount FROM orders WHERE amount > 1");
            writeViews();
            assertThat(server.run(1, apply)).contains("--recompute");
            server.run(apply + " --recompute --yes");
            await().untilAsserted(this::assertTargetEqualsTheDatabasesAnswer);

            views.putAll(VIEWS);
            server.run("rollback shop --recompute --yes");
            change();
            await().untilAsserted(this::assertTargetEqualsTheDatabasesAnswer);
        }
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_changed_type_marks_its_readers_until_the_advised_command_plans_them_again() throws IOException {
        createShop();
        views.put("countries", "SELECT DISTINCT country FROM customers");
        writeViews();
        String checks =
                "checks: {large: SELECT id FROM orders WHERE amount > 99, nameless: SELECT id FROM customers WHERE country = ''}";
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE + checks);
        try (var server = new LocalServer(folder)) {
            server.run("apply " + file);
            await().untilAsserted(() ->
                    assertThat(server.run("describe shop")).containsPattern("amounts +shop-report +current"));

            rebuildOrders("amount DECIMAL(12,2)");
            await().untilAsserted(() -> assertThat(server.run("describe shop"))
                    .containsPattern("amounts +shop-report +incomplete")
                    .containsPattern("countries +shop-report +current")
                    .containsPattern("check large +shop-checks +incomplete")
                    .containsPattern("check nameless +shop-checks +current"));
            assertThat(server.run(1, "verify shop"))
                    .contains("column amount of db.orders has changed from bigint to numeric(12,2)")
                    .contains("run millrace recompute shop-views", "run millrace recompute shop-checks");

            server.run("recompute shop-views --yes");
            server.run("recompute shop-checks --yes");
            await().untilAsserted(() -> server.run("get shop --exit-code"));
            assertThat(server.run("diff " + file)).contains("no changes");
            server.run("verify shop");

            Files.writeString(file, PIPELINE + checks.replace("99", "98"));
            assertThat(server.run("diff " + file)).contains("98").doesNotContain("--recompute");
        }
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_server_plans_a_dbt_project_again_without_its_manifest() throws IOException {
        createShop();
        for (String name : List.of("target/manifest.json", "seeds/regions.csv")) {
            Files.createDirectories(folder.resolve(name).getParent());
            String text =
                    Files.readString(terminal.resolve("examples/dbt-project").resolve(name));
            Files.writeString(
                    folder.resolve(name),
                    text.replace("customer_id", "customer").replace("amount = 0", "true"));
        }
        Path file = Files.writeString(
                folder.resolve("pipeline.yaml"), PIPELINE.replace("sql: views.sql", "dbt: target/manifest.json"));
        try (var server = new LocalServer(folder)) {
            server.run("apply " + file);
            Files.delete(folder.resolve("target/manifest.json"));
            await().untilAsserted(() -> server.run("get shop --exit-code"));

            rebuildOrders("amount DECIMAL(12,2)");
            await().untilAsserted(() ->
                    assertThat(server.run("describe shop")).containsPattern("sales +shop-report +incomplete"));
            server.run("recompute shop-views --yes");

            await().untilAsserted(() -> assertThat(server.run("describe shop"))
                    .containsPattern("sales +shop-report +current")
                    .containsPattern("check free_orders +shop-checks +current")
                    .containsOnlyOnce("check free_orders has"));
            server.run("verify shop");
        }
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void recompute_gives_a_deployed_job_of_an_earlier_release_the_plan_of_this_one() throws IOException {
        createShop();
        // Only the plan tells the order of a file's columns.
        Files.writeString(folder.resolve("codes.csv"), "code,label\n1,a\n");
        Files.writeString(
                folder.resolve("pipeline.yaml"), PIPELINE.replace("jobs:", "  codes: {path: codes.csv}\njobs:"));
        Files.writeString(
                folder.resolve("views.sql"),
                "CREATE VIEW labels AS SELECT label FROM codes; CREATE VIEW whole AS SELECT * FROM codes;",
                StandardOpenOption.APPEND);
        try (var server = new LocalServer(folder)) {
            server.run("apply " + folder.resolve("pipeline.yaml"));
            Map<String, String> config = new HashMap<>(server.connectWorker().config("shop-views"));
            String plan = config.get(SqlJob.PLAN_SETTING);
            config.put("name", "shop-views");
            config.put(SqlJob.PLAN_SETTING, SqlJob.json(withOwnScans(PlanJson.read(plan))));
            server.connectWorker().put("shop-views", config);
            assertThat(server.connectWorker().config("shop-views")).doesNotContainEntry(SqlJob.PLAN_SETTING, plan);

            server.run("recompute shop-views --yes");

            assertThat(server.connectWorker().config("shop-views")).containsEntry(SqlJob.PLAN_SETTING, plan);
            await().untilAsserted(this::assertTargetEqualsTheDatabasesAnswer);
        }
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void recompute_gives_a_run_of_an_earlier_release_the_plan_of_this_one() throws IOException {
        createShop();
        Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE.replace(", follow: true, every: 1ms", ""));
        terminal.run("bin/millrace run pipeline.yaml");
        Path kept = folder.resolve("data/shop/.millrace-descriptions");
        Files.writeString(kept, ofEarlierRelease(Files.readString(kept)));

        terminal.run("bin/millrace recompute pipeline.yaml --yes");

        assertThat(kept).content().containsPattern(REVISION);
        assertTargetEqualsTheDatabasesAnswer();
    }

    /** Returns a plan of the first revision, in which each view of the file has a scan of its own. */
    private static QueryPlan withOwnScans(QueryPlan plan) {
        List<QueryPlan.View> views = new ArrayList<>();
        for (QueryPlan.View view : plan.views()) {
            Table read = QueryPlans.tablesOf(view.root()).getFirst();
            Node root = read.topic().equals("codes")
                    ? new Node.Scan(read.withColumns(view.result().columns()))
                    : view.root();
            views.add(new QueryPlan.View(view.result(), root));
        }
        return new QueryPlan(views, null, 1, 0, null);
    }

    private static String ofEarlierRelease(String plan) {
        assertThat(plan).containsPattern(REVISION);
        return plan.replaceAll(REVISION, "");
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_query_that_lacks_a_column_is_refused_before_anything_is_cleared() throws IOException {
        createShop();
        try (var server = new LocalServer(folder)) {
            String apply = "apply " + folder.resolve("pipeline.yaml");
            server.run(apply);
            await().untilAsserted(this::assertTargetEqualsTheDatabasesAnswer);

            rebuildOrders("price INTEGER");
            assertThat(server.run(1, "recompute shop --yes")).contains("no column 'amount'");

            views.replaceAll((name, query) ->
                    query.replace("max(amount)", "max(price)").replace("SELECT amount", "SELECT price AS amount"));
            writeViews();
            server.run(apply + " --recompute --yes");
            assertThat(server.run(1, "rollback shop --recompute --yes")).contains("no column 'amount'");

            Sql.execute(url("shop"), "UPDATE orders SET price = price + 1");
            await().untilAsserted(this::assertTargetEqualsTheDatabasesAnswer);
        }
    }

    /** SQLite can't alter a column's type. */
    private void rebuildOrders(String lastColumn) {
        Sql.execute(url("shop"), """
                BEGIN;
                CREATE TABLE next (id INTEGER PRIMARY KEY, customer INTEGER, %s);
                INSERT INTO next SELECT * FROM orders;
                DROP TABLE orders;
                ALTER TABLE next RENAME TO orders;
                COMMIT""".formatted(lastColumn));
    }

    @Test
    void a_target_follows_a_file_that_gets_its_first_decimal_and_then_loses_its_rows() throws IOException {
        Files.writeString(folder.resolve("pipeline.yaml"), """
                name: shop
                sources:
                  orders: {path: orders.csv, key: id, mirror: true}
                jobs:
                  amounts: {sql: "SELECT id, sum(amount) AS amount FROM orders GROUP BY id"}
                sinks:
                  report: {url: "jdbc:sqlite:report.db", from: amounts}
                """);
        runWithOrders("1,5\n2,7\n");

        assertThat(runWithOrders("1,5.25\n2,7\n")).contains("orders.amount was bigint and is numeric");
        assertThat(Sql.rows(url("report"), "SELECT id FROM amounts WHERE amount + 0 IN (5.25, 7)"))
                .hasSize(2);

        assertThat(runWithOrders("")).doesNotContain("computes its results again");
        assertThat(Sql.rows(url("report"), "SELECT id FROM amounts")).isEmpty();
    }

    @Test
    void a_run_follows_a_file_from_its_header_to_its_first_decimal_and_keeps_the_users_index() throws IOException {
        Files.writeString(folder.resolve("pipeline.yaml"), """
                name: shop
                sources:
                  orders: {path: orders.csv, follow: true}
                jobs:
                  largest: {sql: "SELECT max(amount) AS amount FROM orders"}
                sinks:
                  report: {url: "jdbc:sqlite:report.db", from: largest}
                """);
        Path orders = Files.writeString(folder.resolve("orders.csv"), "id,amount\n");
        Command run = terminal.start("bin/millrace run pipeline.yaml");
        run.awaitOutput("server ready");

        Files.writeString(orders, "1,9\n2,10\n", StandardOpenOption.APPEND);
        run.awaitResult(() -> assertLargestIs("10"));
        Sql.execute(url("report"), "CREATE INDEX mine ON largest (amount)");
        Files.writeString(orders, "3,10.25\n", StandardOpenOption.APPEND);
        run.awaitResult(() -> assertLargestIs("10.25"));

        assertThat(Sql.rows(url("report"), "SELECT 1 FROM sqlite_master WHERE name = 'mine'"))
                .hasSize(1);
    }

    private void assertLargestIs(String amount) {
        assertThat(Sql.rows(url("report"), "SELECT 1 FROM sqlite_master WHERE name = 'largest'"))
                .isNotEmpty();
        assertThat(Sql.rows(url("report"), "SELECT 1 FROM largest WHERE amount + 0 = " + amount))
                .hasSize(1);
    }

    private String runWithOrders(String rows) throws IOException {
        Files.writeString(folder.resolve("orders.csv"), "id,amount\n" + rows);
        return terminal.run("bin/millrace run pipeline.yaml");
    }

    @Test
    void the_live_view_follows_a_file_as_its_page_says() throws IOException {
        Path example = terminal.resolve("examples/live-view");
        Readme readme = Readme.of(example);
        terminal.run(readme.command("cp .*"));
        Command run = terminal.start(readme.command("bin/millrace run .*"));
        run.awaitOutput(readme.outputs().get(0));

        Path customers = terminal.resolve("live-view/customers.csv");
        Files.writeString(customers, Files.readString(customers).replace("Japan", "Norway"));

        run.awaitOutput(readme.outputs().get(1));
        assertThat(terminal.resolve("package/README.md"))
                .content()
                .contains(
                        Files.readString(example.resolve("pipeline.yaml")),
                        readme.outputs().get(0));
    }

    @Test
    void the_hashtags_are_ranked_as_their_page_says() throws IOException {
        Path example = terminal.resolve("examples/top-hashtags");
        Readme readme = Readme.of(example);

        assertThat(terminal.run(readme.command("bin/millrace run .*")))
                .contains(readme.outputs().get(0));
        assertThat(example.resolve("README.md")).content().contains(Files.readString(example.resolve("hashtags.sql")));
    }

    @Test
    void the_dbt_project_is_computed_as_its_page_says() throws IOException {
        Readme readme = Readme.of(terminal.resolve("examples/dbt-project"));

        assertThat(terminal.run(readme.command("bin/millrace run .*")))
                .contains(readme.outputs().get(0), readme.outputs().get(1))
                .doesNotContain("failing");
    }

    @Test
    void a_run_loads_the_models_and_fails_if_it_skips_a_test_with_the_severity_error() throws IOException {
        Path example = terminal.resolve("examples/dbt-project");
        for (String name :
                List.of("pipeline.yaml", "orders.csv", "customers.csv", "seeds/regions.csv", "target/manifest.json")) {
            Files.createDirectories(folder.resolve(name).getParent());
            String text = Files.readString(example.resolve(name));
            Files.writeString(
                    folder.resolve(name), text.replace("\"warn\"", "\"error\"").replace("amount = 0", "odd(id)"));
        }

        assertThat(terminal.run(1, "bin/millrace run pipeline.yaml"))
                .contains(Readme.of(example).outputs().getFirst())
                .containsOnlyOnce("free_orders")
                .contains("millrace: skipped tests have the severity error");
    }

    @Test
    void the_sheets_of_a_workbook_are_joined_as_their_page_says() throws IOException {
        Readme readme = Readme.of(terminal.resolve("examples/budget"));

        assertThat(terminal.run(readme.command("bin/millrace run .*")))
                .contains(readme.outputs().get(0));
    }
}
