package dev.millrace.connector.csv;

import static dev.millrace.connector.csv.Run.settings;
import static dev.millrace.connector.csv.Run.values;
import static java.util.Arrays.asList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.connect.ConnectValues;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GeneratedSchemaTest {

    @TempDir
    Path folder;

    private final StoredOffsets offsets = new StoredOffsets();

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private List<SourceRecord> read(String... more) {
        return read(settings(more));
    }

    private List<SourceRecord> read(Map<String, String> all) {
        all.putIfAbsent("input.path", folder.toString());
        all.put("schema.generation.enabled", "true");
        try (Run run = new Run(offsets, all)) {
            List<SourceRecord> records = run.drain();
            records.forEach(offsets::commit);
            return records;
        }
    }

    private static List<Schema.Type> types(ConnectRecord<?> record) {
        return record.valueSchema().fields().stream()
                .map(field -> field.schema().type())
                .toList();
    }

    @Nested
    class Of_a_file {

        @Test
        void leaves_the_point_of_a_thousand_after_the_first_rows_to_the_settings() throws IOException {
            write("a.csv", "n\n" + "7\n".repeat(10_001) + "1.000\n");

            assertThatThrownBy(() -> read())
                    .hasMessageContaining("a.csv:10003: malformed row")
                    .hasMessageContaining("may separate thousands or a fraction");
            assertThat(values(read("csv.decimal.char", ",", "csv.thousands.char", ".", "csv.separator.char", ";")))
                    .last()
                    .isEqualTo(List.of(1000L));
        }

        @Test
        void has_the_types_of_its_columns() throws IOException {
            write("a.csv", "id,zip,at,ok,note\n1,01067,2024-03-01 10:00,true,\n2,10115,,,x\n");
            List<SourceRecord> records = read();
            assertThat(values(records))
                    .containsExactly(
                            List.of(1L, "01067", new Date(1709287200000L), true, ""),
                            asList(2L, "10115", null, null, "x"));
            assertThat(records.get(0).key()).isNull();
        }

        @Test
        void keeps_all_digits_of_times_on_request() throws IOException {
            write(
                    "a.csv",
                    "ms,us,ns\n2024-03-01 10:00:00.123000,2024-03-01 10:00:00.000004,2024-03-01T10:00:00.000000005Z\n");
            assertThat(values(read("schema.generation.exact", "true")))
                    .containsExactly(List.of(new Date(1709287200123L), 1709287200000004L, 1709287200000000005L));
        }

        @Test
        void leaves_out_lines_of_separators_on_request() throws IOException {
            write("a.csv", "id,note\n1,\n,\n2,\"\"\n");
            assertThat(values(read("csv.null.field.indicator", "EMPTY_SEPARATORS", "csv.skip.null.rows", "true")))
                    .containsExactly(asList(1L, null), List.of(2L, ""));
        }

        @ParameterizedTest
        @ValueSource(strings = {"\n", "\r\n"})
        void fills_short_rows_and_empty_lines_on_request(String lineEnd) throws IOException {
            write("a.csv", "id,size\n1\n\n2,3\n".replace("\n", lineEnd));
            assertThat(values(read("csv.fill.short.rows", "true")))
                    .containsExactly(asList(1L, null), asList(null, null), List.of(2L, 3L));
        }

        @Test
        void that_is_followed_is_refused_without_a_required_column_or_its_key() throws IOException {
            Path file = write("a.csv", "id,Note\n1,x\n");
            for (String setting : List.of("required.columns", "schema.generation.key.fields")) {
                Map<String, String> all = settings(
                        "input.path",
                        file.toString(),
                        "follow",
                        "true",
                        "schema.generation.enabled",
                        "true",
                        setting,
                        "id,nr");
                assertThat(new CsvSourceConnector().validate(all).configValues())
                        .filteredOn(value -> !value.errorMessages().isEmpty())
                        .singleElement()
                        .satisfies(value -> {
                            assertThat(value.name()).isEqualTo(setting);
                            assertThat(value.errorMessages().get(0)).endsWith("no field 'nr'; choose among id, Note");
                        });
            }
        }

        @Test
        void has_the_names_and_the_key_of_the_settings() throws IOException {
            write("a.csv", "id,n\n1,2\n");
            SourceRecord record = read(
                            "schema.generation.key.fields",
                            "id",
                            "schema.generation.key.name",
                            "com.example.Key",
                            "schema.generation.value.name",
                            "com.example.Value")
                    .get(0);
            assertThat(record.valueSchema().name()).isEqualTo("com.example.Value");
            assertThat(record.keySchema().name()).isEqualTo("com.example.Key");
            assertThat(((Struct) record.key()).getInt64("id")).isEqualTo(1);
        }

        @Test
        void numbers_the_columns_of_a_file_without_a_header() throws IOException {
            write("a.csv", "1,x\n2,y\n");
            List<SourceRecord> records = read("csv.first.row.as.header", "false");
            assertThat(records.get(0).valueSchema().fields())
                    .extracting(Field::name)
                    .containsExactly("column01", "column02");
            assertThat(values(records)).containsExactly(List.of(1L, "x"), List.of(2L, "y"));
        }

        @Test
        void leaves_fields_with_a_type_alone() throws IOException {
            write("a.csv", "id,n\n1,2\n");
            assertThat(values(read("field.id.type", "string", "field.n.type", "int32")))
                    .containsExactly(List.of("1", 2));
        }

        @Test
        void names_the_way_out_for_a_value_that_does_not_fit() throws IOException {
            write("a.csv", "id\n" + "1\n".repeat(10_001) + "007\n");
            assertThatThrownBy(GeneratedSchemaTest.this::read)
                    .hasMessageContaining("a.csv:10003: malformed row")
                    .hasMessageContaining("column 'id' would lose digits as int64")
                    .hasMessageContaining("(field.id.type=string would hold it): '007'");
        }
    }

    @Nested
    class Of_later_files {

        @Test
        void stays_that_of_the_first_one() throws IOException {
            write("a.csv", "id,discount\n1,\n");
            write("b.csv", "id,discount\n2,0.5\n");
            List<SourceRecord> records = read();
            assertThat(records.get(1).valueSchema()).isEqualTo(records.get(0).valueSchema());
            write("c.csv", "discount,id,new\n1,3,4\n");
            assertThat(types(read().get(0))).containsExactly(Schema.Type.STRING, Schema.Type.INT64, Schema.Type.INT64);
        }

        @Test
        void stays_the_same_for_a_file_that_grows() throws IOException {
            Path file = write("a.csv", "id\n1\n");
            read();
            Files.writeString(file, "2\n" + "x\n".repeat(9), StandardOpenOption.APPEND);
            assertThat(values(read("malformed.rows", "skip"))).containsExactly(List.of(2L));
        }
    }

    @Nested
    class That_is_exact {

        private List<SourceRecord> readExactly(String... more) {
            Map<String, String> all = settings(more);
            all.put("schema.generation.exact", "true");
            return read(all);
        }

        @Test
        void fits_the_rows_after_the_first_ones() throws IOException {
            write("a.csv", "id,price,late,day\n" + "1,2.50,,1/2/2024\n".repeat(10_001) + "007,0.10,3,27/8/2024\n");
            List<SourceRecord> records = readExactly();
            assertThat(values(records.subList(10_000, 10_002)))
                    .containsExactly(
                            asList("1", new BigDecimal("2.50"), null, new Date(1706745600000L)),
                            List.of("007", new BigDecimal("0.10"), 3L, new Date(1724716800000L)));
        }

        @Test
        void fits_all_files() throws IOException {
            write("a.csv", "id,n\n");
            write("b.csv", "id,n\n1,2\n");
            write("c.csv", "n;id;new\nx;2;0.25\n");
            assertThat(values(readExactly()))
                    .containsExactly(List.of(1L, "2"), List.of("x", 2L, new BigDecimal("0.25")));
        }

        @Test
        void does_not_follow_the_shifted_columns_of_a_malformed_row() throws IOException {
            write("a.csv", "name,n\nAnn,1\nLee, Bo,2\n");
            assertThat(values(readExactly("malformed.rows", "skip"))).containsExactly(List.of("Ann", 1L));
        }

        @Test
        void is_refused_with_the_settings_of_a_field_that_no_file_has() throws IOException {
            write("a.csv", "id\n1\n");
            write("b.csv", "id,Price\n1,2\n");
            Map<String, String> all = settings("input.path", folder.toString(), "field.price.type", "decimal");
            all.putAll(Map.of("schema.generation.enabled", "true", "schema.generation.exact", "true"));
            new CsvSourceConnector().start(all);
            all.put("field.prize.type", "decimal");
            assertThatThrownBy(() -> new CsvSourceConnector().start(all))
                    .hasMessage("field.prize.type: there is no field 'prize'; choose among id, Price");
        }

        @Test
        void grows_in_a_later_run_and_stays_so() throws Exception {
            Path file = write("a.csv", "price,count,zone,day\n2.50,1,10,2024-03-01\n");
            readExactly();
            Files.writeString(file, "0.125,1.5,007,2024-03-01 10:00:00\n", StandardOpenOption.APPEND);
            SourceRecord wide = readExactly().get(0);
            write("b.csv", "price,count,zone,day\n3.50,2,11,2024-03-02\n");

            assertThat(ConnectValues.toJava(null, wide.value()))
                    .asString()
                    .startsWith("{price=0.125, count=1.5, zone=007, day=2024-03-01T10:00");
            assertThat(readExactly()).extracting(SourceRecord::valueSchema).containsExactly(wide.valueSchema());
        }

        @Test
        void goes_on_with_the_types_in_an_offset_of_a_release() throws IOException {
            Path file = write("a.csv", "n;price;day;code\nx;x;x;x\n");
            SourceRecord first = readExactly().get(0);
            Map<String, Object> types = Map.of(
                    "type.n",
                    "float64",
                    "type.price",
                    "decimal(2) ,.",
                    "type.day",
                    "date d/M/yyyy",
                    "type.code",
                    "string");
            offsets.offset(first.sourcePartition()).putAll(types);
            Files.writeString(file, "1;1.500;1/2/2024;7\n", StandardOpenOption.APPEND);
            write("b.csv", "n;price;day;code\n1;1.500;1/2/2024;7\n");

            assertThat(readExactly()).hasSize(2).allSatisfy(record -> {
                assertThat(values((Struct) record.value()))
                        .containsExactly(1.0, new BigDecimal("1500.00"), new Date(1706745600000L), "7");
                assertThat(Map.<String, Object>copyOf(record.sourceOffset())).containsAllEntriesOf(types);
            });
        }

        @Test
        void becomes_no_text_if_malformed_rows_are_left_out() throws IOException {
            Path file = write("a.csv", "id;count\n1;2\n");
            readExactly();
            Files.writeString(file, "2;n/a\n3;1.500\n4;5\n", StandardOpenOption.APPEND);

            assertThat(readExactly("malformed.rows", "skip"))
                    .extracting(record -> ((Struct) record.value()).get("count"))
                    .containsExactly(5L);
        }

        @Test
        void is_surveyed_again_when_a_large_file_has_changed_since_its_description() throws IOException {
            Path file = write("a.csv", "zone,note\n" + ("10," + "x".repeat(500) + "\n").repeat(3_000));
            Map<String, String> all = settings(
                    "input.path",
                    folder.toString(),
                    "schema.generation.enabled",
                    "true",
                    "schema.generation.exact",
                    "true");
            assertThat(types(new CsvSourceConnector().describe(all).get(0).record()))
                    .startsWith(Schema.Type.INT64);
            Files.writeString(file, "007,x\n", StandardOpenOption.APPEND);

            assertThat(types(read(all).get(0))).startsWith(Schema.Type.STRING);
        }
    }

    @Nested
    class In_a_preview {

        private String preview(String... arguments) throws IOException {
            ByteArrayOutputStream printed = new ByteArrayOutputStream();
            new Preview(new PrintStream(printed)).show(Preview.settings(arguments));
            return printed.toString();
        }

        @Test
        void is_shown_with_the_first_records_and_settings_that_keep_it() throws IOException {
            Path file = write("a.csv", "id,placed at,name\n" + "1,27/8/2024,Ann\n".repeat(7));
            assertThat(preview(file.toString()))
                    .isEqualToNormalizingNewlines(
                            file + """


                            id                       int64, may be null
                            placed at                Date, may be null
                            name                     string

                            """ + "{id: 1, placed at: 2024-08-27, name: Ann}\n".repeat(5) + """

                            # These settings keep the types, whatever later files have:
                            field.id.type=int64
                            field.name.type=string
                            field.placed\\ at.type=date
                            field.placed\\ at.format=d/M/yyyy
                            """);
        }

        @Test
        void is_that_of_the_connectors_own_settings() throws IOException {
            write("a.csv", "id\nx\n");
            Path settings = write("a.properties", "input.path=" + folder + "\nfield.id.type=int32\ntopic=rows\n");
            assertThat(preview(settings.toString()))
                    .contains("id                       int32")
                    .contains("a.csv:2: malformed row at byte 3: column 'id' is no int32: 'x'");
            assertThat(preview(settings.toString(), "field.id.type=string")).contains("{id: x}");
        }
    }
}
