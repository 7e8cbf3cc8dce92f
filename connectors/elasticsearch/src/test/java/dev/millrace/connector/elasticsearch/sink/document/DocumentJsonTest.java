package dev.millrace.connector.elasticsearch.sink.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connector.elasticsearch.sink.document.Change.Action;
import dev.millrace.connector.elasticsearch.sink.mapping.IndexMapping;
import dev.millrace.connector.elasticsearch.sink.mapping.NewFields;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

/** JSON has single quotes here. */
class DocumentJsonTest {

    private static final String PLACEHOLDER = "__debezium_unavailable_value";
    private static final String DISABLED = "{'properties':{'f':{'type':'object','enabled':false}}}";

    private final List<String> warnings = new ArrayList<>();
    private Action action = Action.INDEX;
    private boolean compactsMaps = true;
    private JsonNode additions;

    private String write(String mapping, Object value) throws Exception {
        return write(IndexMapping.of(new ObjectMapper().readTree(mapping.replace('\'', '"')), true), value);
    }

    private String write(IndexMapping mapping, Object value) throws BadRowException {
        Schema schema = value instanceof Struct struct ? struct.schema() : null;
        SinkRecord record = new SinkRecord("orders", 0, null, "key", schema, value, 3);
        NewFields fields = new NewFields(mapping);
        Change change = new Change(record, "orders", "key", action, 3L, true, null);
        byte[] json = new DocumentJson(
                        change,
                        new DocumentJson.Forms(compactsMaps, false),
                        fields,
                        warning -> warnings.add(warning.toString()))
                .write(mapping.root());
        additions = fields.request();
        return new String(json, StandardCharsets.UTF_8).replace('"', '\'');
    }

    private static Struct field(Schema schema, Object value) {
        return new Struct(SchemaBuilder.struct().field("f", schema).build()).put("f", value);
    }

    private static Struct field(LogicalType type, Object value) {
        return field(ConnectTypes.builder(type).version(1).build(), value);
    }

    private static Struct decimal(String text) throws Exception {
        Schema schema = ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build();
        return field(schema, ConnectValues.toConnect(schema, text));
    }

    /** Returns the type that the field f gets in an index; empty if it is left to Elasticsearch. */
    private String newType(String mapping, Object value) throws Exception {
        write(mapping, value);
        return additions == null ? "" : additions.at("/properties/f/type").asText();
    }

    @Test
    void dates_are_text_that_elasticsearch_recognises_and_decimals_are_numbers() throws Exception {
        Schema schema = SchemaBuilder.struct()
                .field("at", Timestamp.SCHEMA)
                .field("day", org.apache.kafka.connect.data.Date.SCHEMA)
                .field("time", Time.SCHEMA)
                .field("price", Decimal.schema(2))
                .field("note", Schema.OPTIONAL_STRING_SCHEMA)
                .field("raw", Schema.BYTES_SCHEMA)
                .build();
        Struct value = new Struct(schema)
                .put("at", new Date(1_700_000_000_123L))
                .put("day", new Date(86_400_000L))
                .put("time", new Date(3_600_000L))
                .put("price", new BigDecimal("12.50"))
                .put("raw", new byte[] {1, 2});
        assertThat(write("{}", value))
                .isEqualTo("{'at':'2023-11-14T22:13:20.123Z','day':'1970-01-02','time':'01:00','price':12.50,"
                        + "'note':null,'raw':'AQI='}");
        assertThat(additions.get("properties"))
                .extracting(field -> field.get("type").asText())
                .containsExactly("date", "date", "text", "double", "text", "binary");
    }

    @Test
    void the_types_of_debezium_are_iso_8601_and_numbers() throws Exception {
        assertThat(write("{}", field(LogicalType.DATE, 7441))).isEqualTo("{'f':'1990-05-17'}");
        assertThat(write("{}", field(LogicalType.ISO_DATE, "1990-05-17Z"))).isEqualTo("{'f':'1990-05-17'}");
        assertThat(write("{}", field(LogicalType.MICRO_TIMESTAMP, 1709287200123456L)))
                .isEqualTo("{'f':'2024-03-01T10:00:00.123456'}");
        assertThat(write("{}", field(LogicalType.MICRO_DURATION, 7_200_000_000L)))
                .isEqualTo("{'f':'PT2H'}");
        assertThat(write("{}", decimal("12.5"))).isEqualTo("{'f':12.5}");
        assertThat(warnings).isEmpty();
    }

    @Test
    void a_field_that_is_mapped_by_debezium_s_encoding_keeps_it() throws Exception {
        assertThat(write("{'properties':{'f':{'type':'long'}}}", field(LogicalType.DATE, 7441)))
                .isEqualTo("{'f':7441}");
        assertThat(warnings).singleElement().asString().contains("Field f of index orders", "new index");
        assertThat(write("{'properties':{'f':{'properties':{'scale':{'type':'long'}}}}}", decimal("12.5")))
                .isEqualTo("{'f':{'scale':1,'value':'fQ=='}}");
        assertThat(write(
                        "{'properties':{'f':{'type':'date','format':'epoch_millis'}}}",
                        field(LogicalType.TIMESTAMP, 5L)))
                .isEqualTo("{'f':5}");
        assertThat(write(IndexMapping.UNKNOWN, field(LogicalType.DATE, 7441))).isEqualTo("{'f':7441}");
    }

    @Test
    void null_is_not_replaced_by_a_default() throws Exception {
        assertThat(write(
                        "{}",
                        field(
                                SchemaBuilder.string()
                                        .optional()
                                        .defaultValue("basic")
                                        .build(),
                                null)))
                .isEqualTo("{'f':null}");
    }

