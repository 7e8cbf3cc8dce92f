package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.csv.CsvSourceConnector;
import dev.millrace.connector.storage.source.FileSourceConnector;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DescribedTablesTest {
    @TempDir
    Path folder;

    private final Worker worker = new Worker();

    private void write(Format format, String place, Object... rows) {
        worker.write(format.sink.get(), folder.resolve(place), List.of(rows));
    }

    private List<SinkRecord> describe(Format format, Object... settings) {
        Map<String, String> all = worker.settings(settings);
        all.put("input.path", folder.toString());
        return ((FileSourceConnector) format.source.get())
                .describe(all).stream().map(Table::record).toList();
    }

    @ParameterizedTest
    @EnumSource
    void a_folder_of_a_field_adds_it_to_rows_and_keys_and_to_the_description(Format format) throws Exception {
        write(format, "region=north", Map.of("id", 1));
        write(format, "region=south", new TreeMap<>(Map.of("id", 1, "note", "x")));
        Object[] settings = {"partition.fields.enabled", true, "key.fields", "region,id"};

        assertThat(worker.read(format.source.get(), folder, settings))
                .extracting(record -> ((Struct) record.key()).get("region"))
                .containsExactly("north", "south");
        assertThat(describe(format, settings)).singleElement().satisfies(table -> {
            assertThat(table.topic()).isEqualTo("rows");
            assertThat(table.keySchema().fields()).extracting(Field::name).containsExactly("region", "id");
            assertThat(table.valueSchema().fields())
                    .extracting(Field::name)
                    .containsExactlyInAnyOrder("id", "note", "region");
            assertThat(table.key()).isNull();
            assertThat(table.value()).isNull();
        });
    }

    @ParameterizedTest
    @EnumSource
    void an_input_without_rows_has_one_record_of_which_a_sink_makes_an_empty_file(Format format) throws Exception {
        Path input = Files.writeString(folder.resolve(".in.csv"), "id,note\n");
        Object[] settings = {"table.definition.header", true, "key.fields", "id"};
        List<SourceRecord> records = worker.read(new CsvSourceConnector(), input, settings);
        assertThat(records).singleElement().matches(TableDescription::isAllOf).matches(record -> record.key() != null);
        worker.commit(records.get(0));
        assertThat(worker.read(new CsvSourceConnector(), input, settings)).isEmpty();

        SinkTask sink = worker.start(format.sink.get(), folder);
        SinkRecord empty = Worker.record(0, records.get(0).key(), null);
        records.get(0).headers().forEach(empty.headers()::add);
        sink.put(List.of(empty));
        sink.stop();

        assertThat(Worker.files(folder)).hasSize(1);
        assertThat(format.readAll(worker, folder)).isEmpty();
        assertThat(describe(format))
                .flatExtracting(table -> table.valueSchema().fields())
                .extracting(Field::name)
                .isEqualTo(format == Format.JSON_LINES ? List.of() : List.of("id", "note"));
    }

    @Test
    void new_files_in_place_of_all_that_were_read_cause_a_warning() throws Exception {
        try (var warnings = new LoggedWarnings(FileSourceConnector.class)) {
            for (String name : List.of("a", "b")) {
                Files.writeString(folder.resolve(name + ".csv"), "id\n" + name + "\n");
                worker.read(new CsvSourceConnector(), folder).forEach(worker::commit);
            }
            Files.delete(folder.resolve("a.csv"));
            Files.writeString(folder.resolve("c.csv"), "other\nc\n");
            worker.read(new CsvSourceConnector(), folder);
            assertThat(warnings.lines()).isEmpty();

            Files.delete(folder.resolve("b.csv"));
            worker.read(new CsvSourceConnector(), folder);
            assertThat(warnings.lines()).singleElement().asString().contains("are gone, such as b.csv", "--fresh");
        }
    }
}
