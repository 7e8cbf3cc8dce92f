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
