package dev.millrace.connector.elasticsearch;

import static dev.millrace.connector.elasticsearch.Worker.ORDERS;
import static dev.millrace.connector.elasticsearch.Worker.awaitCommitted;
import static dev.millrace.connector.elasticsearch.Worker.committed;
import static dev.millrace.connector.elasticsearch.Worker.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.type.LogicalType;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the sink on the mappings, versions and blocks of a real node. JSON has single quotes here. */
@Tag("long")
class SinkIndexesTest {

    private static final Schema ORDER = SchemaBuilder.struct()
            .field("price", Decimal.builder(2).optional().build())
            .field("note", Schema.OPTIONAL_STRING_SCHEMA)
            .field(
                    "at",
                    ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP).optional().build())
            .field("extra", ConnectTypes.builder(LogicalType.JSON).optional().build())
            .build();

    private final TestIndex index = new TestIndex(TestIndex.newName("orders"));
    private final Worker worker = Worker.tolerant();
    private final LoggedWarnings warnings = new LoggedWarnings(ElasticsearchSinkTask.class);
    private ElasticsearchSinkTask task;
    private long offset;

    @AfterEach
    void close() throws IOException {
        task.stop();
        warnings.close();
        index.close();
    }

    private void start(String... more) {
        List<String> settings = new ArrayList<>(List.of("index.name.format", index.name));
        settings.addAll(List.of(more));
        task = worker.start(RealElasticsearch.url(), settings.toArray(String[]::new));
    }

    /** Writes a document with a new id. */
    private void write(Schema schema, Map<String, ?> fields) throws ValueException {
        Object value = schema == null ? fields : ConnectValues.toConnect(schema, fields);
        task.put(List.of(new SinkRecord("orders", 0, null, "k" + offset, schema, value, offset)));
        awaitCommitted(task, ++offset);
    }

    private JsonNode send(String method, String path, String body) throws IOException {
        return index.send(method, path, body.replace('\'', '"'));
    }

    private List<String> find(String query) throws IOException {
        send("POST", "/_refresh", "");
        return send("POST", "/_search", "{'query':" + query + "}").findValuesAsText("_id");
    }

    private String source(String id) throws IOException {
        return send("GET", "/_source/" + id, "").toString().replace('"', '\'');
    }

    private String type(String path) throws IOException {
        return send("GET", "/_mapping/field/" + path, "").findValue("type").asText();
    }

    @Test
    void a_new_index_is_searched_by_the_types_of_the_schema() throws Exception {
        start();
        write(ORDER, Map.of("price", "1234567.89", "note", "2024-03-01", "extra", "{\"a\":1}"));
        write(ORDER, Map.of("price", "1234567.90", "note", "call back", "extra", "{\"a\":{\"b\":2}}"));
        write(ORDER, Map.of("at", "2024-03-01T10:00:00.000100Z", "extra", "[1,\"x\"]"));
        write(ORDER, Map.of("at", "2024-03-01T10:00:00.000200Z", "extra", "5"));
        write(ORDER, Map.of("at", "1950-01-01T00:00:00Z"));
        write(SchemaBuilder.struct().field("later", Schema.FLOAT64_SCHEMA).build(), Map.of("later", 0.1));
        assertThat(worker.reasons).isEmpty();
        assertThat(warnings.lines()).isEmpty();
        assertThat(find("{'term':{'price':1234567.89}}")).containsExactly("k0");
        assertThat(find("{'match':{'note':'call'}}")).containsExactly("k1");
        assertThat(find("{'term':{'at.nanos':'2024-03-01T10:00:00.000200Z'}}")).containsExactly("k3");
        assertThat(find("{'range':{'at':{'lt':'1960-01-01'}}}")).containsExactly("k4");
        assertThat(source("k1")).contains("'extra':{'a':{'b':2}}");
        assertThat(type("later")).isEqualTo("double");
    }

    @Test
    void records_without_a_schema_are_mapped_by_their_first_values() throws Exception {
        start();
        write(null, Map.of("note", "2024-03-01", "at", "2024-03-01T10:00:00Z", "user.rate", 0.5));
        write(null, Map.of("note", "call back", "at", "soon", "user", Map.of("share", 0.25)));
        assertThat(worker.reasons).isEmpty();
        assertThat(List.of(type("note"), type("at"), type("user.rate"), type("user.share")))
                .containsExactly("text", "date", "double", "double");
    }

    @Test
    void the_user_s_template_has_the_last_word() throws Exception {
        String template = "{'index_patterns':['" + index.name + "'],'template':{'mappings':{"
                + "'dynamic_templates':[{'words':{'match_mapping_type':'string','mapping':{'type':'keyword'}}}],"
                + "'properties':{'price':{'type':'float'},'lines':{'type':'nested'}}}}}";
        index.sendTo("PUT", "/_index_template/" + index.name, template.replace('\'', '"'));
        start();
        write(null, Map.of("price", 1.5, "note", "a b", "rate", 0.5, "lines", List.of(Map.of("weight", 0.5))));
        assertThat(List.of(type("price"), type("note"), type("rate"), type("lines.weight")))
                .containsExactly("float", "keyword", "double", "double");
    }

    @Test
    void with_schema_ignore_elasticsearch_guesses() throws Exception {
        start("schema.ignore", "true");
        write(ORDER, Map.of("price", "1.50"));
        assertThat(type("price")).isEqualTo("float");
    }

    @Test
    void an_index_that_was_mapped_by_debezium_s_encoding_keeps_taking_records() throws Exception {
        send("PUT", "/_doc/old", "{'price':1.5,'at':1709287200123456,'extra':'{}'}");
        start();
        write(ORDER, Map.of("price", "2.50", "at", "2024-03-01T10:00:00.000001Z", "extra", "[1]"));
        assertThat(source("k0")).isEqualTo("{'price':2.5,'note':null,'at':1709287200000001,'extra':'[1]'}");
        assertThat(warnings.lines()).singleElement().asString().contains("Field at", "new index");
    }

    @Test
    void an_upsert_keeps_an_unavailable_value_and_all_digits() throws Exception {
        start("write.method", "upsert");
        task.put(List.of(
                record(0, Map.of("id", 7), Map.of("body", "long text", "n", new BigDecimal("12345678901234567.89"))),
                record(1, Map.of("id", 7), Map.of("body", "__debezium_unavailable_value"))));
        awaitCommitted(task, 2);
        assertThat(source("7")).contains("'body':'long text'", "12345678901234567.89");
    }

    @Test
    void a_field_that_names_the_index_is_no_pattern() throws Exception {
        send("PUT", "", "");
        start("index.name.format", "${field:target}");
        write(null, Map.of("target", index.name + "*"));
        assertThat(worker.reasons).singleElement().asString().contains("invalid_index_name_exception");
        assertThat(send("GET", "/_mapping", "").findValue("target")).isNull();
    }

    @Test
    void changes_that_lose_against_another_partition_are_set_aside() {
        start("behavior.on.null.values", "delete");
        task.put(List.of(record(5000, "a", Map.of("n", 1)), record(5001, "b", Map.of("n", 1))));
        awaitCommitted(task, 5002);
        List<SinkRecord> moved = List.of(
                new SinkRecord("orders", 1, null, "a", null, Map.of("n", 2), 0),
                new SinkRecord("orders", 1, null, "b", null, null, 1));
        task.put(moved);
        task.flush(Map.of());
        await().until(() -> {
            task.put(List.of());
            return worker.setAside.size() == 2;
        });
        assertThat(worker.setAside).containsExactlyInAnyOrderElementsOf(moved);
        assertThat(warnings.lines()).singleElement().asString().contains("external.version.header");
    }

    @Test
    void a_repeat_after_a_crash_raises_no_alarm() {
        List<SinkRecord> records = new ArrayList<>();
        for (int n = 0; n < 100; n++) {
            records.add(record(n, "k" + n % 7, n % 10 == 9 ? null : Map.of("n", n)));
        }
        for (int run = 0; run < 2; run++) {
            start("behavior.on.null.values", "delete");
            records.forEach(record -> task.put(List.of(record)));
            task.flush(Map.of(ORDERS, new OffsetAndMetadata(100)));
            awaitCommitted(task, 100);
            task.stop();
        }
        assertThat(worker.reasons).isEmpty();
        assertThat(warnings.lines()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            PUT  | /_block/write     | /_settings | {'index.blocks.write':false}
            PUT  | /_block/read_only | /_settings | {'index.blocks.read_only':false}
            POST | /_close           | /_open     | ""
            """)
    void records_wait_while_their_index_takes_none(String method, String block, String release, String body)
            throws IOException {
        send("PUT", "", "");
        send(method, block, "");
        start();
        task.put(List.of(record(0, "a", Map.of("n", 0.5))));
        await().until(() -> ((Contact.Owner) task)
                .contact()
                .outage()
                .filter(problem -> problem.toString().startsWith("Elasticsearch takes no documents"))
                .isPresent());
        assertThat(committed(task, 1)).isZero();
        send(method, release, body);
        awaitCommitted(task, 1);
        await().until(() -> ((Contact.Owner) task).contact().outage().isEmpty());
        assertThat(worker.reasons).isEmpty();
        assertThat(source("a")).isEqualTo("{'n':0.5}");
        assertThat(type("n")).isEqualTo("double");
    }
}
