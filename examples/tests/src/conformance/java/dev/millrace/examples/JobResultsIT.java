package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
