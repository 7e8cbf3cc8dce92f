package dev.millrace.connector.elasticsearch.source.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.elasticsearch.cluster.ExactJson;
import dev.millrace.rows.connect.ConnectValues;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

class DocumentReaderTest {

    private final List<String> warnings = new ArrayList<>();
    private final Findings findings = new Findings("orders", warning -> warnings.add(warning.toString()));

    private static JsonNode json(String text) throws IOException {
        return ExactJson.read(
                        new ByteArrayInputStream(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)), 10_000)
                .json();
    }

    private Struct read(String properties, String document, String... arrays) throws IOException {
        DocumentReader reader = DocumentReader.of(
                "orders", json("{'properties':{" + properties + "}}"), Set.of(arrays), findings.widened(), false);
        Struct value = (Struct) reader.read(new Hit("orders", "a", 1, json(document), Set.of("ignored")), findings);
        assertThat(value).isNotNull();
        value.validate();
        return value;
    }

    @Test
    void fields_with_several_values_are_arrays_if_the_settings_say_so() throws IOException {
        String tags = "'tags':{'type':'keyword'}";
        assertThat(read(tags, "{'tags':['x',null,['y']]}", "tags").get("tags"))
                .isEqualTo(Arrays.asList("x", null, "y"));
        assertThat(warnings).singleElement().asString().contains("arrays in arrays");
        assertThat(read(tags, "{'tags':'x'}", "tags").get("tags")).isEqualTo(List.of("x"));
        assertThat(read(tags, "{'tags':['x']}").get("tags")).isEqualTo("x");
        assertThat(read(tags, "{'tags':[]}").get("tags")).isNull();
        assertThat(findings.message()).isNull();
        read(tags, "{'tags':['x','y']}");
        assertThat(findings.message()).asString().contains("set field.as.array.include=tags");
    }

    @Test
    void nested_objects_are_arrays_of_structs() throws IOException {
        Struct value = read(
                "'lines':{'type':'nested','properties':{'sku':{'type':'keyword'},'count':{'type':'short'}}}",
                "{'lines':[{'sku':'a','count':1},{'sku':'b'}]}");
        assertThat(value.getArray("lines"))
                .extracting(line -> ((Struct) line).get("sku"), line -> ((Struct) line).get("count"))
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("a", (short) 1),
                        org.assertj.core.groups.Tuple.tuple("b", null));
    }

    @Test
    void names_with_dots_lead_into_objects() throws IOException {
        Struct value = read(
                "'user':{'properties':{'id':{'type':'long'},'name':{'type':'text'}}}",
                "{'user.id':7,'user':{'name':'Ann','unmapped':1}}");
        assertThat(value.getStruct("user").get("id")).isEqualTo(7L);
        assertThat(value.getStruct("user").get("name")).isEqualTo("Ann");
        assertThat(warnings).singleElement().asString().contains("user.unmapped", "no mapping");
    }

    @Test
    void types_without_a_counterpart_are_json() throws IOException {
        Struct value = read(
                "'place':{'type':'geo_point'},'labels':{'type':'flattened'}", "{'place':[1.5,2],'labels':{'a':'b'}}");
        assertThat(value.get("place")).isEqualTo("[1.5,2]");
        assertThat(value.get("labels")).isEqualTo("{\"a\":\"b\"}");
    }

    @Test
    void floats_keep_the_digits_of_the_source() throws IOException {
        for (String type : List.of("double", "float", "half_float", "scaled_float")) {
            String mapping = "'x':{'type':'" + type + "'}";
            assertThat(read(mapping, "{'x':1234567.89}").get("x")).isEqualTo(1234567.89);
            assertThat(read(mapping, "{'x':'1234567.89'}").get("x")).isEqualTo(1234567.89);
            assertThat(read(mapping, "{'x':-0.0}").get("x")).isEqualTo(-0.0);
        }
        assertThat(read("'x':{'type':'unsigned_long'}", "{'x':18446744073709551615}")
                        .get("x"))
                .isEqualTo(new BigDecimal("18446744073709551615"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void a_field_is_widened_until_it_holds_its_numbers() throws Exception {
        String mapping = "'n':{'type':'long'}";
        read(mapping, "{'n':19.99}");
        assertThat(read(mapping, "{'n':19.99}").get("n")).isEqualTo(19.99);
        read(mapping, "{'n':0.10000000000000001}");
        assertThat(ConnectValues.toJava(null, read(mapping, "{'n':0.10000000000000001}")))
                .isEqualTo(Map.of("n", new BigDecimal("0.10000000000000001")));
        assertThat(findings.message()).isNull();
        assertThat(warnings).isNotEmpty().allMatch(warning -> warning.startsWith("Field n of index orders"));
    }

    @Test
    void a_date_that_is_finer_than_milliseconds_is_exact_or_warned_of() throws IOException {
        String time = "2024-03-01T10:00:00.123456Z";
        String document = "{'at':'" + time + "'}";
        assertThat(read("'at':{'type':'date_nanos'}", document).get("at")).isEqualTo(time);
        assertThat(read("'at':{'type':'date','fields':{'nanos':{'type':'date_nanos'}}}", document)
                        .get("at"))
                .isEqualTo(time);
        assertThat(warnings).isEmpty();
        assertThat(read("'at':{'type':'date'}", document).get("at")).isEqualTo(new Date(1_709_287_200_123L));
        assertThat(warnings).singleElement().asString().contains("finer than milliseconds");
    }

    @Test
    void without_a_schema_a_number_that_no_float_holds_is_text() throws IOException {
        Hit hit = new Hit("orders", "a", 3, json("{'n':12345678901234567.89}"), Set.of());
        assertThat(DocumentReader.schemaless(false).read(hit, findings)).isEqualTo(Map.of("n", "12345678901234567.89"));
        assertThat(warnings).singleElement().asString().contains("read as text");
    }

    @Test
    void a_value_that_is_no_number_is_missing_or_stops_the_task() throws IOException {
        String types = "'n':{'type':'integer'},'ignored':{'type':'long'}";
        assertThat(read(types, "{'n':'12'}").get("n")).isEqualTo(12);
        assertThat(read(types, "{'n':''}").get("n")).isNull();
        assertThat(read(types, "{'ignored':'text'}").get("ignored")).isNull();
        assertThat(warnings).singleElement().asString().contains("Field ignored", "read as null");
        assertThat(findings.message()).isNull();
        read(types, "{'n':{}}");
        assertThat(findings.message())
                .asString()
                .isEqualTo(
                        "document a: field 'n' has a value that is no integer; set output.format.value=schemaless to read documents as"
                                + " they are");
    }

    @Test
    void documents_can_do_without_a_schema() throws IOException {
        DocumentReader reader = DocumentReader.schemaless(true);
        Object value = reader.read(new Hit("orders", "a", 3, json("{'n':1,'x':[1.5,{'y':true}]}"), Set.of()), findings);
        assertThat(reader.schema()).isNull();
        assertThat(value)
                .isEqualTo(Map.of(
                        "_index", "orders", "_id", "a", "_version", 3L, "n", 1L, "x", List.of(1.5, Map.of("y", true))));
    }

    @Test
    void metadata_can_be_fields() throws IOException {
        Schema schema = DocumentReader.of("orders", json("{}"), Set.of(), Map.of(), true)
                .schema();
        assertThat(schema.fields()).extracting("name").containsExactly("_index", "_id", "_version");
    }
}
