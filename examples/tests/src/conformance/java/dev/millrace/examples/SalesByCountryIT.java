package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SalesByCountryIT {

    private static final String TOTALS = """
            SELECT c.country, COUNT(*) AS orders, SUM(CAST(o.amount AS DECFLOAT)) AS amount
            FROM %s o JOIN %s c ON c.id = o.customer_id
            GROUP BY c.country ORDER BY c.country
            """;

    @Test
    void the_table_has_the_totals_of_a_join_in_sql(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            Path example = terminal.resolve("examples/sales-by-country");
            Readme readme = Readme.of(example);

            String output = terminal.run(readme.command("bin/millrace run .*"));

            assertThat(Sql.rows(
                            "jdbc:h2:" + terminal.resolve("data/sales-by-country/report"),
                            "SELECT * FROM \"sales_by_country\" ORDER BY \"country\""))
                    .isNotEmpty()
                    .isEqualTo(Sql.rows(
                            Sql.H2,
                            TOTALS.formatted(
                                    Sql.csv(example.resolve("orders.csv")),
                                    Sql.csv(example.resolve("customers.csv")))));
            assertThat(output).contains(readme.outputs().get(0));
            assertThat(example.resolve("README.md"))
                    .content()
                    .contains(Files.readString(example.resolve("pipeline.yaml")));
            terminal.run(readme.command("bin/millrace test .*"));
        }
    }
}
