package dev.millrace.connector.csv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a task's output with and without batches. */
class CsvBatchesTest {
    /** The type of each column, its usual cell, and rare ones. */
    private static final List<List<String>> COLUMNS = List.of(
            List.of("int64", "12", "-9223372036854775808", "007", " 3", "-0", "1.0", "x"),
            List.of(
                    "string",
                    "plain",
                    "Größe 😀",
                    "\"a,b\"",
                    "\"a\"\"b\"",
                    "\"two\nlines\"",
                    "'=1+1",
                    "\"\"",
                    "NULL",
                    "a,b"),
            List.of("int32", "-5", "2147483647", "2147483648"),
            List.of("decimal(2)", "1.5", "-0.01", "999999999999999999", "9999999999999999.99", "1.005", "1e30"),
            List.of("float64", "0.1", "NaN", "-0.0", "1e308"),
            List.of("boolean", "true", "FALSE"),
            List.of("date", "2024-02-29", "0001-01-01", "2023-02-29"),
            List.of("timestamp", "2024-03-01 10:15:30", "1969-12-31T23:59:59.999+01:00", "2024-03-01 10:15:30.1234"),
            List.of("timestamp(6)", "2024-03-01 10:15:30.123456", "infinity"),
            List.of("time", "10:15:30", "25:00"),
            List.of("bytes", "AAE=", "!"));

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "skip,'',1000,UTF-8",
        "dead-letter,c0,7,UTF-8",
        "fail,'c0,c1',50,UTF-8",
        "skip,'c0,c1',3,ISO-8859-1",
        "skip,c1,100,UTF-16"
    })
    void has_the_same_records_offsets_and_failures(String policy, String key, String batchSize, String charset)
            throws Exception {
        Map<String, String> settings = Run.settings(
                "input.path",
                folder.toString(),
                "malformed.rows",
                policy,
                "key.fields",
                key,
                "batch.size",
                batchSize,
                "csv.file.charset",
                charset);
        if (policy.equals("dead-letter")) {
            settings.put("malformed.rows.topic", "refused");
        }
        String header =
                IntStream.range(0, COLUMNS.size()).mapToObj(i -> "c" + i).collect(Collectors.joining(","));
        IntStream.range(0, COLUMNS.size())
                .forEach(i ->
                        settings.put("field.c" + i + ".type", COLUMNS.get(i).get(0)));
        Random random = new Random(policy.hashCode());
        for (String file : List.of("a.csv", "b.csv")) {
            String rows =
                    IntStream.range(0, 1_500).mapToObj(i -> row(random, i > 80)).collect(Collectors.joining("\n"));
            Files.write(folder.resolve(file), (header + "\n" + rows).getBytes(charset));
        }

        assertThat(read(settings, true)).containsExactlyElementsOf(read(settings, false));
    }

    private static String row(Random random, boolean hasRareCells) {
        return COLUMNS.stream()
                .map(cells -> switch (random.nextInt(hasRareCells ? 0 : 2, 120)) {
                    case 0 -> "";
                    case 1 -> cells.get(random.nextInt(2, cells.size()));
                    default -> cells.get(1);
                })
                .collect(Collectors.joining(","));
    }

    private static List<Object> read(Map<String, String> settings, boolean inBatches) throws InterruptedException {
        var task = new CsvSourceTask();
        if (inBatches) {
            task.preferBatches();
        }
        List<Object> seen = new ArrayList<>();
        boolean hadBatch = false;
        try (Run run = new Run(task, new StoredOffsets(), settings)) {
            for (List<SourceEvent> events = run.task.read(); !events.isEmpty(); events = run.task.read()) {
                for (SourceEvent event : events) {
                    List<SourceRecord> records = ((SourceEvent.Rows) event).records();
                    hadBatch |= records instanceof ColumnarSourceRecords;
                    records.forEach(record ->
                            seen.add(List.of(record, record.sourceOffset().toString())));
                }
                seen.add("the end of a poll");
            }
        } catch (ConnectException e) {
            seen.add(e.getMessage());
        }
        assertThat(hadBatch).as("batches in %s", seen.get(seen.size() - 1)).isEqualTo(inBatches);
        return seen;
    }
}
