package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.TargetComparison;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.connect.verify.VerifiableSink;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileTargetTest {
    @TempDir
    Path folder;

    private final Map<String, String> settings = new HashMap<>(Map.of("file.name.template", "{{topic}}{{suffix}}.out"));
    private Format format = Format.CSV;

    @ParameterizedTest
    @EnumSource
    void wider_types_and_new_columns_are_no_difference_and_take_a_repair(Format of) throws IOException {
        format = of;
        write(Worker.records(List.of(priced("12.5", false))));
        List<SinkRecord> wider = Worker.records(List.of(priced("12.50", true), priced("0.25", true)));

        assertThat(repair(wider)).containsExactly("missing {day=1970-01-01, parts=[0.25], price=0.25}");
        assertThat(Worker.files(folder)).containsExactly("rows.out");
    }

    private static Struct priced(String text, boolean isWide) {
        var price = new BigDecimal(text);
        Schema type = Decimal.schema(price.scale());
        SchemaBuilder row =
                isWide ? SchemaBuilder.struct().field("note", Schema.OPTIONAL_STRING_SCHEMA) : SchemaBuilder.struct();
        row.field("price", type)
                .field("parts", SchemaBuilder.array(type).build())
                .field("day", isWide ? Timestamp.SCHEMA : org.apache.kafka.connect.data.Date.SCHEMA);
        return new Struct(row.build())
                .put("price", price)
                .put("parts", List.of(price))
                .put("day", new java.util.Date(0));
    }

    @ParameterizedTest
    @EnumSource
    void text_keeps_its_zeros_and_a_document_shows_an_added_field(Format of) {
        format = of;
        write(Worker.records(List.of(Map.of("version", "1.1"), Map.of("doc", Map.of("a", 1, "b", 2)))));

        assertThat(repair(Worker.records(List.of(Map.of("version", "1.10"), Map.of("doc", Map.of("a", 1))))))
                .containsExactlyInAnyOrder(
                        "missing {version=1.10}",
                        "extra {version=1.1}",
                        "missing {doc={\"a\":1}}",
                        "extra {doc={\"a\":1,\"b\":2}}");
    }

    @ParameterizedTest
    @CsvSource({
        "CSV,shop,0",
        "CSV,shop,10",
        "CSV,key,0",
        "CSV,key,10",
        "JSON_LINES,shop,0",
        "JSON_LINES,key,10",
        "PARQUET,shop,0",
        "PARQUET,shop,10"
    })
    void a_table_is_compared_by_its_key_whether_or_not_a_field_repeats_it(Format of, String field, int distance) {
        format = of;
        settings.put("table.topics", "rows");
        List<SinkRecord> records = new ArrayList<>();
        for (int key : new int[] {1, 2, 3, 2}) {
            records.add(
                    Worker.record(records.size(), key, Map.of(field, key + distance, "count", 1 + records.size() / 2)));
        }
        write(records);
        assertThat(repair(records)).isEmpty();

        records.add(Worker.record(4, 3, null));
        records.add(Worker.record(5, 1, Map.of(field, 1 + distance, "count", 9)));
        assertThat(repair(records)).hasSize(3);
    }

    @Test
    void a_key_has_the_name_that_its_source_gives_it() {
        settings.put("table.topics", "rows");
        SinkRecord row = Worker.record(0, 7, Map.of("id", 7));
        row.headers().add(KeyColumn.header("id"));
        write(List.of(row));

        assertThat(repair(List.of(row, Worker.record(1, 7, null)))).containsExactly("extra {id=7}");
    }

    @Test
    void a_second_row_of_a_key_goes_and_the_right_one_stays() throws IOException {
        settings.put("table.topics", "rows");
        List<SinkRecord> records = Worker.records(List.of(Map.of("n", "right")));
        write(records);
        Files.writeString(folder.resolve("rows.out"), "0,wrong\n", StandardOpenOption.APPEND);

        assertThat(repair(records)).containsExactly("extra {key=0, n=wrong}");
    }

    @Test
    void the_rows_of_a_keyless_mirror_are_counted() {
        settings.put("table.topics", "rows");
        List<SinkRecord> copies = Worker.records(Collections.nCopies(5, Map.of("n", 7)));
        copies.forEach(copy -> copy.headers().addString(Mirror.KEYLESS, "rows"));
        write(copies.subList(0, 3));

        assertThat(repair(copies.subList(3, 5))).containsExactly("extra {n=7}");

        SinkRecord tombstone = Worker.record(5, 4, null);
        tombstone.headers().addString(Mirror.KEYLESS, "rows").add(Mirror.ROW, Map.of("n", 7), null);
        assertThat(repair(List.of(copies.get(3), copies.get(4), tombstone))).containsExactly("extra {n=7}");
    }

    @ParameterizedTest
    @CsvSource({
        "path.format,yyyy,true",
        "file.name.template,{{timestamp:unit=yyyy}}{{suffix}},true",
        "format.output.fields,offset,true",
        "partition.field.name,n,false"
    })
    void only_a_topic_has_the_offsets_and_times_of_records(String setting, String value, boolean needsTopics) {
        try (SinkTarget target =
                new JsonLinesSinkConnector().openTarget(new Worker().settings("output.path", folder, setting, value))) {
            assertThat(target.needsTopics()).isEqualTo(needsTopics);
        }
    }

    @Test
    void a_table_without_its_key_is_refused() {
        settings.putAll(Map.of("table.topics", "rows", "fields", "n"));

        assertThatThrownBy(() -> repair(numbers(1)))
                .hasMessageContaining("rows.out can't be compared, as its columns lack the key");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_files_of_others_are_left_alone(boolean manifestHasNames) throws IOException {
        settings.put("file.max.records", "2");
        write(numbers(6));
        Path manifest = folder.resolve(".csv-sink/test/rows-0.properties");
        Files.write(
                manifest,
                Files.readAllLines(manifest).stream()
                        .filter(line -> manifestHasNames || !line.startsWith("finished."))
                        .toList());
        List<String> others = List.of(
                "rows-old.out",
                "rows-1-%020d.out".formatted(0),
                "rows-0-%020d.out".formatted(manifestHasNames ? 1 : 6));
        for (String other : others) {
            Files.writeString(folder.resolve(other), "n\n0\n");
        }

        assertThat(repair(numbers(6).subList(3, 6)))
                .containsExactlyInAnyOrder("extra {n=0}", "extra {n=1}", "extra {n=2}");
        assertThat(others).allSatisfy(other -> assertThat(folder.resolve(other)).hasContent("n\n0\n"));
    }

    @Test
    void a_repair_replaces_no_file_of_another() throws IOException {
        Files.writeString(folder.resolve("rows.out"), "mine");

        assertThatThrownBy(() -> repair(numbers(1))).hasMessageContaining("rows.out exists and is not replaced");
    }

    @Test
    void a_task_goes_on_in_a_folder_that_a_repair_has_created() {
        folder = folder.resolve("deleted");
        assertThat(repair(numbers(2))).hasSize(2);
        write(numbers(3).subList(2, 3));

        assertThat(repair(numbers(3))).isEmpty();
    }

    @Test
    void after_a_purge_the_old_files_must_go_before_new_ones_come() throws IOException {
        write(numbers(1));
        write(numbers(3));
        assertThat(purge()).hasSize(1).isEqualTo(purge());
        assertThat(Worker.files(folder)).hasSize(2);
        for (String old : Worker.files(folder)) {
            assertThatThrownBy(() -> write(numbers(1))).hasMessageContaining("has rows from before a purge");
            Files.delete(folder.resolve(old));
        }
        write(numbers(1));

        assertThat(Worker.files(folder)).containsExactly("rows.out");
        assertThat(repair(numbers(1))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"file.replace,true", "table.topics,rows"})
    void a_replaceable_file_stays_until_the_task_after_a_purge(String setting, String value) throws IOException {
        settings.put(setting, value);
        assertThat(purge()).isEmpty();
        write(List.of(Worker.record(0, 1, Map.of("n", 1))));
        assertThat(purge()).isEmpty();
        assertThat(folder.resolve("rows.out")).content().hasLineCount(2).endsWith("1\n");
        write(List.of(Worker.record(0, 2, Map.of("n", 2))));

        assertThat(Worker.files(folder)).containsExactly("rows.out");
        assertThat(folder.resolve("rows.out")).content().hasLineCount(2).endsWith("2\n");
    }

    @Test
    void the_file_of_a_table_stays_until_its_successor_is_complete() throws IOException {
        settings.put("table.topics", "rows");
        write(numbers(3));
        var worker = new Worker(settings);
        for (int attempt = 0; attempt < 2; attempt++) {
            rewind();
            worker.completed = Set.of();
            SinkTask stopped = worker.start(format.sink.get(), folder);
            stopped.put(numbers(1));
            stopped.stop();
            assertThat(folder.resolve("rows.out")).content().hasLineCount(4);
        }

        SinkTask task = worker.start(format.sink.get(), folder);
        task.put(numbers(2));
        worker.completed = Set.of("rows");
        task.put(List.of());
        assertThat(folder.resolve("rows.out")).content().hasLineCount(3);
        task.stop();
        assertThat(repair(numbers(2))).isEmpty();

        rewind();
        task = worker.start(format.sink.get(), folder);
        task.put(List.of());
        task.stop();
        assertThat(Worker.files(folder)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"table.topics,other,rows.out", "file.name.template,{{topic}}{{suffix}}.new,rows.new"})
    void a_retired_file_gives_way_to_events_or_to_another_name(String setting, String value, String file)
            throws IOException {
        settings.put("table.topics", "rows");
        write(numbers(3));
        rewind();
        settings.put(setting, value);
        write(numbers(1));

        assertThat(Worker.files(folder)).containsExactly(file);
        assertThat(folder.resolve(file)).content().hasLineCount(2);
    }

    /** Does the part of a recomputation. */
    private void rewind() {
        Map<String, String> all = new Worker(settings).settings("output.path", folder);
        try (SinkTarget target = ((VerifiableSink) format.sink.get()).openTarget(all)) {
            target.drop(target.table(numbers(1).get(0)));
            format.sink.get().alterOffsets(all, Map.of(Worker.ROWS, 0L));
            assertThat(target.isReplacing("rows")).isTrue();
        }
    }

    /** Also resets the offsets, as for a topic that stays. */
    private List<String> purge() {
        Map<String, String> all = new Worker(settings).settings("output.path", folder);
        List<String> lines = ((VerifiableSink) format.sink.get()).endTopics(all, wantsMore -> {});
        format.sink.get().alterOffsets(all, Map.of(new TopicPartition("rows", 0), 0L));
        return lines;
    }

    private static List<SinkRecord> numbers(int count) {
        return Worker.records(
                IntStream.range(0, count).mapToObj(n -> Map.of("n", n)).toList());
    }

    private void write(List<SinkRecord> records) {
        SinkTask task = new Worker(settings).start(format.sink.get(), folder);
        task.put(records);
        task.stop();
    }

    /** Returns the differences, after a repair has left none. */
    private List<String> repair(List<SinkRecord> records) {
        var sink = (VerifiableSink) format.sink.get();
        Map<String, String> all = new Worker(settings).settings("output.path", folder);
        try (var before = new TargetComparison(sink, all, records)) {
            assertThat(before.repair()).isEmpty();
            try (var after = new TargetComparison(sink, all, records)) {
                assertThat(after.differences()).isEmpty();
                assertThat(after.omissions()).isEmpty();
            }
            return before.differences();
        }
    }
}
