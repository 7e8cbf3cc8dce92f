package dev.millrace.connector.files;

import blue.strategic.parquet.Hydrator;
import blue.strategic.parquet.ParquetReader;
import blue.strategic.parquet.ParquetWriter;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.value.JsonReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures each task beside a bare loop on its library, which reads into maps or writes the same structs. Asserts nothing. */
@Tag("bench")
class FormatsBenchmark {

    private static final int RECORDS = 1_000_000;
    private static final int BATCH = 500;
    private static final int ROUNDS = 7;
    private static final Schema ORDER = SchemaBuilder.struct()
            .field("id", Schema.INT64_SCHEMA)
            .field("customer", Schema.STRING_SCHEMA)
            .field("city", Schema.STRING_SCHEMA)
            .field("note", Schema.STRING_SCHEMA)
            .field("amount", Schema.FLOAT64_SCHEMA)
            .field("count", Schema.INT32_SCHEMA)
            .field("paid", Schema.BOOLEAN_SCHEMA)
            .build();
    private static final MessageType COLUMNS = MessageTypeParser.parseMessageType(
            "message record { required int64 id; required binary customer (STRING); required binary city (STRING);"
                    + " required binary note (STRING); required double amount; required int32 count; required boolean paid; }");

    private interface Work {
        void run() throws Exception;
    }

    @TempDir
    Path folder;

    private final List<SinkRecord> records = IntStream.range(0, RECORDS)
            .mapToObj(id -> Worker.record(
                    id,
                    null,
                    new Struct(ORDER)
                            .put("id", (long) id)
                            .put("customer", "customer " + id % 1000)
                            .put("city", id % 3 == 0 ? "Köln" : "Hamburg")
                            .put("note", "order " + id + ": ring, then \"knock\"")
                            .put("amount", id / 100.0)
                            .put("count", id % 7)
                            .put("paid", id % 2 == 0)))
            .toList();

    private Object kept;

    @Test
    void json_lines() throws Exception {
        Path file = folder.resolve("bare.jsonl");
        compare("JSON Lines sink", 1, () -> write(Format.JSON_LINES), () -> {
            try (JsonGenerator json =
                    new JsonFactory().setRootValueSeparator("\n").createGenerator(Files.newOutputStream(file))) {
                for (SinkRecord record : records) {
                    json.writeStartObject();
                    for (Field field : ORDER.fields()) {
                        json.writeObjectField(field.name(), ((Struct) record.value()).get(field));
                    }
                    json.writeEndObject();
                }
            }
            force(file);
        });
        compareJsonSource(file, 1);
        // The search for types reads the first 50 MB twice, whatever the file's size.
        byte[] lines = Files.readAllBytes(file);
        for (int i = 1; i < 5; i++) {
            Files.write(file, lines, StandardOpenOption.APPEND);
        }
        compareJsonSource(file, 5);
    }

    private void compareJsonSource(Path file, int millions) throws Exception {
        compare("JSON Lines source", millions, () -> read(Format.JSON_LINES, file), () -> {
            try (JsonParser json = new JsonFactory().createParser(file.toFile())) {
                while (json.nextToken() != null) {
                    kept = JsonReader.read(json);
                }
            }
        });
    }

    @Test
    void parquet() throws Exception {
        Path file = folder.resolve("bare.parquet");
        compare("Parquet sink", 1, () -> write(Format.PARQUET), () -> {
            try (ParquetWriter<Struct> writer = ParquetWriter.writeFile(
                    COLUMNS,
                    file.toFile(),
                    (struct, out) -> ORDER.fields().forEach(field -> out.write(field.name(), struct.get(field))))) {
                for (SinkRecord record : records) {
                    writer.write((Struct) record.value());
                }
            }
            force(file);
        });
        compare("Parquet source", 1, () -> read(Format.PARQUET, file), () -> {
            try (Stream<Map<String, Object>> rows = ParquetReader.streamContent(file.toFile(), new Maps())) {
                rows.forEach(row -> kept = row);
            }
        });
    }

    private static final class Maps implements Hydrator<Map<String, Object>, Map<String, Object>, String[]> {

        @Override
        public Map<String, Object> start() {
            return new HashMap<>();
        }

        @Override
        public Map<String, Object> add(Map<String, Object> row, String[] path, Object value) {
            row.put(path[0], value);
            return row;
        }

        @Override
        public Map<String, Object> finish(Map<String, Object> row) {
            return row;
        }
    }

    private static void force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    private void write(Format format) throws IOException {
        SinkTask task = new Worker().start(format.sink.get(), Files.createTempDirectory(folder, "sink"));
        for (int from = 0; from < RECORDS; from += BATCH) {
            task.put(records.subList(from, from + BATCH));
        }
        task.flush(Map.of());
        task.stop();
    }

    private void read(Format format, Path file) throws InterruptedException {
        SourceTask task = new Worker().start(format.source.get(), file);
        do {
            kept = task.poll();
        } while (kept != null);
        task.stop();
    }

    private static void compare(String name, int millions, Work task, Work loop) throws Exception {
        double[] loops = new double[ROUNDS];
        double[] tasks = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            loops[round] = millions * perSecond(loop);
            tasks[round] = millions * perSecond(task);
        }
        Arrays.sort(loops);
        Arrays.sort(tasks);
        System.out.printf(
                "%s, %d million: task=%,.0f/s loop=%,.0f/s ratio=%.2f%n",
                name, millions, tasks[ROUNDS / 2], loops[ROUNDS / 2], tasks[ROUNDS / 2] / loops[ROUNDS / 2]);
    }

    private static double perSecond(Work work) throws Exception {
        long startNs = System.nanoTime();
        work.run();
        return RECORDS * 1e9 / (System.nanoTime() - startNs);
    }
}
