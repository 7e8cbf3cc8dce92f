package dev.millrace.connector.csv.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryLimitTest {

    private static final String BY_FOLDER = "{{field:name=folder}}-{{partition}}-{{start_offset}}.csv";

    @TempDir
    Path folder;

    @Test
    void large_rows_of_many_files_do_not_stay_in_memory() throws IOException {
        SinkWorker worker = SinkWorker.strict(folder);
        CsvSinkTask task = worker.start("file.name.template", BY_FOLDER);
        String text = "x".repeat(1_000_000);
        for (int i = 0; i < 30; i++) {
            task.put(List.of(SinkWorker.record(i, Map.of("folder", i, "text", text))));
        }

        long writtenBytes = 0;
        for (Path file : worker.temporaryFiles()) {
            writtenBytes += Files.size(file);
        }
        assertThat(writtenBytes).isGreaterThan(20_000_000);
        SinkWorker.close(task);
    }

    @Test
    @Tag("long")
    void dozens_of_tasks_release_their_buffers_long_before_each_has_its_own_limit() throws IOException {
        long sharedBytes = Runtime.getRuntime().maxMemory() / 8;
        int rowBytes = 500_000;
        int rows = 15;
        Map<SinkWorker, CsvSinkTask> tasks = new HashMap<>();
        while ((long) tasks.size() * rows * rowBytes < 2 * sharedBytes) {
            SinkWorker worker = SinkWorker.strict(folder.resolve("sink-" + tasks.size()));
            tasks.put(worker, worker.start("file.name.template", BY_FOLDER));
        }
        for (int i = 0; i < rows; i++) {
            var record = SinkWorker.record(i, Map.of("folder", i, "text", "x".repeat(rowBytes)));
            tasks.values().forEach(task -> task.put(List.of(record)));
        }

        long heldBytes = (long) tasks.size() * rows * rowBytes;
        for (SinkWorker worker : tasks.keySet()) {
            for (Path file : worker.temporaryFiles()) {
                heldBytes -= Files.size(file);
            }
        }
        tasks.values().forEach(SinkWorker::close);
        // A task looks at its share before every second row.
        assertThat(heldBytes).isLessThan(sharedBytes + 3L * rowBytes * tasks.size());
    }

    @Test
    void files_are_finished_early_when_all_partitions_together_have_too_many_columns() {
        SinkWorker worker = SinkWorker.strict(folder);
        List<TopicPartition> partitions = IntStream.range(0, 14)
                .mapToObj(i -> new TopicPartition("orders", i))
                .toList();
        CsvSinkTask task = worker.startWith(partitions, "file.name.template", BY_FOLDER);
        Map<String, Integer> value = new HashMap<>();
        IntStream.range(0, 250).forEach(column -> value.put("c" + column, column));
        for (int i = 0; i < 1400; i++) {
            value.put("folder", i);
            task.put(List.of(new SinkRecord("orders", i / 100, null, null, null, Map.copyOf(value), i)));
        }

        assertThat(worker.files()).isNotEmpty();
        task.stop();
        assertThat(worker.files()).hasSize(1400);
    }
}
