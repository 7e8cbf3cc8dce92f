package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesTest {

    @TempDir
    Path folder;

    private Map<String, Map<String, String>> connectors(String source, String sink) throws IOException {
        return Expansion.of(folder, "sources: {orders: {%s}}\nsinks: {out: {%s}}".formatted(source, sink))
                .connectors();
    }

    @Test
    void the_key_of_an_object_chooses_format_and_compression() throws IOException {
        var connectors = connectors("url: 's3://lake/in/*.parquet', key: id", "url: 's3://lake/orders.jsonl.zst'");
        assertThat(connectors.get("job-orders"))
                .containsEntry("connector.class", "dev.millrace.connector.files.ParquetSourceConnector")
                .containsEntry("input.path", "s3://lake/in/*.parquet")
                .containsEntry("key.fields", "id");
        assertThat(connectors.get("job-out"))
                .containsEntry("connector.class", "dev.millrace.connector.files.JsonLinesSinkConnector")
                .containsEntry("output.path", "s3://lake")
                .containsEntry("file.name.template", "orders{{suffix}}.jsonl.zst")
                .containsEntry("file.compression.type", "zstd");
    }

    @Test
    void the_name_of_a_bucket_has_no_extension() throws IOException {
        assertThat(connectors("path: a.json", "url: 's3://lake.example.com'").get("job-out"))
                .containsEntry("file.name.template", "{{topic}}{{suffix}}.csv");
    }
}
