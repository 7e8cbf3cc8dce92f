package dev.millrace.connector.csv;

import static dev.millrace.connector.csv.Run.settings;
import static dev.millrace.connector.csv.Run.values;
import static java.util.Arrays.asList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Configs that were made for spooldir's CSV connector, with another class. */
class MovedFromSpooldirTest {

    private static final String KEY = """
            {"name": "com.example.OrderKey", "type": "STRUCT", "isOptional": false,
             "fieldSchemas": {"id": {"type": "INT64", "isOptional": false}}}""";
    private static final String VALUE = """
            {"name": "com.example.Order", "type": "STRUCT", "isOptional": false, "fieldSchemas": {
              "id": {"type": "INT64", "isOptional": false},
              "customer": {"type": "STRING", "isOptional": true},
              "placed_at": {"name": "org.apache.kafka.connect.data.Timestamp", "type": "INT64", "version": 1, "isOptional": true},
              "total": {"name": "org.apache.kafka.connect.data.Decimal", "type": "BYTES", "version": 1,
                        "parameters": {"scale": "2"}, "isOptional": true},
              "note": {"type": "STRING", "isOptional": true, "defaultValue": "none"}}}""";

    private static final Schema KEY_SCHEMA = SchemaBuilder.struct()
            .name("com.example.OrderKey")
            .field("id", Schema.INT64_SCHEMA)
            .build();
    private static final Schema VALUE_SCHEMA = SchemaBuilder.struct()
            .name("com.example.Order")
            .field("id", Schema.INT64_SCHEMA)
            .field("customer", Schema.OPTIONAL_STRING_SCHEMA)
            .field("placed_at", Timestamp.builder().optional().build())
            .field("total", Decimal.builder(2).optional().build())
            .field(
                    "note",
                    SchemaBuilder.string().optional().defaultValue("none").build())
            .build();

    @TempDir
    Path root;

    private final Map<String, String> config = new HashMap<>();

    @BeforeEach
    void a_config() throws IOException {
        for (String folder : new String[] {"input", "finished", "error"}) {
            Files.createDirectory(root.resolve(folder));
            config.put(folder + ".path", root.resolve(folder).toString());
        }
        config.putAll(Map.of("key.schema", KEY, "value.schema", VALUE, "csv.null.field.indicator", "EMPTY_SEPARATORS"));
    }

    private List<SourceRecord> read(String text, String... more) throws IOException {
        Files.writeString(root.resolve("input/orders.csv"), text);
        Map<String, String> all = settings(more);
        config.forEach(all::putIfAbsent);
        new CsvSourceConnector().start(all);
        try (Run run = new Run(new FileMovingTask(), new StoredOffsets(), all)) {
            return run.drain();
        }
    }

    @Nested
    class With_schemas {

        @Test
        void gets_records_with_exactly_these_schemas() throws IOException {
            List<SourceRecord> records = read(
                    "id,customer,placed_at,total,extra\n7,Ann,2015-09-30T15:29:03Z,347.77,x\n8,,,12.50,\n",
                    "csv.first.row.as.header",
                    "true");
            assertThat(records).allSatisfy(record -> {
                assertThat(record.keySchema()).isEqualTo(KEY_SCHEMA);
                assertThat(record.valueSchema()).isEqualTo(VALUE_SCHEMA);
            });
            assertThat(records.get(0).key()).isEqualTo(new Struct(KEY_SCHEMA).put("id", 7L));
            assertThat(values(records))
                    .containsExactly(
                            List.of(
                                    7L,
                                    "Ann",
                                    Date.from(Instant.parse("2015-09-30T15:29:03Z")),
                                    new BigDecimal("347.77"),
                                    "none"),
                            asList(8L, null, null, new BigDecimal("12.50"), "none"));
        }

        @Test
        void takes_the_names_of_the_schema_for_a_file_without_a_header() throws IOException {
            assertThat(values(read("7,Ann,2015-09-30 15:29:03,347.77,\n")))
                    .isEqualTo(values(read("7,Ann,2015-09-30 15:29:03,347.77,\n", "csv.first.row.as.header", "false")))
                    .hasSize(1);
        }

        @Test
        void tells_a_header_from_values_when_the_config_does_not() throws IOException {
            assertThat(values(read("Total,ID\n1.00,7\n")))
                    .containsExactly(asList(7L, null, null, new BigDecimal("1.00"), "none"));
        }

        @Test
        void names_what_is_wrong_with_a_schema() {
            String array = "{\"type\": \"STRUCT\", \"fieldSchemas\": {\"a\": {\"type\": \"ARRAY\"}}}";
            Map<String, String> problems = Map.of(
                    "{",
                    "value.schema: is no JSON",
                    "7",
                    "value.schema: the schema is no JSON object",
                    "{\"type\": \"STRING\"}",
                    "it must be a STRUCT",
                    "{\"type\": \"STRUCT\", \"fieldSchemas\": {\"a\": {\"type\": \"INT\"}}}",
                    "field 'a' has the unknown type INT",
                    array,
                    "field 'a' ",
                    VALUE.replace("INT64\", \"isOptional\": false", "INT32\", \"isOptional\": false"),
                    "key.schema: field 'id' is of type INT64");
            problems.forEach((schema, problem) -> assertThatThrownBy(() -> read("id\n1\n", "value.schema", schema))
                    .hasMessageContaining(problem));
        }
    }

    @Nested
    class With_times {

