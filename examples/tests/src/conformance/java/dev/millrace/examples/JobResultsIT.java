package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class JobResultsIT {

    private static final String PIPELINE = """
            sources:
              orders:    {path: orders.csv}
              customers: {path: customers.csv}
            jobs:
              enrich: {source: Enrich.java}
            sinks:
              report: {url: "jdbc:h2:./report", from: [sales]}
              file:   {path: counts.csv, from: [counts]}
            """;

    /** Without a cache, the job sends each update of a count. */
    private static final String JOB = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;

            public class Enrich implements Job {
                record Order(long id, long customerId) {}
                record Customer(long id, String country) {}
                record Sale(long id, String country) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    var sales = builder.stream("orders", Order.class)
                            .selectKey((key, order) -> order.customerId())
                            .join(builder.table("customers", Customer.class, Customer::id),
                                    (order, customer) -> new Sale(order.id(), customer.country()));
                    sales.to("sales");
                    sales.groupBy((key, sale) -> sale.country())
                            .count(Materialized.<String, Long>as("counts").withCachingDisabled())
                            .toStream()
                            .to("counts");
                    return builder.build();
                }
            }
            """;

    private static final String REPORTS = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;
            import java.time.*;
            import java.util.Comparator;

            public class Reports implements Job {
                record Sale(long shop, String item, Instant at) {}
                record Total(long sales, long shop) {}
                record Hour(String item, Instant since, Instant until, long sales) {}
                record Best(Instant since, String item) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    var sales = builder.stream("sales", Sale.class, Sale::at);
                    sales.groupBy((key, sale) -> sale.shop()).count()
                            .mapValues((shop, n) -> new Total(n, shop)).toStream().to("totals");
                    var hours = sales.groupBy((key, sale) -> sale.item())
                            .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(1), TimeWindows.UNLIMITED_GRACE))
                            .count()
                            .mapValues((key, n) -> new Hour(key.key(), key.window().startTime(), key.window().endTime(), n));
                    hours.toStream().to("hours");
                    hours.topN(1, (key, hour) -> key.window(), Comparator.comparingLong(Hour::sales).reversed())
                            .mapValues(row -> new Best(row.value().since(), row.value().item())).toStream().to("best");
                    return builder.build();
                }
            }
            """;

    private static Path reports(Terminal terminal, String select) throws IOException {
        Path shop = Files.createDirectory(terminal.resolve("shop"));
        Files.writeString(shop.resolve("Reports.java"), REPORTS);
        Files.writeString(shop.resolve("pipeline.yaml"), """
                sources:
                  sales: {path: sales.csv, select: {%s}}
                jobs:
                  reports: {source: Reports.java}
                sinks:
                  report: {url: "jdbc:h2:./report"}
                  files:  {path: out, type: csv}
                """.formatted(select));
        Files.writeString(shop.resolve("sales.csv"), """
                store,item,at
                1001,axe,2024-03-01T10:00:00Z
                1002,saw,2024-03-01T10:10:00Z
                1002,saw,2024-03-01T10:20:00Z
                """);
        return shop;
    }

    @Test
    void no_column_repeats_a_field_of_a_result(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            Path shop = reports(terminal, "shop: value.store");

            assertThat(terminal.run("bin/millrace run shop")).doesNotContain("warning");

            Map.of("totals", "sales,shop", "hours", "item,since,until,sales", "best", "windowEnd,rank,since,item")
                    .forEach((table, columns) -> {
                        var rows = Sql.rows("jdbc:h2:" + shop.resolve("report"), "SELECT * FROM \"" + table + "\"");
                        assertThat(String.join(",", rows.get(0).keySet())).isEqualToIgnoringCase(columns);
                        assertThat(shop.resolve("out/" + table + ".csv"))
                                .content()
                                .startsWith(columns + "\n")
                                .hasLineCount(rows.size() + 1);
                    });
        }
    }

    @Test
    void lint_compares_a_jobs_records_with_selected_fields_and_with_its_targets(@TempDir Path folder)
            throws IOException {
        try (var terminal = new Terminal(folder)) {
            Path shop = reports(terminal, "shop: value.store > 1");
            Jdbi.create("jdbc:h2:" + shop.resolve("report"))
                    .useHandle(
                            handle -> handle.execute(
                                    "CREATE TABLE \"hours\" (item varchar, since boolean, until timestamp, owner int NOT NULL, PRIMARY KEY (item, since, until))"));

            assertThat(terminal.run(1, "bin/millrace lint --deep shop"))
                    .contains(
                            "topic sales, field 'shop': Sale.shop has the type long, and its field is boolean",
                            "column 'SINCE' of table",
                            "column 'OWNER' of table");
        }
    }

    @Test
    void a_table_has_each_result_of_a_join_and_a_file_the_last_count_of_each_key(@TempDir Path folder)
            throws IOException {
        try (var terminal = new Terminal(folder)) {
            Path shop = Files.createDirectory(terminal.resolve("shop"));
            Files.writeString(shop.resolve("pipeline.yaml"), PIPELINE);
            Files.writeString(shop.resolve("Enrich.java"), JOB);
            Files.writeString(shop.resolve("customers.csv"), "id,country\n1,NO\n2,DE\n");
            Files.writeString(shop.resolve("orders.csv"), "id,customer_id\n1,1\n2,1\n3,2\n4,9\n");

            String output = terminal.run("bin/millrace run shop");

            assertThat(Sql.rows("jdbc:h2:" + shop.resolve("report"), "SELECT * FROM \"sales\""))
                    .extracting(row -> row.get("id") + " " + row.get("country"))
                    .containsExactlyInAnyOrder("1 NO", "2 NO", "3 DE");
            assertThat(shop.resolve("counts.csv")).hasContent("key,value\nDE,1\nNO,2\n");
            assertThat(output).contains("enrich: 6 records processed, 6 written, 1 filtered (1 unmatched)");
        }
    }
}
