package dev.millrace.connector.elasticsearch.source.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

class DocumentReaderTest {

    private final Findings findings = new Findings();

    private static JsonNode json(String text) throws JsonProcessingException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    private Struct read(String properties, String document, String... arrays) throws JsonProcessingException {
        DocumentReader reader =
                DocumentReader.of("orders", json("{'properties':{" + properties + "}}"), Set.of(arrays), false);
        Struct value = (Struct) reader.read(new Hit("orders", "a", 1, json(document), Set.of("ignored")), findings);
        assertThat(value).isNotNull();
        value.validate();
        return value;
    }

    @Test
    void fields_with_several_values_are_arrays_if_the_settings_say_so() throws JsonProcessingException {
        String tags = "'tags':{'type':'keyword'}";
        assertThat(read(tags, "{'tags':['x',null,['y']]}", "tags").get("tags")).isEqualTo(List.of("x", "y"));
        assertThat(read(tags, "{'tags':'x'}", "tags").get("tags")).isEqualTo(List.of("x"));
        assertThat(read(tags, "{'tags':['x']}").get("tags")).isEqualTo("x");
        assertThat(read(tags, "{'tags':[]}").get("tags")).isNull();
        assertThat(findings.message()).isNull();
        read(tags, "{'tags':['x','y']}");
        assertThat(findings.message()).contains("set field.as.array.include=tags");
    }

    @Test
    void nested_objects_are_arrays_of_structs() throws JsonProcessingException {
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
    void names_with_dots_lead_into_objects() throws JsonProcessingException {
        Struct value = read(
                "'user':{'properties':{'id':{'type':'long'},'name':{'type':'text'}}}",
                "{'user.id':7,'user':{'name':'Ann','unmapped':1}}");
        assertThat(value.getStruct("user").get("id")).isEqualTo(7L);
        assertThat(value.getStruct("user").get("name")).isEqualTo("Ann");
    }

    @Test
    void types_without_a_counterpart_are_json() throws JsonProcessingException {
        Struct value = read(
                "'place':{'type':'geo_point'},'labels':{'type':'flattened'}", "{'place':[1.5,2],'labels':{'a':'b'}}");
        assertThat(value.get("place")).isEqualTo("[1.5,2]");
        assertThat(value.get("labels")).isEqualTo("{\"a\":\"b\"}");
    }

    @Test
    void numbers_are_those_of_the_index() throws JsonProcessingException {
        String types = "'n':{'type':'integer'},'ignored':{'type':'long'}";
        assertThat(read(types, "{'n':'12.7'}").get("n")).isEqualTo(12);
        assertThat(read(types, "{'n':''}").get("n")).isNull();
        assertThat(read(types, "{'ignored':'text'}").get("ignored")).isNull();
        assertThat(findings.message()).isNull();
        read(types, "{'n':{}}");
        assertThat(findings.message())
                .isEqualTo(
                        "document a: field 'n' has a value that is no integer; set output.format.value=schemaless to read documents as"
                                + " they are");
    }

    @Test
    void documents_can_do_without_a_schema() throws JsonProcessingException {
        DocumentReader reader = DocumentReader.schemaless(true);
        Object value = reader.read(new Hit("orders", "a", 3, json("{'n':1,'x':[1.5,{'y':true}]}"), Set.of()), findings);
        assertThat(reader.schema()).isNull();
        assertThat(value)
                .isEqualTo(Map.of(
                        "_index", "orders", "_id", "a", "_version", 3L, "n", 1L, "x", List.of(1.5, Map.of("y", true))));
    }

    @Test
    void metadata_can_be_fields() throws JsonProcessingException {
        Schema schema = DocumentReader.of("orders", json("{}"), Set.of(), true).schema();
        assertThat(schema.fields()).extracting("name").containsExactly("_index", "_id", "_version");
    }
}