        @Test
        void reads_them_in_the_first_format_that_fits() throws IOException {
            String text = "id,placed_at\n1,03/01/2024 10:00\n2,3.1.2024\n3,2024-01-03 10:00:00\n";
            assertThat(values(read(text, "parser.timestamp.date.formats", "dd/MM/yyyy HH:mm, d.M.yyyy, HH:mm:ss")))
                    .extracting(row -> ((Date) row.get(2)).toInstant().toString())
                    .containsExactly("2024-01-03T10:00:00Z", "2024-01-03T00:00:00Z", "2024-01-03T10:00:00Z");
        }

        @Test
        void reads_times_of_the_day() throws IOException {
            String schema =
                    "{\"type\": \"STRUCT\", \"fieldSchemas\": {\"at\": {\"type\": \"INT32\", \"version\": 1, \"name\": \""
                            + Time.LOGICAL_NAME + "\"}}}";
            assertThat(values(read("at\n10:15:30\n", "value.schema", schema, "key.schema", "")))
                    .containsExactly(List.of(new Date(36_930_000)));
        }

        @Test
        void takes_the_records_time_from_where_the_config_says() throws IOException {
            String text = "id,placed_at\n1,2024-01-03 10:00:00\n";
            long atMs = Instant.parse("2024-01-03T10:00:00Z").toEpochMilli();
            String[] field = {"timestamp.mode", "field", "timestamp.field", "placed_at"};
            assertThat(read(text, field).get(0).timestamp()).isEqualTo(atMs);
            field[1] = "PROCESS_TIME";
            assertThat(read(text, field).get(0).timestamp()).isNull();
            long modifiedMs =
                    Files.getLastModifiedTime(root.resolve("input/orders.csv")).toMillis();
            assertThat(read(text, "timestamp.mode", "FILE_TIME").get(0).timestamp())
                    .isGreaterThanOrEqualTo(modifiedMs);
            assertThatThrownBy(() -> read(text, "timestamp.mode", "FIELD"))
                    .hasMessageContaining("timestamp.field: needed");
        }
    }

    @Nested
    class With_headers_about_the_file {

        @Test
        void gets_them_under_the_names_of_spooldir() throws IOException {
            SourceRecord record =
                    read("id\n1\n\n2\n", "metadata.location", "HEADERS").get(1);
            Map<String, Object> headers = new HashMap<>();
            for (Header header : record.headers()) {
                headers.put(header.key(), header.value());
            }
            Path file = root.resolve("input/orders.csv");
            FileTime modified = Files.getLastModifiedTime(file);
            assertThat(headers)
                    .isEqualTo(Map.of(
                            "file.name",
                            "orders.csv",
                            "file.name.without.extension",
                            "orders",
                            "file.path",
                            file.toString(),
                            "file.parent.dir.name",
                            "input",
                            "file.length",
                            8L,
                            "file.last.modified",
                            new Date(modified.toMillis()),
                            "file.offset",
                            2L,
                            "file.line",
                            4L));
        }
    }

    @Nested
    class With_settings_of_its_parser {

        private List<List<Object>> cells(String text, String... more) throws IOException {
            Map<String, String> all = settings(more);
            all.putAll(Map.of(
                    "value.schema", "", "key.schema", "", "csv.first.row.as.header", "false", "csv.columns", "a,b"));
            all.putIfAbsent("csv.null.field.indicator", "NEITHER");
            String[] flat = all.entrySet().stream()
                    .flatMap(entry -> java.util.stream.Stream.of(entry.getKey(), entry.getValue()))
                    .toArray(String[]::new);
            return values(read(text, flat));
        }

        @Test
        void takes_quoted_empty_columns_for_null() throws IOException {
            assertThat(cells("x,\n\"\",y\n", "csv.null.field.indicator", "EMPTY_QUOTES"))
                    .containsExactly(List.of("x", ""), asList(null, "y"));
        }

        @Test
        void drops_characters_outside_quotes_when_these_are_strict() throws IOException {
            assertThat(cells("x\"1, 2\"y,\"a \"\"b\"\"\"\n3,\"4\"\n", "csv.strict.quotes", "true"))
                    .containsExactly(List.of("1, 2", "a \"b\""), List.of("", "4"));
        }

        @Test
        void splits_quoted_text_when_quotations_are_ignored() throws IOException {
            assertThat(cells("\"1,2\"\n\"3\",\"4\"\n", "csv.ignore.quotations", "true"))
                    .containsExactly(List.of("1", "2"), List.of("3", "4"));
        }

        @Test
        void keeps_the_carriage_return_of_a_row() throws IOException {
            assertThat(cells("1,2\r\n3,4\n", "csv.keep.carriage.return", "true"))
                    .containsExactly(List.of("1", "2\r"), List.of("3", "4"));
        }

        @Test
        void reads_blanks_before_quotes() throws IOException {
            assertThat(cells("2, \"Bob, x\"\n", "csv.ignore.leading.whitespace", "true"))
                    .containsExactly(List.of("2", "Bob, x"));
        }

        @Test
        void has_no_escape_character_under_rfc_4180() throws IOException {
            String[] escaping = {"csv.escape.char", "92", "csv.rfc.4180.parser.enabled", "false"};
            assertThat(cells("a\\,b,c\n", escaping)).containsExactly(List.of("a,b", "c"));
            escaping[3] = "true";
            assertThat(cells("a\\,b\n", escaping)).containsExactly(List.of("a\\", "b"));
        }

        @Test
        void finds_a_field_only_by_its_exact_name_when_case_matters() throws IOException {
            assertThatThrownBy(() -> read(
                            "ID\n1\n", "csv.case.sensitive.field.names", "true", "csv.first.row.as.header", "true"))
                    .hasMessageContaining("there is no column 'id'");
            assertThat(read("ID\n1\n", "csv.first.row.as.header", "true")).hasSize(1);
        }
    }
}
