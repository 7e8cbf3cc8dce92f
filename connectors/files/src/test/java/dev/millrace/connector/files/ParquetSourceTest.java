package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.parquet.source.ParquetSourceFormat;
import dev.millrace.rows.type.LogicalType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DuckDB writes the files, with the footers of other programs. */
class ParquetSourceTest {
    /** By pyarrow: a duration in seconds, a list of durations in milliseconds, and a period of a month. */
    private static final String ARROW = "'ARROW:schema': '"
            + "/////7gBAAAQAAAAAAAKAAwABgAFAAgACgAAAAABBAAMAAAACAAIAAAABAAIAAAABAAAAAMAAABUAQAA6AAAABgAAAAAABIAGAAI"
            + "AAYABwAMAAAAEAAUABIAAAAAAAECFAAAALQAAAAIAAAAFAAAAAAAAAAFAAAAbW9udGgAAAACAAAAUAAAAAQAAADA////HAAAAAQA"
            + "AAANAAAAeyJmcmVxIjogIk0ifQAAABgAAABBUlJPVzpleHRlbnNpb246bWV0YWRhdGEAAAAACAAMAAQACAAIAAAAHAAAAAQAAAAN"
            + "AAAAcGFuZGFzLnBlcmlvZAAAABQAAABBUlJPVzpleHRlbnNpb246bmFtZQAAAAAIAAwACAAHAAgAAAAAAAABQAAAAKj///8AAAEM"
            + "FAAAABwAAAAEAAAAAQAAABQAAAAEAAAAbGFwcwAAAADY////1P///wAAARIQAAAAHAAAAAQAAAAAAAAABAAAAGl0ZW0AAAAABAAE"
            + "AAQAAAAQABQACAAGAAcADAAAABAAEAAAAAAAARIQAAAAHAAAAAQAAAAAAAAABAAAAHRhbGsAAAYACAAGAAYAAAAAAAAAAAAAAA=="
            + "'";

    private static final String COUNTS = "SELECT 90::BIGINT talk, [1500::BIGINT] laps, 648::BIGINT AS month";

    @TempDir
    Path folder;

    private final Worker worker = new Worker();

    private void write(String name, String query) throws SQLException {
        write(name, query, "other: ''");
    }

