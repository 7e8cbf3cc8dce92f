package dev.millrace.connector.elasticsearch;

import static dev.millrace.connector.elasticsearch.Worker.awaitCommitted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs configs of Confluent's sink on a real node, also on indexes as that sink leaves them. JSON has single quotes here. */
@Tag("long")
class ConfluentIndexesTest {

    private static final Schema ORDER = SchemaBuilder.struct()
            .field("day", Date.SCHEMA)
            .field("time", Time.SCHEMA)
            .field("at", Timestamp.SCHEMA)
            .field("micros", ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP).build())
            .field("json", ConnectTypes.builder(LogicalType.JSON).build())
            .build();

    private static final String DOCUMENT =
            "{'day':%s,'time':36000000,'at':1709287200000,'micros':1000001,'json':'[1]'}";

    private final TestIndex index = new TestIndex(TestIndex.newName("orders"));
    private ElasticsearchSinkTask task;

    @AfterEach
    void close() throws IOException {
        task.stop();
        index.close();
    }

    /** Writes the first record of a partition, and ends the input. */
    private void write(String schemaIgnore) throws ValueException {
        task = ConfluentSinkTest.startTask(
                RealElasticsearch.url(),
                "topic.index.map=orders:" + index.name,
                "key.ignore=true",
                "schema.ignore=" + schemaIgnore);
        Object value = ConnectValues.toConnect(
                ORDER,
                Map.of(
                        "day", "2024-03-01",
                        "time", "10:00:00",
                        "at", "2024-03-01T10:00:00Z",
                        "micros", "1970-01-01T00:00:01.000001",
                        "json", "[1]"));
        task.put(List.of(new SinkRecord("orders", 0, null, null, ORDER, value, 0)));
        awaitCommitted(task, 1);
        task.flush(Map.of());
    }

    private void put(String path, String body) throws IOException {
        index.send("PUT", path, body.replace('\'', '"'));
    }

    private String source() throws IOException {
        return index.send("GET", "/_source/orders%2B0%2B0", "").toString().replace('"', '\'');
    }

    private String type(String field) throws IOException {
        return index.send("GET", "/_mapping/field/" + field, "")
                .findValue("type")
                .asText();
    }

    @Test
    void times_are_numbers_and_a_day_is_indexed_as_that_day() throws Exception {
        write("false");
        assertThat(source()).isEqualTo(DOCUMENT.formatted("'2024-03-01'"));
        assertThat(List.of(type("day"), type("time"), type("at"), type("micros"), type("json")))
                .containsExactly("date", "long", "date", "long", "text");
    }

    @Test
    void all_times_are_numbers_when_the_schema_is_ignored() throws Exception {
        write("true");
        assertThat(source()).isEqualTo(DOCUMENT.formatted("19783"));
    }

    @Test
    void an_index_with_the_mapping_of_confluents_sink_takes_documents() throws Exception {
        put("", """
                {'mappings':{'properties':{'day':{'type':'date'},'time':{'type':'date'},'at':{'type':'date'},
                'micros':{'type':'long'},'json':{'type':'text'}}}}""");
        write("false");
        assertThat(source()).isEqualTo(DOCUMENT.formatted("'2024-03-01'"));
    }

    @Test
    void a_record_that_confluents_sink_has_written_without_a_version_is_a_harmless_repeat() throws Exception {
        put("/_doc/orders%2B0%2B0", DOCUMENT.formatted("19783"));
        write("true");
        assertThat(source()).isEqualTo(DOCUMENT.formatted("19783"));
    }
}
