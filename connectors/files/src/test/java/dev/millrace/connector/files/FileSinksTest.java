package dev.millrace.connector.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.storage.sink.FileSinkTask;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TypeNames;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSinksTest {

    private static final String FIRST = "rows-0-00000000000000000000";

    @TempDir
    Path folder;

    private final Worker worker = new Worker();

    private static Struct struct(String name, String type, Object value) throws ValueException {
        return (Struct) ConnectValues.toConnect(
                SchemaBuilder.struct()
                        .field(name, TypeNames.builder(type).build())
                        .build(),
                Map.of(name, value));
    }

    private List<String> read(Format format) throws Exception {
        return Worker.texts(format.readAll(worker, folder));
    }

    @Test
    void json_lines_have_all_digits_and_nothing_of_a_refused_record() throws Exception {
        worker.write(
                new JsonLinesSinkConnector(),
                folder,
                List.of(
                        struct("a", "decimal", "0.000000010"),
                        struct("a", "json", "{"),
                        struct("a", "float64", 1e300),
                        Map.of("a", "😀\n\uD83Dx"),
                        struct("a", "json", "[1,\n2]")));
        assertThat(folder.resolve(FIRST + ".jsonl"))
                .content(UTF_8)
                .isEqualTo("{\"a\":0.000000010}\n{\"a\":1.0E300}\n{\"a\":\"😀\\n\\uD83Dx\"}\n{\"a\":[1,2]}\n");
        assertThat(worker.refusals).singleElement().asString().contains("offset 1: field a is no JSON");
    }

    @Test
    void a_changed_schema_starts_a_new_parquet_file() throws Exception {
        worker.write(
                new ParquetSinkConnector(),
                folder,
                List.of(
                        struct("a", "int32", 1),
                        struct("c", "string", "\uD83D"),
                        struct("a", "int32", 2),
                        struct("b", "string", "x")));
        assertThat(Worker.files(folder)).containsExactly(FIRST + ".parquet", "rows-0-00000000000000000003.parquet");
        assertThat(read(Format.PARQUET)).containsExactly("{'a':1,'b':null}", "{'a':2,'b':null}", "{'a':null,'b':'x'}");
    }

    @ParameterizedTest
    @CsvSource({"json", "flatten"})
    void a_type_that_changes_from_row_to_row_starts_one_more_parquet_file(String nested) throws Exception {
        Struct day = struct("a", "date", "2024-01-31");
        Struct zero = struct("a", "string", "0000-00-00");
        worker.write(new ParquetSinkConnector(), folder, List.of(day, zero, day, zero, day), "nested.values", nested);
        assertThat(Worker.files(folder)).hasSize(2);
        assertThat(Format.PARQUET.readAll(worker, folder))
                .extracting(record -> ((Struct) record.value()).get("a"))
                .containsExactly("2024-01-31", "0000-00-00", "2024-01-31", "0000-00-00", "2024-01-31");
    }

    @Test
    void a_number_that_the_wider_parquet_column_would_round_keeps_its_type() throws Exception {
        worker.write(
                new ParquetSinkConnector(),
                folder,
                List.of(struct("a", "float64", 0.5), struct("a", "int64", Long.MAX_VALUE)));
        assertThat(read(Format.PARQUET)).containsExactly("{'a':'0.5'}", "{'a':'9223372036854775807'}");
    }

    @Test
    void a_deleted_file_of_a_finite_input_is_reported_once() throws Exception {
        try (var warnings = new LoggedWarnings(FileSinkTask.class)) {
            for (int run = 0; run < 3; run++) {
                worker.write(
                        new ParquetSinkConnector(), folder, List.of(struct("a", "int32", 1)), "file.replace", true);
                Files.deleteIfExists(folder.resolve(FIRST + ".parquet"));
            }
            assertThat(warnings.lines())
                    .singleElement()
                    .asString()
                    .contains(FIRST + ".parquet of an earlier run is gone", "--fresh");
        }
    }

    @Test
    void a_decimal_beyond_its_parquet_column_is_refused_unless_that_is_text() throws Exception {
        List<Struct> values = List.of(struct("a", "decimal", "-12.5"), struct("a", "decimal", "0.1234567890123456789"));
        worker.write(new ParquetSinkConnector(), folder.resolve("a"), values);
        worker.write(new ParquetSinkConnector(), folder.resolve("b"), values, "parquet.decimal.format", "string");
        assertThat(worker.refusals)
                .singleElement()
                .asString()
                .contains("field a has more digits", "parquet.decimal.format=string");
        assertThat(read(Format.PARQUET)).containsExactly("{'a':-12.5}", "{'a':-12.5}", "{'a':0.1234567890123456789}");
    }

    @Test
    void parquet_widens_the_columns_of_records_without_a_schema() throws Exception {
        worker.write(
                new ParquetSinkConnector(),
                folder,
                List.of(Map.of("a", 1), Map.of("a", new BigDecimal("1.5")), Map.of("a", 2), Map.of("b", List.of("x"))));
        assertThat(read(Format.PARQUET))
                .containsExactly("{'a':1,'b':null}", "{'a':1.5,'b':null}", "{'a':2,'b':null}", "{'a':null,'b':['x']}");
    }

    @ParameterizedTest
    @CsvSource({"JSON_LINES", "PARQUET"})
    void a_table_has_the_last_row_of_each_key(Format format) throws Exception {
        SinkTask task = worker.start(format.sink.get(), folder, "table.topics", "rows");
        task.put(List.of(
                Worker.record(0, "x", struct("a", "int32", 1)),
                Worker.record(1, "x", struct("a", "int32", 2)),
                Worker.record(2, "z", struct("a", "int32", 3))));
        task.flush(Map.of());
        task.put(List.of(Worker.record(3, "y", struct("b", "int32", 4)), Worker.record(4, "z", null)));
        task.stop();
        assertThat(read(format)).containsExactly("{'key':'x','a':2,'b':null}", "{'key':'y','a':null,'b':4}");
    }

    @Test
    void a_table_keeps_its_columns_apart_when_runs_of_two_schemas_alternate() throws Exception {
        Schema key = SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA).build();
        Schema idFirst = SchemaBuilder.struct()
                .field("id", Schema.INT32_SCHEMA)
                .field("a", Schema.INT32_SCHEMA)
                .build();
        Schema idLast = SchemaBuilder.struct()
                .field("a", Schema.INT32_SCHEMA)
                .field("id", Schema.INT32_SCHEMA)
                .build();
        SinkTask task = worker.start(new ParquetSinkConnector(), folder, "table.topics", "rows");
        for (int id = 1; id < 9; id++) {
            Struct row =
                    new Struct(id / 3 == 1 ? idLast : idFirst).put("id", id).put("a", -id);
            task.put(List.of(new SinkRecord("rows", 0, key, new Struct(key).put("id", id), row.schema(), row, id)));
        }
        task.stop();

        assertThat(read(Format.PARQUET))
                .isEqualTo(IntStream.range(1, 9)
                        .mapToObj(id -> "{'id':" + id + ",'a':" + -id + "}")
                        .toList());
    }

    @Test
    void values_of_fields_stay_one_folder_and_are_read_back() throws Exception {
        List<String> places = List.of("../../x", "/etc", "..", "", "a=b\\c\0", "Köln + 5%");
        worker.write(
                new ParquetSinkConnector(),
                folder.resolve("a/b"),
                places.stream().map(place -> Map.of("place", place, "id", 1)).toList(),
                "partition.field.name",
                "place",
                "fields",
                "id");
        assertThat(Worker.files(folder))
                .hasSameSizeAs(places)
                .allMatch(name -> name.matches("a/b/place=[^/=\\\\]*/rows[^/]*"));
        assertThat(Format.PARQUET.readAll(worker, folder))
                .extracting(record -> ((Struct) record.value()).getString("place"))
                .containsExactlyInAnyOrderElementsOf(places);
    }

    @Test
    void folders_by_time_follow_the_clocks_of_the_zone() throws Exception {
        worker.write(
                new JsonLinesSinkConnector(),
                folder,
                List.of(Map.of("at", "2026-03-29T21:30:00Z"), Map.of("at", "2025-12-30T23:30:00Z"), Map.of()),
                "path.format",
                "'day'=YYYY-MM-dd",
                "timestamp.field",
                "at",
                "timezone",
                "Europe/Berlin",
                "partition.duration.ms",
                86_400_000,
                "file.compression.type",
                "zstd");
        assertThat(Worker.files(folder))
                .containsExactly(
                        "day=2025-12-31/rows-0-00000000000000000001.jsonl.zst",
                        "day=2026-03-29/" + FIRST + ".jsonl.zst");
        assertThat(worker.refusals).singleElement().asString().contains("field at is null or missing");
    }

    @Test
    void a_parquet_file_is_read_on_within_and_after_its_row_groups() throws Exception {
        worker.write(
                new ParquetSinkConnector(),
                folder,
                IntStream.range(0, 1000).mapToObj(id -> Map.of("id", id)).toList(),
                "parquet.block.size",
                1024);
        List<SourceRecord> all = worker.read(new ParquetSourceConnector(), folder);
        assertThat(all).hasSize(1000);
        for (int last = 0; last < 1000; last += 111) {
            worker.commit(all.get(last));
            Files.setLastModifiedTime(folder.resolve(FIRST + ".parquet"), FileTime.fromMillis(last));
            assertThat(Worker.texts(worker.read(new ParquetSourceConnector(), folder)))
                    .isEqualTo(Worker.texts(all.subList(last + 1, 1000)));
        }
    }

    @Test
    void a_damaged_parquet_file_is_named() throws Exception {
        worker.write(
                new ParquetSinkConnector(),
                folder,
                IntStream.range(0, 1000).mapToObj(id -> Map.of("id", id)).toList());
        Path file = folder.resolve(FIRST + ".parquet");
        byte[] bytes = Files.readAllBytes(file);
        bytes[500] ^= 1;
        Files.write(file, bytes);
        assertThatThrownBy(() -> worker.read(new ParquetSourceConnector(), file))
                .hasMessageStartingWith(file + " can't be read as Parquet");
        Files.write(file, Arrays.copyOf(bytes, 600));
        assertThatThrownBy(() -> worker.read(new ParquetSourceConnector(), file))
                .hasMessageStartingWith(file + " lacks the end");
    }

    @Test
    void flush_size_counts_the_records_of_all_folders() throws Exception {
        SinkTask task =
                worker.start(new JsonLinesSinkConnector(), folder, "partition.field.name", "id", "flush.size", 2);

        task.put(Worker.records(
                IntStream.range(0, 5).mapToObj(id -> Map.of("id", id)).toList()));

        assertThat(read(Format.JSON_LINES)).containsExactly("{'id':0}", "{'id':1}", "{'id':2}", "{'id':3}");
        task.stop();
    }
}
