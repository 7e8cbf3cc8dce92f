package dev.millrace.connector.elasticsearch;

import static dev.millrace.connector.elasticsearch.Worker.awaitCommitted;
import static dev.millrace.connector.elasticsearch.Worker.committed;
import static dev.millrace.connector.elasticsearch.Worker.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.rows.connect.verify.Retirement;
import dev.millrace.rows.connect.verify.SinkTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the sink on a real node. */
@Tag("long")
class ElasticsearchSinkTest {

    private final String url = RealElasticsearch.url();
    private final String index = "orders-" + Long.toString(System.nanoTime(), 36);
    private final Worker worker = Worker.tolerant();

    private Map<String, JsonNode> documents() throws IOException {
        Map<String, JsonNode> documents = new HashMap<>();
        ElasticsearchClient client = new Rest(
                        new ElasticsearchSinkConfig(Map.of("connection.url", url, "read.timeout.ms", "60000"))
                                .connection())
                .typed();
        try {
            client.indices().refresh(refresh -> refresh.index(index));
            client.search(search -> search.index(index).size(10_000), JsonNode.class)
                    .hits()
                    .hits()
                    .forEach(hit -> documents.put(hit.id(), hit.source()));
        } finally {
            client._transport().close();
        }
        return documents;
    }

    @Test
    void documents_are_exact_after_a_restart_and_refused_ones_are_set_aside() throws IOException {
        String[] settings = {
            "behavior.on.null.values",
            "delete",
            "index.name.format",
            index,
            "max.in.flight.requests",
            "4",
            "batch.size",
            "500"
        };
        Random random = new Random(1);
        List<SinkRecord> records = new ArrayList<>();
        Map<String, Integer> expected = new HashMap<>();
        for (int offset = 0; offset < 50_000; offset++) {
            String key = "k" + random.nextInt(5_000);
            boolean isDeletion = random.nextInt(20) == 0;
            records.add(record(offset, key, isDeletion ? null : Map.of("n", offset)));
            if (isDeletion) {
                expected.remove(key);
            } else {
                expected.put(key, offset);
            }
        }
        ElasticsearchSinkTask first = worker.start(url, settings);
        first.put(records.subList(0, 30_000));
        int resumeAt = (int) committed(first, 30_000);
        first.stop();
        ElasticsearchSinkTask second = worker.start(url, settings);
        second.put(records.subList(resumeAt, records.size()));
        SinkRecord refused = record(50_000, "text", Map.of("n", "no number"));
        second.put(List.of(refused));
        awaitCommitted(second, 50_001);
        second.stop();

        Map<String, Integer> found = new HashMap<>();
        documents().forEach((id, document) -> found.put(id, document.get("n").asInt()));
        assertThat(found).isEqualTo(expected);
        assertThat(worker.setAside).containsExactly(refused);
        assertThat(worker.reasons.get(0)).contains("offset 50000").contains("[n]");
    }

    @Test
    void documents_are_written_through_an_alias_but_not_to_an_index_of_its_name() throws IOException {
        try (TestIndex target = new TestIndex(TestIndex.newName("target"), 1, "\"n\":{\"type\":\"long\"}")) {
            target.send("PUT", "/_alias/" + index, "");
            ElasticsearchSinkTask task = worker.start(
                    url,
                    "external.resource.usage",
                    "alias_index",
                    "topic.to.external.resource.mapping",
                    "orders:" + index + ",clicks:" + index + "-missing");
            task.put(List.of(record(0, "a", Map.of("n", 1, "x", 1.5))));
            awaitCommitted(task, 1);
            await().untilAsserted(() -> assertThatThrownBy(
                            () -> task.put(List.of(new SinkRecord("clicks", 0, null, "b", null, Map.of("n", 2), 0))))
                    .hasMessageContainingAll(index + "-missing", "index_not_found_exception"));
            task.stop();
            assertThat(worker.setAside).isEmpty();
            assertThat(target.send("GET", "/_mapping", "")
                            .findValue("x")
                            .path("type")
                            .asText())
                    .isEqualTo("double");
            assertThat(target.numbers()).isEqualTo(Map.of("a", 1L));
        }
    }

    @Test
    void a_tombstone_deletes_an_upserted_document_also_when_the_records_are_delivered_again() throws IOException {
        for (int delivery = 0; delivery < 2; delivery++) {
            upsertAndDelete(
                    url, record(0, "a", Map.of("old", 1)), record(1, "a", null), record(2, "a", Map.of("n", 2)));
        }

        assertThat(documents().get("a")).hasToString("{\"n\":2}");
    }

    @Test
    void an_upsert_that_is_sent_again_stays_before_its_tombstone() throws IOException {
        try (FaultyProxy proxy = new FaultyProxy(url, request -> FaultyProxy.Fault.BUSY)) {
            upsertAndDelete(
                    proxy.url(), record(0, "b", Map.of("n", 0)), record(1, "a", Map.of("n", 1)), record(2, "a", null));
        }

        assertThat(documents()).containsOnlyKeys("b");
    }

