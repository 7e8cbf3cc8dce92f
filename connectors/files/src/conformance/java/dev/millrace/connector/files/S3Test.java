package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.TcpProxy;
import dev.millrace.connector.files.confluent.ConfluentS3SinkConnector;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class S3Test {

    private final String bucket = S3Server.newBucket();
    private final String url = "s3://" + bucket;
    private final Worker worker = new Worker(S3Server.settings(S3Server.PORT));

    /** Returns rows of 2 KB that hardly compress. */
    private static List<Map<String, Object>> rows(int count) {
        var random = new Random(1);
        return IntStream.range(0, count)
                .mapToObj(id -> {
                    byte[] noise = new byte[1500];
                    random.nextBytes(noise);
                    return Map.<String, Object>of(
                            "id", id, "text", "x" + Base64.getEncoder().encodeToString(noise));
                })
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void a_file_of_several_parts_is_read_on_after_an_outage(Format format) throws Exception {
        worker.write(
                format.sink.get(),
                url,
                rows(4000),
                "s3.part.size",
                5 << 20,
                "parquet.block.size",
                1 << 20,
                "file.compression.type",
                "gzip");
        try (var proxy = new TcpProxy(S3Server.PORT)) {
            SourceTask task = new Worker(S3Server.settings(proxy.port()))
                    .start(format.source.get(), url + "/rows*", "batch.size", 10);
            List<SourceRecord> read = new ArrayList<>(task.poll());
            proxy.cut();
            assertThatThrownBy(() -> {
                        while (true) {
                            read.addAll(task.poll());
                        }
                    })
                    .isInstanceOf(RetriableException.class);
            proxy.restore();
            read.addAll(Worker.drain(task));
            task.stop();
            assertThat(read.stream().map(Format::id).toList())
                    .isEqualTo(IntStream.range(0, 4000).boxed().toList());
        }
    }

    @Test
    void the_next_task_aborts_the_upload_of_one_that_has_lost_the_partition() throws Exception {
        SinkTask old = worker.start(new JsonLinesSinkConnector(), url, "s3.part.size", 5 << 20);
        old.put(Worker.records(rows(3000)));
        assertThat(S3Server.uploads(bucket)).hasSize(1);
        assertThat(S3Server.keys(bucket)).isEmpty();

        worker.write(new JsonLinesSinkConnector(), url, rows(2));
        assertThat(S3Server.uploads(bucket)).isEmpty();
        assertThatThrownBy(() -> old.flush(Map.of())).hasMessageContaining("another task");
        old.stop();
        assertThat(Format.JSON_LINES.readAll(worker, url))
                .extracting(Format::id)
                .containsExactly(0, 1);
    }

    @Test
    void folders_may_have_any_characters() throws Exception {
        List<String> places = List.of("Côte d'Ivoire", "日".repeat(83), "a + \u0001\uFFFF", "");
        List<Map<String, Object>> rows = places.stream()
                .map(place -> Map.<String, Object>of("id", 1, "place", place))
                .toList();

        worker.write(
                new ParquetSinkConnector(),
                url,
                rows,
                "partition.field.name",
                "place",
                "partition.fields.in.files",
                false);

        assertThat(S3Server.keys(bucket)).anyMatch(key -> key.startsWith("place=Côte d%27Ivoire/"));
        assertThat(Format.PARQUET.readAll(worker, url))
                .extracting(record -> ((Struct) record.value()).getString("place"))
                .containsExactlyInAnyOrderElementsOf(places);
    }

    @Test
    void the_trial_of_a_wrong_etag_costs_the_next_request_no_retry() {
        Map<String, String> settings = worker.settings("output.path", url, "s3.part.retries", 0);

        for (long offset = 0; offset < 100; offset++) {
            assertThat(new JsonLinesSinkConnector().alterOffsets(settings, Map.of(Worker.ROWS, offset)))
                    .isTrue();
        }
    }

    @Test
    void a_listing_has_all_pages_and_any_names() throws Exception {
        IntStream.range(0, 1001).parallel().forEach(i -> S3Server.put(bucket, "in/" + i, ""));
        S3Server.put(bucket, "in/z + 5%.jsonl", "{\"id\":1}");
        S3Server.put(bucket, "in/zz/day=1/a.jsonl", "{\"id\":2}");
        S3Server.put(bucket, "in/.hidden/a.jsonl", "{\"id\":3}");
        assertThat(worker.read(new JsonLinesSourceConnector(), url + "/in/"))
                .extracting(Format::id)
                .containsExactly(1);
        assertThat(worker.read(new JsonLinesSourceConnector(), url + "/**/*.jsonl"))
                .extracting(Format::id)
                .containsExactly(1, 2);
    }

    @ParameterizedTest
    @CsvSource({"/", "/t/day=1", "/**/*.parquet"})
    void a_delta_table_is_refused(String path) {
        S3Server.put(bucket, "t/_delta_log/0.json", "{}");
        S3Server.put(bucket, "t/day=1/a.parquet", "");

        assertThatThrownBy(() ->
                        worker.read(new ParquetSourceConnector(), url + path, "input.path.walk.recursively", true))
                .hasMessageStartingWith("input.path: " + url + "/t is a Delta table");
    }

    @Test
    void a_replaced_object_is_read_on_only_if_it_has_the_earlier_rows() throws Exception {
        S3Server.put(bucket, "a.jsonl", "{\"id\":1}\n");
        Format.JSON_LINES.readAll(worker, url).forEach(worker::commit);
        assertThat(Format.JSON_LINES.readAll(worker, url)).isEmpty();
        S3Server.put(bucket, "a.jsonl", "{\"id\":1}\n{\"id\":2}\n");
        assertThat(Format.JSON_LINES.readAll(worker, url))
                .extracting(Format::id)
                .containsExactly(2);
        S3Server.put(bucket, "a.jsonl", "{\"id\":3}\n");
        assertThatThrownBy(() -> Format.JSON_LINES.readAll(worker, url))
                .hasMessageContaining("is not the file that was read");
    }

    @Test
    void a_committed_object_is_moved_without_replacing_another() throws Exception {
        S3Server.put(bucket, "in/a.jsonl", "{\"id\":1}");
        S3Server.put(bucket, "done/a.jsonl", "{\"id\":0}");
        SourceTask task = worker.start(new JsonLinesSourceConnector(), url + "/in", "finished.path", url + "/done");
        Worker.drain(task).forEach(worker::commit);
        task.stop();
        assertThat(S3Server.keys(bucket)).containsExactly("done/a.jsonl", "done/a_2.jsonl");
    }

    @Test
    void mistakes_are_named() {
        S3Server.put(bucket, "rows-0-00000000000000000000.parquet", "mine");
        assertThatThrownBy(() -> worker.write(new ParquetSinkConnector(), url, rows(1)))
                .hasMessageContaining("exists and is not replaced");
        assertThatThrownBy(() -> new ParquetSinkConnector().start(worker.settings("output.path", "s3://missing/a")))
                .hasMessageStartingWith("output.path: s3://missing/a: the bucket does not exist");
        assertThatThrownBy(() -> worker.read(new ParquetSourceConnector(), url, "aws.secret.access.key", "wrong"))
                .hasMessageEndingWith("check the access key and its secret");
    }

    @ParameterizedTest
    @CsvSource({
        "Default,json.Json,partition=0/rows+0+0000000000.json",
        "Field,parquet.Parquet,id=0/rows+0+0000000000.snappy.parquet",
        "Hourly,json.Json,year=2026/month=03/day=01/hour=12/rows+0+0000000000.json"
    })
    void a_config_of_confluents_sink_gives_its_file_names(String partitioner, String format, String name)
            throws Exception {
        Struct value = new Struct(
                        SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA).build())
                .put("id", 0);
        worker.write(
                new ConfluentS3SinkConnector(),
                "ignored",
                List.of(value),
                "s3.bucket.name",
                bucket,
                "flush.size",
                3,
                "format.class",
                "io.confluent.connect.s3.format." + format + "Format",
                "partitioner.class",
                "io.confluent.connect.storage.partitioner." + partitioner + "Partitioner",
                "partition.field.name",
                "id",
                "timestamp.extractor",
                "Record");
        assertThat(S3Server.keys(bucket)).containsExactly("topics/rows/" + name);
        assertThat((name.endsWith("json") ? Format.JSON_LINES : Format.PARQUET).readAll(worker, url))
                .extracting(Format::id)
                .containsExactly(0);
    }
}