    @Test
    void the_placeholder_for_an_unavailable_value_is_refused_or_left_out_of_an_upsert() throws Exception {
        assertThatThrownBy(() -> write("{}", Map.of("body", PLACEHOLDER)))
                .hasMessageContainingAll("field body", "REPLICA IDENTITY FULL", "write.method=upsert");
        action = Action.UPSERT;
        assertThat(write("{}", Map.of("after", Map.of("n", 1, "body", PLACEHOLDER))))
                .isEqualTo("{'after':{'n':1}}");
        assertThatThrownBy(() -> write("{}", Map.of("rows", List.of(Map.of("body", PLACEHOLDER)))))
                .hasMessageContaining("field rows.body");
    }

    @Test
    void json_is_a_document_where_the_mapping_takes_one() throws Exception {
        assertThat(newType("{}", field(LogicalType.JSON, "[1]"))).isEqualTo("object");
        assertThat(write(DISABLED, field(LogicalType.JSON, "{\"a\": [1.50, null]}")))
                .isEqualTo("{'f':{'a':[1.50,null]}}");
        assertThat(write(DISABLED, field(LogicalType.JSON, "null"))).isEqualTo("{'f':'null'}");
        assertThat(write(DISABLED, field(LogicalType.JSON, "no JSON"))).isEqualTo("{'f':'no JSON'}");
        assertThat(write("{'properties':{'f':{'type':'flattened'}}}", field(LogicalType.JSON, "{}")))
                .isEqualTo("{'f':{}}");
        assertThat(write("{'properties':{'f':{'type':'text'}}}", field(LogicalType.JSON, "{}")))
                .isEqualTo("{'f':'{}'}");
    }

    @Test
    void an_upsert_gets_as_text_what_it_would_merge_or_round() throws Exception {
        action = Action.UPSERT;
        assertThat(newType("{}", field(LogicalType.JSON, "{}"))).isEqualTo("text");
        assertThat(write(DISABLED, field(LogicalType.JSON, "{}"))).isEqualTo("{'f':'{}'}");
        assertThat(write("{}", decimal("12345678901234567.89"))).isEqualTo("{'f':'12345678901234567.89'}");
        assertThat(write("{}", decimal("0.89"))).isEqualTo("{'f':0.89}");
    }

    @Test
    void a_value_without_a_schema_is_mapped_by_its_class() throws Exception {
        assertThat(newType("{}", Map.of("f", 1L))).isEqualTo("long");
        assertThat(newType("{}", Map.of("f", List.of(1L, 2.5)))).isEqualTo("double");
        assertThat(newType("{}", Map.of("f", "2024-03-01"))).isEqualTo("text");
        assertThat(newType("{}", Map.of("f", "2024-03-01T10:00:00Z"))).isEqualTo("date");
        assertThat(newType("{}", field(Schema.STRING_SCHEMA, "2024-03-01T10:00:00Z")))
                .isEqualTo("text");
    }

    @Test
    void the_rules_of_the_user_decide_first() throws Exception {
        Map<String, Object> text = Map.of("f", "a");
        assertThat(newType("{'dynamic':'strict'}", text)).isEmpty();
        assertThat(newType("{'numeric_detection':true}", text)).isEmpty();
        assertThat(newType("{'properties':{'o':{'type':'object','dynamic':'false'}}}", Map.of("o", text)))
                .isEmpty();
        String strings = "{'dynamic_templates':[{'t':{'match_mapping_type':'string','unmatch':'x*'}}]}";
        assertThat(newType(strings, text)).isEmpty();
        assertThat(newType(strings, Map.of("f", 1.5))).isEqualTo("double");
        assertThat(newType("{'dynamic_templates':[{'t':{'match':'*_id'}}]}", text))
                .isEqualTo("text");
        assertThat(newType("{'dynamic_templates':[{'t':{'path_match':['f']}}]}", Map.of("f", text)))
                .isEmpty();
    }

    @Test
    void a_number_that_the_mapping_rounds_is_written_whole_with_a_warning() throws Exception {
        String mapping = "{'properties':{'n':{'type':'long'},'x':{'type':'float'}}}";
        write(mapping, Map.of("n", 10.0, "x", 1.5));
        assertThat(warnings).isEmpty();
        assertThat(write(mapping, Map.of("n", 19.99))).isEqualTo("{'n':19.99}");
        assertThat(write(mapping, Map.of("x", 1234567.89))).isEqualTo("{'x':1234567.89}");
        assertThat(warnings).hasSize(2).allMatch(warning -> warning.contains("rounded numbers"));
    }

    @Test
    void maps_with_numbers_as_keys_become_objects_or_lists() throws Exception {
        Map<String, Object> value = Map.of("m", Map.of(1, List.of(true)));
        assertThat(write("{}", value)).isEqualTo("{'m':{'1':[true]}}");
        compactsMaps = false;
        assertThat(write("{}", value)).isEqualTo("{'m':[{'key':1,'value':[true]}]}");
    }

    @Test
    void a_value_that_elasticsearch_can_not_hold_is_refused_with_its_field() {
        assertThatThrownBy(() -> write("{}", Map.of("n", Double.NaN))).hasMessageContaining("field n is NaN");
        assertThatThrownBy(() -> write("{}", decimal("0." + "1".repeat(1500)))).hasMessageContaining("field f has");
        assertThatThrownBy(() -> write("{}", field(LogicalType.MICRO_TIME, 86_400_000_000L)))
                .hasMessageContaining("field f is no time of day");
    }
}
