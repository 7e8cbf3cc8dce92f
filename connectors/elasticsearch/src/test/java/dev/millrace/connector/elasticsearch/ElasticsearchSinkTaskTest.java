package dev.millrace.connector.elasticsearch;

import static dev.millrace.connector.elasticsearch.Worker.awaitCommitted;
import static dev.millrace.connector.elasticsearch.Worker.committed;
import static dev.millrace.connector.elasticsearch.Worker.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.elasticsearch.FakeElasticsearch.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ElasticsearchSinkTaskTest {

    private final Worker worker = Worker.tolerant();
    private final LoggedWarnings warnings = new LoggedWarnings(ElasticsearchSinkTask.class);
    private FakeElasticsearch cluster;
    private ElasticsearchSinkTask task;

    @BeforeEach
    void startCluster() throws IOException {
        cluster = new FakeElasticsearch();
    }

    @AfterEach
    void stop() {
        if (task != null) {
            task.stop();
        }
        cluster.close();
        warnings.close();
    }

    private void start(String... settings) {
        task = worker.start(cluster.url(), settings);
    }

    private void put(SinkRecord... records) {
        task.put(List.of(records));
        awaitCommitted(task, records[records.length - 1].kafkaOffset() + 1);
    }

    @Test
    void a_document_has_the_id_of_its_record_s_key() {
        start();
        put(record(0, "a", Map.of("n", 1)), record(1, "b", Map.of("n", 2)), record(2, "a", Map.of("n", 3)));
        assertThat(cluster.documents("orders")).isEqualTo(Map.of("a", "{\"n\":3}", "b", "{\"n\":2}"));
    }

    @Test
    void a_document_without_a_key_has_the_id_of_its_record_s_place() {
        start("key.ignore", "true");
        put(record(7, "a", Map.of("n", 1)));
        assertThat(cluster.documents("orders")).containsOnlyKeys("orders+0+7");
    }

    @Test
    void a_record_without_a_value_deletes_its_document() {
        start("behavior.on.null.values", "delete");
        put(record(0, "a", Map.of("n", 1)), record(1, "b", Map.of("n", 2)), record(2, "a", null));
        assertThat(cluster.documents("orders")).containsOnlyKeys("b");
    }

    @Test
    void an_upsert_merges_fields_in_the_order_of_the_records() {
        start("write.method", "upsert");
        cluster.with(Fault.TOO_BUSY, Fault.TOO_BUSY);
        put(
                record(0, "x", Map.of("n", 0)),
                record(1, "a", Map.of("m", 1)),
                record(2, "a", Map.of("n", 2)),
                record(3, "a", Map.of("n", 3)));
        assertThat(cluster.documents("orders").get("a")).isEqualTo("{\"m\":1,\"n\":3}");
    }

    @Test
    void a_repeated_delivery_changes_nothing() {
        start();
        put(record(0, "a", Map.of("n", 1)), record(1, "a", Map.of("n", 2)));
        put(record(0, "a", Map.of("n", 1)));
        assertThat(cluster.documents("orders")).isEqualTo(Map.of("a", "{\"n\":2}"));
    }

    @Test
    void a_data_stream_gets_new_documents_with_a_timestamp() {
        start("data.stream.type", "logs", "data.stream.dataset", "shop.${topic}");
        put(record(0, "a", Map.of("n", 1)));
        put(record(0, "a", Map.of("n", 1)));
        assertThat(cluster.documents("logs-shop.orders-default"))
                .isEqualTo(Map.of("orders+0+0", "{\"@timestamp\":\"2023-11-14T22:13:20Z\",\"n\":1}"));
    }

    @Test
    void the_setting_type_name_of_moved_configs_is_known() {
        assertThat(new ElasticsearchSinkConnector().config().names()).contains("type.name");
    }

    @Test
    void a_user_who_may_only_write_is_warned_that_fields_are_not_mapped() {
        cluster.hideMappings();
        start();
        put(record(0, "a", Map.of("n", 1)), record(1, "b", Map.of("n", 2)));
        assertThat(cluster.documents("orders")).hasSize(2);
        assertThat(warnings.lines()).singleElement().asString().contains("index orders", "view_index_metadata");
    }

    @Test
    void large_records_fill_the_buffer_long_before_their_number_does() {
        cluster.faults(number -> Fault.REFUSED);
        start("tasks.max", "1000", "flush.timeout.ms", "1"); // The smallest share of the heap: 4 MB.
        Map<String, String> large = Map.of("text", "x".repeat(500_000));
        List<SinkRecord> records = LongStream.range(0, 10)
                .mapToObj(offset -> record(offset, "a", large))
                .toList();
        assertThatThrownBy(() -> task.put(records)).hasMessageContaining("flush.timeout.ms");
        cluster.faults(number -> Fault.NONE);
    }

    @Test
    void the_third_sink_of_a_cluster_that_is_away_gets_a_smaller_buffer() {
        cluster.faults(number -> Fault.REFUSED);
        List<ElasticsearchSinkTask> sinks = Stream.generate(
                        () -> Worker.tolerant().start(cluster.url(), "flush.timeout.ms", "1", "max.retries", "1000"))
                .limit(3)
                .toList();
        try {
            List<Long> taken =
                    sinks.stream().map(ElasticsearchSinkTaskTest::fill).toList();

            assertThat(taken.get(1)).isGreaterThan(taken.get(0) * 9 / 10);
            assertThat(taken.get(2)).isBetween(taken.get(0) / 2, taken.get(0) * 3 / 4);
        } finally {
            cluster.faults(number -> Fault.NONE);
            sinks.forEach(ElasticsearchSinkTask::stop);
        }
    }

    /** Returns how many large records a task takes until it has no room. */
    private static long fill(ElasticsearchSinkTask sink) {
        Map<String, String> large = Map.of("text", "x".repeat(500_000));
        var offset = new AtomicLong();
        assertThatThrownBy(() -> {
                    while (offset.get() < 10_000) {
                        sink.put(List.of(record(offset.getAndIncrement(), "a", large)));
                    }
                })
                .hasMessageContaining("flush.timeout.ms");
        return offset.get();
    }

    @Test
    void a_record_that_is_larger_than_the_buffer_is_written() {
        start("tasks.max", "1000");
        put(record(0, "a", Map.of("text", "x".repeat(3_000_000))), record(1, "b", Map.of("n", 1)));
        assertThat(cluster.documents("orders")).containsOnlyKeys("a", "b");
    }

    @Nested
    class With_a_document_that_the_server_refuses {

        private final SinkRecord bad = record(1, "bad", Map.of("bad", true));

        @Test
        void the_others_are_written_and_it_is_reported_with_the_server_s_reason() {
            start();
            put(record(0, "a", Map.of("n", 1)), bad, record(2, "c", Map.of("n", 3)));
            assertThat(cluster.documents("orders")).containsOnlyKeys("a", "c");
            assertThat(worker.setAside).containsExactly(bad);
            assertThat(worker.reasons)
                    .containsExactly(
                            "topic orders partition 0 offset 1: document_parsing_exception: status 400; the cause");
        }

        @Test
        void the_task_fails_when_the_worker_takes_no_failed_records() {
            task = Worker.strict().start(cluster.url());
            task.put(List.of(bad));
            await().untilAsserted(() -> assertThatThrownBy(() -> task.put(List.of()))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("offset 1: document_parsing_exception")
                    .hasMessageContaining("errors.deadletterqueue.topic.name"));
        }

        @Test
        void it_can_be_skipped() {
            task = Worker.strict().start(cluster.url(), "behavior.on.malformed.documents", "warn");
            put(bad, record(2, "c", Map.of("n", 3)));
            assertThat(cluster.documents("orders")).containsOnlyKeys("c");
        }
    }

    @Nested
    class With_a_cluster_that_has_trouble {

        @Test
        void requests_are_repeated() {
            start();
            cluster.with(Fault.REFUSED, Fault.LOST_REQUEST, Fault.LOST_RESPONSE, Fault.TOO_BUSY);
            put(record(0, "a", Map.of("n", 1)), record(1, "b", Map.of("n", 2)));
            assertThat(cluster.documents("orders")).containsOnlyKeys("a", "b");
            assertThat(worker.setAside).isEmpty();
        }

        @Test
        void a_request_that_is_too_large_is_split() {
            start("max.in.flight.requests", "1", "linger.ms", "600000", "batch.size", "4");
            cluster.refusingWith(413);
            put(
                    record(0, "a", Map.of("n", 1)),
                    record(1, "b", Map.of("n", 2)),
                    record(2, "c", Map.of("n", 3)),
                    record(3, "d", Map.of("n", 4)));
            assertThat(cluster.documents("orders")).hasSize(4);
            assertThat(cluster.requests()).isEqualTo(3);
        }

        @Test
        void the_task_fails_when_its_user_may_not_write() {
            start();
            cluster.refusingWith(403);
            task.put(List.of(record(0, "a", Map.of("n", 1))));
            await().untilAsserted(() -> assertThatThrownBy(() -> committed(task, 1))
                    .hasMessageContaining("status 403")
                    .hasMessageContaining("rights"));
        }

        @Test
        void no_offset_is_committed_before_its_document_is_written() {
            cluster.faults(number -> Fault.REFUSED);
            start();
            task.put(List.of(record(5, "a", Map.of("n", 1)), record(6, "b", Map.of("n", 1))));
            await().until(() -> cluster.requests() > 2);
            assertThat(committed(task, 7)).isEqualTo(5);
            cluster.faults(number -> Fault.NONE);
            awaitCommitted(task, 7);
        }

        @Test
        @Tag("long")
        void the_final_documents_are_exact_after_random_faults_and_a_restart() {
            long seed = Long.getLong("seed", 20_260_101);
            Random random = new Random(seed);
            Fault[] kinds = Fault.values();
            cluster.faults(number -> Math.floorMod(number * 31 + seed, 3) == 0
                    ? kinds[Math.floorMod(Long.hashCode(number * seed), kinds.length)]
                    : Fault.NONE);
            List<SinkRecord> records = new ArrayList<>();
            Map<String, String> expected = new TreeMap<>();
            for (int offset = 0; offset < 20_000; offset++) {
                String key = "k" + random.nextInt(3_000);
                boolean isDeletion = random.nextInt(10) == 0;
                records.add(record(offset, key, isDeletion ? null : Map.of("n", offset)));
                if (isDeletion) {
                    expected.remove(key);
                } else {
                    expected.put(key, "{\"n\":" + offset + "}");
                }
            }
            String[] settings = {"behavior.on.null.values", "delete", "batch.size", "100", "max.in.flight.requests", "4"
            };
            start(settings);
            records.subList(0, 12_000).forEach(record -> task.put(List.of(record)));
            int resumeAt = (int) committed(task, 12_000);
            task.stop();
            start(settings);
            task.put(records.subList(resumeAt, records.size()));
            awaitCommitted(task, 20_000);
            assertThat(cluster.documents("orders")).as("seed %s", seed).isEqualTo(expected);
            assertThat(warnings.lines()).as("seed %s", seed).noneMatch(line -> line.contains("version"));
            assertThat(worker.setAside).isEmpty();
        }
    }
}
