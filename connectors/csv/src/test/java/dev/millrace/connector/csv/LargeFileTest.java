package dev.millrace.connector.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The memory that a file takes is bounded, whatever its rows are. */
class LargeFileTest {

    @TempDir
    Path folder;

    private List<Integer> batchSizes(String text, String... settings) throws IOException {
        Path file = folder.resolve("a.csv");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        Map<String, String> all = Run.settings(settings);
        all.put("input.path", file.toString());
        List<Integer> sizes = new ArrayList<>();
        try (Run run = new Run(new StoredOffsets(), all)) {
            for (List<SourceRecord> batch = run.poll(); batch != null; batch = run.poll()) {
                sizes.add(batch.size());
            }
        }
        return sizes;
    }

    @Test
    void wide_rows_after_narrow_ones_come_in_small_batches() throws IOException {
        List<Integer> sizes = batchSizes("a\n" + "x\n".repeat(1000) + ("x".repeat(1_000_000) + "\n").repeat(20));

        assertThat(sizes.get(0)).isEqualTo(1000);
        assertThat(sizes.subList(1, sizes.size())).allMatch(size -> size <= 5);
        assertThat(sizes.stream().mapToInt(size -> size).sum()).isEqualTo(1020);
    }

    @Test
    void short_rows_under_many_columns_come_in_small_batches() throws IOException {
        assertThat(batchSizes("a" + ",".repeat(4000) + "\n" + "x\n".repeat(100), "csv.skip.lines", "0"))
                .hasSizeGreaterThan(2);
    }

    @Test
    void too_many_columns_are_refused() {
        assertThatThrownBy(() -> batchSizes("a,".repeat(400_000) + "\n1\n"))
                .hasMessageContaining("a.csv:1: the first row has more than 65536 columns");
    }

    @Test
    void a_line_above_the_header_may_be_longer_than_a_row() throws IOException {
        String text = "x".repeat(100_000) + "\r\na\n1\n";

        assertThat(batchSizes(text, "csv.skip.lines", "1", "row.max.bytes", "100", "file.buffer.size.bytes", "64"))
                .containsExactly(1);
    }
}