    private void write(String name, String query, String footer) throws SQLException {
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement sql = duck.createStatement()) {
            sql.execute("COPY (" + query + ") TO '" + folder.resolve(name + ".parquet") + "' (KV_METADATA {" + footer
                    + "})");
        }
    }

    private List<SourceRecord> read(Object... settings) throws InterruptedException {
        return worker.read(new ParquetSourceConnector(), folder, settings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            5                         | 5000000000            | 5                     | 5000000000
            2::BIGINT                 | 0.5::DOUBLE           | 2.0                   | 0.5
            9007199254740993          | 0.5::DOUBLE           | '9007199254740993'    | '0.5'
            1234.5                    | 0.125                 | 1234.500              | 0.125
            7                         | 0.25                  | 7.00                  | 0.25
            80331                     | '01067'               | '80331'               | '01067'
            NULL                      | true                  | null                  | true
            {b: 1}                    | NULL::DOUBLE          | {'b':1}               | null
            DATE '2024-01-31'         | TIMESTAMP 'infinity'  | '2024-01-31T00:00'    | 'infinity'
            TIMESTAMP '9999-01-01'    | make_timestamp_ns(1)  | '9999-01-01T00:00'    | '1970-01-01T00:00:00.000000001'
            [{b: 1}]                  | [{c: 'x', b: 0.5}]    | [{'b':1.0,'c':null}]  | [{'b':0.5,'c':'x'}]
            MAP {'k': 1}              | MAP {'k': 'x'}        | {'k':'1'}             | {'k':'x'}
            7                         | [8]                   | 7                     | [8]
            """)
    void all_records_have_the_type_that_holds_the_values_of_all_files(
            String first, String second, String firstRead, String secondRead) throws Exception {
        write("a", "SELECT " + first + " AS a");
        write("b", "SELECT " + second + " AS a, 1 AS z");
        List<SourceRecord> records = read();
        assertThat(Worker.texts(records))
                .containsExactly("{'a':" + firstRead + ",'z':null}", "{'a':" + secondRead + ",'z':1}");
        assertThat(records.get(0).valueSchema()).isEqualTo(records.get(1).valueSchema());
        records.forEach(record -> ((Struct) record.value()).validate());
    }

    @Test
    void later_files_widen_the_types_and_never_narrow_them() throws Exception {
        write("a", "SELECT 1 AS a, 'x' AS b");
        read("follow", true).forEach(worker::commit);
        Files.delete(folder.resolve("a.parquet"));
        write("b", "SELECT 0.5 AS a, 7 AS b");
        write("c", "SELECT 2 AS a");
        assertThat(Worker.texts(read("follow", true))).containsExactly("{'a':0.5,'b':'7'}", "{'a':2.0,'b':null}");
    }

    @Test
    void reads_the_durations_and_periods_that_only_the_footer_names() throws Exception {
        write("a", COUNTS, ARROW);
        assertThat(Worker.texts(read())).containsExactly("{'talk':'PT1M30S','laps':['PT1.5S'],'month':'2024-01'}");
    }

    @ParameterizedTest
    @CsvSource({"90000000000, MICRO_DURATION, PT1M30S", "90000000001, NANO_DURATION, PT1M30.000000001S"})
    void nanoseconds_become_microseconds_unless_the_values_are_finer(long nanos, LogicalType type, String text)
            throws Exception {
        write(
                "a",
                "SELECT " + nanos + " AS a",
                "'ARROW:schema': '"
                        + "/////3AAAAAQAAAAAAAKAAwABgAFAAgACgAAAAABBAAMAAAACAAIAAAABAAIAAAABAAAAAEAAAAUAAAAEAAUAAgABg"
                        + "AHAAwAAAAQABAAAAAAAAESEAAAABgAAAAEAAAAAAAAAAEAAABhAAYACAAGAAYAAAAAAAMA'");
        assertThat(Worker.texts(read())).containsExactly("{'a':'" + text + "'}");
        assertThat(read().get(0).valueSchema().field("a").schema().name()).isEqualTo(type.schemaName());
    }

    @Test
    void a_topic_that_began_with_plain_numbers_keeps_them() throws Exception {
        write("a", COUNTS, ARROW);
        SourceRecord first = read().get(0);
        Map<String, Object> older = new HashMap<>(first.sourceOffset());
        older.keySet().removeAll(Set.of("types", "units"));
        worker.commit(new SourceRecord(first.sourcePartition(), older, "rows", null, null));
        write("b", COUNTS.replace("90", "91"), ARROW);
        try (var warnings = new LoggedWarnings(ParquetSourceFormat.class)) {
            assertThat(Worker.texts(read())).containsExactly("{'talk':91,'laps':[1500],'month':648}");
            assertThat(warnings.lines()).hasSize(3).allMatch(line -> line.contains("--fresh"));
        }
    }

    @Test
    void reads_the_index_of_pandas_also_after_a_restart_and_only_if_it_fits() throws Exception {
        String footer =
                "pandas: '{\"index_columns\": [{\"kind\": \"range\", \"name\": \"no\", \"start\": 10, \"stop\": 3, \"step\": -3}]}'";
        write("a", "FROM range(3) t(a)", footer);
        write("b", "FROM range(1) t(a)", footer);
        worker.commit(read().get(0));
        try (var warnings = new LoggedWarnings(ParquetSourceFormat.class)) {
            assertThat(Worker.texts(read())).containsExactly("{'a':1,'no':7}", "{'a':2,'no':4}", "{'a':0,'no':null}");
            assertThat(warnings.lines()).singleElement().asString().contains("index 'no'", "b.parquet");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            '2.4.8'                                        | 0001-01-01 | 1500-03-01
            '3.5.0', 'org.apache.spark.legacyDateTime': '' | 0001-01-01 | 1500-03-01
            '3.5.0'                                        | 0000-12-30 | 1500-03-11
            """)
    void reads_old_dates_in_the_calendar_that_spark_has_used(String version, String day, String moment)
            throws Exception {
        write(
                "a",
                "SELECT DATE '1970-01-01' - 719164 AS a, TIMESTAMPTZ '1500-03-11 10:00:00Z' AS b, DATE '1960-01-01' AS c",
                "'org.apache.spark.version': " + version);
        assertThat(Worker.texts(read()))
                .containsExactly("{'a':'" + day + "','b':'" + moment + "T10:00:00Z','c':'1960-01-01'}");
    }
}
