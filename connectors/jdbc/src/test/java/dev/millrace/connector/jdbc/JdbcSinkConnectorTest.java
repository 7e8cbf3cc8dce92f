package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdbcSinkConnectorTest {

    @Test
    void says_in_one_line_without_the_statement_why_offsets_can_not_be_altered() {
        try (TestSink sink = TestSink.onH2("")) {
            sink.start(Worker.strict());
            sink.database.execute("CREATE USER clerk PASSWORD 'c'");
            sink.database.execute("GRANT SELECT ON millrace_sink_offsets TO clerk");
            Map<String, String> settings = sink.settings("connection.user", "clerk", "connection.password", "c");
            assertThatThrownBy(() -> new JdbcSinkConnector().alterOffsets(settings, Map.of(TestSink.PARTITION, 5L)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessage("the database failed: Not enough rights for object \"PUBLIC.MILLRACE_SINK_OFFSETS\"");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        jdbc:sqlite:DIR/new.db     |
        jdbc:h2:DIR/more/new       |
        jdbc:sqlite:DIR/no/new.db  | no does not exist; create it
        jdbc:sqlite:DIR/notes.txt  | notes.txt is no SQLite database
        """)
    void validation_looks_at_the_database_and_creates_none(String url, String error, @TempDir Path folder)
            throws IOException {
        Path notes = Files.writeString(folder.resolve("notes.txt"), "A text of some length, which is no database.");
        Map<String, String> settings = Map.of(
                "name", "copy", "connection.url", url.replace("DIR", folder.toString()), "connection.validate", "true");

        List<String> errors = new JdbcSinkConnector()
                .validate(settings).configValues().stream()
                        .flatMap(value -> value.errorMessages().stream())
                        .toList();

        assertThat(errors).hasSize(error == null ? 0 : 1).allMatch(line -> line.contains(error));
        assertThat(folder.toFile().list()).containsExactly(notes.getFileName().toString());
    }
}