    private void upsertAndDelete(String address, SinkRecord... records) {
        ElasticsearchSinkTask task = worker.start(
                address,
                "write.method",
                "upsert",
                "behavior.on.null.values",
                "delete",
                "max.in.flight.requests",
                "1",
                "linger.ms",
                "200",
                "index.name.format",
                index);
        task.put(List.of(records));
        awaitCommitted(task, records.length);
        task.stop();
    }

    @Test
    void upserts_merge_fields() throws IOException {
        ElasticsearchSinkTask task = worker.start(url, "write.method", "upsert", "index.name.format", index);
        task.put(List.of(
                record(0, "a", Map.of("m", 1)), record(1, "a", Map.of("n", 1)), record(2, "a", Map.of("n", 2))));
        awaitCommitted(task, 3);
        task.stop();
        assertThat(documents()).containsOnlyKeys("a");
        assertThat(documents().get("a").toString()).isEqualTo("{\"m\":1,\"n\":2}");
    }

    @Test
    void the_topic_after_a_purge_wins_and_keeps_its_order_when_the_index_loses_its_count() throws IOException {
        try (var target = new TestIndex(index)) {
            purge();
            write(record(50, "a", Map.of("n", 1)), record(51, "b", Map.of("n", 2)));
            target.send("PUT", "/_mapping", "{\"_meta\":{\"owner\":\"shop\"}}");
            assertThat(target.send("GET", "/_doc/a", "").path("_version").asLong())
                    .isEqualTo(50);

            purge();
            write(record(8, "b", null), record(9, "a", Map.of("n", 3)));
            assertThat(target.numbers()).isEqualTo(Map.of("a", 3L));
            purge();
            write(record(0, "b", Map.of("n", 4)), record(1, "a", Map.of("n", 5)), record(2, "b", Map.of("n", 6)));
            assertThat(target.numbers()).isEqualTo(Map.of("a", 5L, "b", 6L));
            assertThat(target.send("GET", "/_mapping", "").findValuesAsText("owner"))
                    .containsExactly("shop");

            target.send("PUT", "/_mapping", "{\"_meta\":{}}");
            write(record(0, "b", Map.of("n", 4)), record(2, "b", Map.of("n", 6)), record(3, "a", Map.of("n", 7)));
            assertThat(target.numbers()).isEqualTo(Map.of("a", 7L, "b", 6L));
            assertThat(worker.reasons).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"key.required", "key.ignore"})
    void old_documents_are_overwritten_and_the_others_go_once_the_topic_is_complete(String mode) throws IOException {
        Map<String, String> settings = Map.of(
                "name",
                index,
                "connection.url",
                url,
                "index.name.format",
                index,
                "read.timeout.ms",
                "60000",
                mode,
                "true");
        try (var target = new TestIndex(index, 2, "")) {
            target.put(Map.of("mine", "{\"n\":-1}"));
            List<SinkRecord> first = IntStream.range(0, 5_001)
                    .mapToObj(n -> record(n, "k" + n, Map.of("n", n)))
                    .toList();
            writeTopic(settings, first, false);
            retire(settings, first);
            List<SinkRecord> unfinished =
                    List.of(record(0, "k0", Map.of("n", 7_000)), record(9_000, "new", Map.of("n", 7_001)));
            assertThat(writeTopic(settings, unfinished, false)).containsExactly("orders");
            assertThat(target.numbers().values())
                    .hasSize(5_003)
                    .contains(7_000L, 1L)
                    .doesNotContain(0L);

            retire(settings, unfinished);
            writeTopic(settings, List.of(record(0, "k0", Map.of("n", 8_000))), true);
            assertThat(target.numbers().values()).containsExactlyInAnyOrder(-1L, 8_000L);
            assertThat(writeTopic(settings, List.of(), false)).isEmpty();
        }
    }

    private static void retire(Map<String, String> settings, List<SinkRecord> records) {
        try (SinkTarget target = new ElasticsearchSinkConnector().openTarget(settings)) {
            Retirement list = target.retire("orders");
            records.forEach(record -> list.add(target.expect(record)));
            list.finish();
            assertThat(target.isReplacing("orders")).isTrue();
        }
    }

    /** Returns the topics that the task is replacing. */
    private Set<String> writeTopic(Map<String, String> settings, List<SinkRecord> records, boolean completes) {
        var own = new Worker.Own();
        ElasticsearchSinkTask task = own.start(
                url,
                settings.entrySet().stream()
                        .flatMap(setting -> Stream.of(setting.getKey(), setting.getValue()))
                        .toArray(String[]::new));
        task.put(records);
        Worker.awaitCommitted(task, 10_000);
        own.completed = completes ? own.replaced : Set.of();
        task.put(List.of());
        task.flush(Map.of());
        task.stop();
        return own.replaced;
    }

    private void purge() {
        new ElasticsearchSinkConnector()
                .endTopics(
                        Map.of("connection.url", url, "index.name.format", index, "read.timeout.ms", "60000"),
                        wantsMore -> assertThat(wantsMore.test(record(0, null, null)))
                                .isFalse());
    }

    private void write(SinkRecord... records) {
        ElasticsearchSinkTask task = worker.start(url, "index.name.format", index, "behavior.on.null.values", "delete");
        task.put(List.of(records));
        Worker.awaitCommitted(task, records[records.length - 1].kafkaOffset() + 1);
        task.flush(Map.of());
        task.stop();
    }
}
