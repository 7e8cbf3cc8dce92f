package dev.millrace.connector.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.millrace.connector.elasticsearch.FaultyProxy.Fault;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the source on a real node. */
@Tag("long")
class ElasticsearchSourceTest {

    private static final String DATE = "\"at\":{\"type\":\"date\"}";
    private static final String NUMBER = "\"n\":{\"type\":\"long\"}";

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
    }

    private TestIndex index(String name, int shards, String properties) throws IOException {
        TestIndex index = new TestIndex(name, shards, properties);
        opened.add(index);
        return index;
    }

    private SourceWorker worker(String indexes, String... settings) {
        SourceWorker worker = new SourceWorker(RealElasticsearch.url(), settings);
        worker.configs().put("index.names", indexes);
        opened.add(worker);
        return worker;
    }

    /** Documents with numbers from the first to before the last. */
    private static Map<String, String> documents(int first, int last, String fields) {
        Map<String, String> documents = new LinkedHashMap<>();
        for (int n = first; n < last; n++) {
            documents.put("d" + n, "{\"n\":" + n + fields + "}");
        }
        return documents;
    }

    private static List<Object> ids(List<SourceRecord> records) {
        return records.stream().map(SourceRecord::key).toList();
    }

    @Test
    void documents_with_the_same_date_are_read_once_from_any_offset_on() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 3, DATE);
        Map<String, String> documents = documents(0, 50, ",\"at\":\"2024-03-01T10:00:00Z\"");
        documents.putAll(documents(50, 60, ",\"at\":\"2024-03-02T10:00:00Z\""));
        index.put(documents);
        SourceWorker worker = worker(index.name, "incrementing.field.name", "at", "batch.max.rows", "7");
        List<SourceRecord> all = worker.start(1).readAll();
        assertThat(ids(all)).containsExactlyInAnyOrderElementsOf(documents.keySet());
        worker.stop();
        for (int kept = 0; kept < all.size(); kept += 13) {
            SourceWorker restarted = worker(index.name, "incrementing.field.name", "at", "batch.max.rows", "7");
            restarted.store(all.subList(0, kept));
            assertThat(ids(restarted.start(1).readAll()))
                    .containsExactlyInAnyOrderElementsOf(ids(all.subList(kept, all.size())));
            restarted.stop();
        }
    }

    @Test
    void an_empty_index_is_described_before_the_start_and_by_one_record() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 2, NUMBER);
        SourceWorker worker = worker(index.name, "table.definition.header", "true");

        SinkRecord described = new ElasticsearchSourceConnector()
                .describe(worker.configs())
                .get(0)
                .record();
        List<SourceRecord> records = worker.start(2).readAll();

        assertThat(described.valueSchema().field("n").schema()).isEqualTo(Schema.OPTIONAL_INT64_SCHEMA);
        assertThat(records).hasSize(1);
        assertThat(TableDescription.of(records.get(0)).columns().fields())
                .isEqualTo(described.valueSchema().fields());
        SourceWorker restarted = worker(index.name, "table.definition.header", "true");
        restarted.store(records);
        assertThat(restarted.start(1).readAll()).isEmpty();
    }

    @Test
    void new_and_changed_documents_are_read_without_a_field() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 2, NUMBER);
        index.put(documents(0, 10, ""));
        SourceWorker worker = worker(index.name).start(2);
        assertThat(worker.taskCount()).isEqualTo(2);
        assertThat(worker.read(10)).hasSize(10);
        index.put(Map.of("d3", "{\"n\":33}", "d10", "{\"n\":10}"));
        assertThat(worker.read(2))
                .extracting(record -> record.key() + "=" + ((Struct) record.value()).getInt64("n"))
                .containsExactlyInAnyOrder("d3=33", "d10=10");
    }

    @Test
    void numbers_are_those_of_the_documents_whatever_type_was_guessed() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 1, "");
        index.put(Map.of("a", "{\"price\":10,\"amount\":0.5}"));
        index.put(Map.of("b", "{\"price\":19.99,\"amount\":1234567.89}"));
        assertThat(worker(index.name).start(1).readAll())
                .extracting(record -> ConnectValues.toJava(null, record.value()))
                .containsExactly(Map.of("price", 10.0, "amount", 0.5), Map.of("price", 19.99, "amount", 1234567.89));
    }

    @Test
    void large_documents_after_small_ones_are_read_and_one_beyond_the_limit_is_named() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 1, NUMBER + ",\"blob\":{\"enabled\":false}");
        index.put(documents(0, 150, ""));
        index.put(documents(150, 162, ",\"blob\":\"" + "x".repeat(700_000) + "\""));
        index.put(documents(162, 170, ""));
        // The smallest share of the heap: 4 MB.
        SourceWorker worker = worker(index.name, "tasks.max", "1000").start(1);
        assertThat(ids(worker.readAll()))
                .containsExactlyElementsOf(documents(0, 170, "").keySet());
        index.put(Map.of("long", "{\"blob\":\"" + "x".repeat(5_000_000) + "\"}"));
        assertThatThrownBy(() -> worker.read(1)).hasMessageContainingAll(index.name, "document long is too large");
        index.put(Map.of("long", "{\"blob\":[" + "{},".repeat(500_000) + "{}]}"));
        assertThatThrownBy(worker(index.name, "tasks.max", "1000", "query", "{\"ids\":{\"values\":[\"long\"]}}")
                        .start(1)::readAll)
                .hasMessageContaining("document long is too large");
    }

    @Test
    void the_documents_of_a_shrunken_index_are_read_once_from_any_offset_on() throws Exception {
        TestIndex origin = index(TestIndex.newName("orders"), 3, NUMBER);
        origin.put(documents(0, 60, ""));
        TestIndex shrunken = resize(origin, "_shrink", 1);
        List<SourceRecord> all =
                worker(shrunken.name, "batch.max.rows", "4").start(1).readAll();
        assertThat(ids(all))
                .containsExactlyInAnyOrderElementsOf(documents(0, 60, "").keySet());
        for (int kept = 1; kept <= 3; kept++) {
            SourceWorker restarted = worker(shrunken.name);
            restarted.store(all.subList(0, kept));
            assertThat(ids(restarted.start(1).readAll()))
                    .containsExactlyInAnyOrderElementsOf(ids(all.subList(kept, all.size())));
        }
    }

    @ParameterizedTest
    @CsvSource({"_shrink, 3, 1, ''", "_shrink, 4, 2, n", "_split, 2, 4, ''", "_clone, 2, 2, n"})
    void a_successor_goes_on_where_its_origin_was_left(String action, int from, int to, String field) throws Exception {
        TestIndex origin = index(TestIndex.newName("orders"), from, NUMBER);
        String alias = TestIndex.newName("alias");
        origin.send("PUT", "/_alias/" + alias, "");
        origin.put(documents(0, 60, ""));
        SourceWorker worker = worker(alias, "incrementing.field.name", field, "batch.max.rows", "5");
        worker.store(worker.start(1).readAll());
        worker.stop();
        origin.put(documents(60, 65, ""));
        resize(origin, action, to).send("PUT", "/_alias/" + alias, "");
        origin.send("DELETE", "", "");
        List<SourceRecord> rest = worker.start(1).readAll();
        assertThat(ids(rest))
                .containsExactlyInAnyOrderElementsOf(documents(60, 65, "").keySet());
        worker.stop();
        worker.store(rest);
        assertThat(worker.start(1).readAll()).isEmpty();
    }

    /** Does what a lifecycle policy does. */
    private TestIndex resize(TestIndex origin, String action, int shards) throws IOException {
        TestIndex successor = new TestIndex(TestIndex.newName("resized"));
        opened.add(successor);
        origin.send("PUT", "/_settings", "{\"index.blocks.write\":true,\"index.lifecycle.name\":\"policy\"}");
        origin.send(
                "POST",
                "/" + action + "/" + successor.name,
                "{\"settings\":{\"index.number_of_replicas\":0,\"index.number_of_shards\":" + shards + "}}");
        successor.sendTo("GET", "/_cluster/health/" + successor.name + "?wait_for_status=green&timeout=100s", "");
        return successor;
    }

    @Test
    void a_schema_has_the_types_of_the_mapping() throws Exception {
        TestIndex index = index(
                TestIndex.newName("orders"),
                1,
                DATE
                        + ",\"price\":{\"type\":\"double\"},\"count\":{\"type\":\"integer\"},\"tags\":{\"type\":\"keyword\"},"
                        + "\"user\":{\"properties\":{\"name\":{\"type\":\"text\"}}}");
        index.put(
                Map.of(
                        "a",
                        "{\"at\":\"2024-03-01T10:00:00.5+01:00\",\"price\":\"1.5\",\"count\":[2],\"tags\":\"x\",\"user.name\":\"Ann\"}"));
        SourceWorker worker = worker(
                index.name, "field.as.array.include", "tags", "document.metadata", "fields", "topic.prefix", "es-");
        SourceRecord record = worker.start(1).readAll().get(0);
        Struct value = (Struct) record.value();
        value.validate();
        assertThat(record.topic()).isEqualTo("es-" + index.name);
        assertThat(value.get("at")).isEqualTo(new Date(1_709_283_600_500L));
        assertThat(value.get("price")).isEqualTo(1.5);
        assertThat(value.get("count")).isEqualTo(2);
        assertThat(value.get("tags")).isEqualTo(List.of("x"));
        assertThat(value.getStruct("user").get("name")).isEqualTo("Ann");
        assertThat(value.get("_id")).isEqualTo("a");
        assertThat(value.get("_version")).isEqualTo(1L);
    }

    @Test
    void an_unexpected_array_fails_with_the_setting_to_add() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 1, NUMBER);
        index.put(Map.of("a", "{\"n\":[1,2],\"tags\":[\"x\",\"y\"]}"));
        SourceWorker worker = worker(index.name).start(1);
        assertThatThrownBy(worker::readAll).hasMessageContaining("field.as.array.include=n,tags");
    }

    @Test
    void a_query_and_the_filter_of_an_alias_select_documents() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 2, NUMBER);
        String alias = TestIndex.newName("alias");
        index.put(documents(0, 20, ""));
        index.send("PUT", "/_alias/" + alias, "{\"filter\":{\"range\":{\"n\":{\"lt\":10}}}}");
        SourceWorker worker = worker(
                alias,
                "query",
                "{\"query\":{\"range\":{\"n\":{\"gte\":8}}}}",
                "output.format.value",
                "schemaless",
                "document.metadata",
                "headers");
        List<SourceRecord> records = worker.start(2).readAll();
        assertThat(records).extracting(SourceRecord::value).containsExactlyInAnyOrder(Map.of("n", 8L), Map.of("n", 9L));
        assertThat(records)
                .allSatisfy(record -> assertThat(record.topic()).isEqualTo(alias))
                .allSatisfy(record -> assertThat(record.headers()
                                .lastWithName("elasticsearch.index")
                                .value())
                        .isEqualTo(index.name));
    }

    @Test
    void new_indexes_of_a_pattern_are_found() throws Exception {
        String prefix = TestIndex.newName("logs");
        index(prefix + "-1", 1, NUMBER).put(documents(0, 5, ""));
        SourceWorker worker = worker(prefix + "-*").start(4);
        assertThat(worker.taskCount()).isEqualTo(1);
        List<SourceRecord> first = worker.read(5);
        index(prefix + "-2", 1, NUMBER).put(documents(5, 10, ""));
        worker.awaitReconfiguration();
        worker.stop();
        worker.store(first);
        worker.start(4);
        assertThat(worker.taskCount()).isEqualTo(2);
        assertThat(ids(worker.readAll())).containsExactlyInAnyOrder("d5", "d6", "d7", "d8", "d9");
    }

    @Test
    void an_index_that_is_created_again_is_read_from_its_beginning() throws Exception {
        String name = TestIndex.newName("orders");
        SourceWorker worker = worker(name);
        try (TestIndex index = new TestIndex(name, 1, NUMBER)) {
            index.put(documents(0, 20, ""));
            worker.store(worker.start(1).readAll());
            worker.stop();
        }
        index(name, 1, NUMBER).put(documents(0, 3, ""));
        assertThat(ids(worker.start(1).readAll())).containsExactly("d0", "d1", "d2");
    }

    @Test
    void documents_are_read_once_through_faults_of_the_cluster() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 2, NUMBER);
        index.put(documents(0, 500, ""));
        Fault[] kinds = {Fault.STATUS_429, Fault.LOST_REQUEST, Fault.EXPIRED, Fault.STATUS_503, Fault.LOST_RESPONSE};
        FaultyProxy proxy = new FaultyProxy(
                RealElasticsearch.url(),
                number -> number == 10
                        ? Fault.TIME_OUT
                        : number % 7 == 0 ? kinds[number / 7 % kinds.length] : Fault.NONE);
        opened.add(proxy);
        SourceWorker worker =
                worker(index.name, "connection.url", proxy.url(), "batch.max.rows", "20", "read.timeout.ms", "2000");
        assertThat(ids(worker.start(1).readAll()))
                .containsExactlyInAnyOrderElementsOf(documents(0, 500, "").keySet());
    }

    private SourceWorker refused(String text, String type, String reason) throws IOException {
        TestIndex index = index(TestIndex.newName("orders"), 1, NUMBER);
        index.put(documents(0, 2, ""));
        FaultyProxy proxy = new FaultyProxy(RealElasticsearch.url(), number -> Fault.NONE);
        opened.add(proxy);
        proxy.refuse(text, type, reason);
        return worker(index.name, "connection.url", proxy.url()).start(1);
    }

    @Test
    void a_version_that_can_not_be_asked_for_vectors_is_read() throws Exception {
        SourceWorker worker = refused(
                "exclude_vectors", "parsing_exception", "Unknown key for a VALUE_BOOLEAN in [exclude_vectors].");
        assertThat(ids(worker.readAll())).containsExactly("d0", "d1");
    }

    @Test
    void an_index_without_sequence_numbers_fails_with_the_remedy() throws Exception {
        SourceWorker worker = refused(
                "_seq_no",
                "illegal_argument_exception",
                "not possible when [index.disable_sequence_numbers] is [true]");
        assertThatThrownBy(worker::readAll).hasMessageContainingAll("has no sequence numbers", "index.names");
    }

    @Test
    void a_task_stops_while_the_cluster_does_not_answer() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 1, NUMBER);
        index.put(documents(0, 5, ""));
        FaultyProxy proxy =
                new FaultyProxy(RealElasticsearch.url(), number -> number > 2 ? Fault.TIME_OUT : Fault.NONE);
        opened.add(proxy);
        SourceWorker worker = worker(index.name, "connection.url", proxy.url(), "read.timeout.ms", "3600000")
                .start(1);
        await().until(() -> proxy.requests() > 2);
        assertTimeoutPreemptively(Patience.LIMIT, worker::stop);
    }

    @Test
    void a_transaction_ends_with_the_last_document_that_is_there() throws Exception {
        TestIndex index = index(TestIndex.newName("orders"), 1, NUMBER);
        index.put(documents(0, 20, ""));
        SourceWorker worker = worker(index.name, "batch.max.rows", "5");
        worker.start(1).readAll();
        assertThat(ids(worker.transactionEnds)).containsExactly("d19");
    }
}
