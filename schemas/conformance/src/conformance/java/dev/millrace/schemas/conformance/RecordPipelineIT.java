package dev.millrace.schemas.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.Sample;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a job without serdes between two CSV files and a table that the JDBC sink creates. */
@Tag("long")
class RecordPipelineIT {

    private static final String PIPELINE = """
            name: shop
            finite: true
            classpath: [jobs.jar]
            connectors:
              orders:
                connector.class: dev.millrace.connector.csv.CsvSourceConnector
                input.path: orders.csv
                topic: orders
                field.day.type: date
              customers:
                connector.class: dev.millrace.connector.csv.CsvSourceConnector
                input.path: customers.csv
                topic: customers
                field.ID.type: int32
                key.fields: ID
              report:
                connector.class: dev.millrace.connector.jdbc.JdbcSinkConnector
                connection.url: "%s"
                topics: sales
                auto.create: true
                insert.mode: upsert
                pk.mode: record_key
                pk.fields: country
            jobs:
              sales: {class: Sales}
            """;

    @TempDir
    Path folder;

    /** Avro is the default. */
    static List<String> formats() {
        return Sample.isWhole() ? List.of("format: avro", "format: json", "") : List.of("format: json", "");
    }

    @ParameterizedTest
    @MethodSource("formats")
    void sums_orders_by_the_country_of_their_customer(String format) throws Exception {
        assertSums(PIPELINE + format);
    }

    @Test
    void reads_the_records_of_converters_with_confluents_names() throws Exception {
        assertSums(PIPELINE.replace("    topic: orders\n", """
                    topic: orders
                    value.converter: io.confluent.connect.protobuf.ProtobufConverter
                """).replace("    topic: customers\n", """
                    topic: customers
                    key.converter: io.confluent.connect.protobuf.ProtobufConverter
                    value.converter: io.confluent.connect.json.JsonSchemaConverter
                """));
    }

    private void assertSums(String pipeline) throws Exception {
        String url = "jdbc:h2:" + folder.resolve("report");
        JobJar.compile(folder, List.of(), "Sales.java");
        Files.writeString(folder.resolve("customers.csv"), "ID,Name,Country\n1,Ann,DE\n2,Bob,FR\n3,Cem,DE\n");
        Files.writeString(folder.resolve("orders.csv"), """
                customer_id,amount,day
                1,12.50,2024-03-01
                2,0.1,2024-03-02
                3,12345678901234567.125,2024-03-01
                2,0.2,2024-03-02
                """);
        Files.writeString(folder.resolve("pipeline.yaml"), pipeline.formatted(url));

        try (Program run = Program.millrace(folder, "run", "pipeline.yaml")) {
            run.endWith(0);
        }

        assertThat(rows(url, "SELECT * FROM \"sales\" ORDER BY 1"))
                .containsExactly("DE 2 12345678901234579.625 2024-03-01", "FR 2 0.3 2024-03-02");
        assertThat(rows(
                        url,
                        "SELECT COLUMN_NAME, DATA_TYPE FROM INFORMATION_SCHEMA.COLUMNS WHERE TABLE_NAME = 'sales'"))
                .containsExactly("country CHARACTER VARYING", "orders BIGINT", "total DECFLOAT", "lastDay DATE");
    }

    private static List<String> rows(String url, String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet result = connection.createStatement().executeQuery(query)) {
            while (result.next()) {
                List<String> cells = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    cells.add(result.getString(column));
                }
                rows.add(String.join(" ", cells));
            }
        }
        return rows;
    }
}
