package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.json.SchemaCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cached schema gives the same results as a new schema. */
class KnownSchemasTest {

    private static final String INT8 = "{\"schema\":{\"type\":\"int8\"},\"payload\":";

    private final JsonConverter converter = configured(new ExactJsonConverter(), 1_000);

    private static JsonConverter configured(JsonConverter converter, int cacheSize) {
        converter.configure(Map.of("schemas.cache.size", cacheSize, "replace.null.with.default", false), false);
        return converter;
    }

    /** Returns what the converter reads, as text, or its refusal. */
    private static String outcome(JsonConverter converter, byte[] record) {
        try {
            var read = converter.toConnectData("t", record);
            byte[] again = converter.fromConnectData("t", read.schema(), read.value());
            return again == null ? "null" : new String(again, UTF_8);
        } catch (DataException e) {
            return "refused: " + e.getMessage();
        }
    }

    private static String firstOutcome(byte[] record) {
        return outcome(configured(new ExactJsonConverter(), 1_000), record);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 1_000})
    void several_schemas_in_turn_keep_the_bytes_of_kafkas_converter(int cacheSize) {
        JsonConverter exact = configured(new ExactJsonConverter(), cacheSize);
        JsonConverter kafkas = configured(new JsonConverter(), 1_000);
        var values = new RandomValues(1);
        List<Schema> schemas = new ArrayList<>();
        while (schemas.size() < 40) {
            schemas.add(values.schema(3));
        }
        var random = new Random(2);
        for (int i = 0; i < 2_000; i++) {
            Schema schema = schemas.get(random.nextInt(1 + random.nextInt(schemas.size())));
            Object value = values.value(schema);
            byte[] expected = kafkas.fromConnectData("t", schema, value);

            assertThat(exact.fromConnectData("t", schema, value)).isEqualTo(expected);
            assertThat(outcome(exact, expected)).isEqualTo(new String(expected, UTF_8));
        }
    }

    @Test
    void a_damaged_record_has_the_same_value_or_refusal() {
        var random = new Random(3);
        byte[] damage = "{}[],:\" 0-e\\=n\0".getBytes(UTF_8);
        for (int seed = 0; seed < 1_000; seed++) {
            var values = new RandomValues(seed);
            Schema schema = values.schema(2);
            byte[] record = converter.fromConnectData("t", schema, values.value(schema));
            converter.toConnectData("t", record);
            int at = record.length - 1 - random.nextInt(random.nextInt(1, 30));
            record[at] = damage[random.nextInt(damage.length)];

            assertThat(outcome(converter, record)).as("seed %d", seed).isEqualTo(firstOutcome(record));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "}", "1", "1}}", "1} ", " 1 }", "1 2}", "1,\"id\":2}", "300}", "\uFEFF1}", "1\0}"})
    void an_odd_end_has_the_same_value_or_refusal(String end) {
        converter.toConnectData("t", (INT8 + "7}").getBytes(UTF_8));
        byte[] record = (INT8 + end).getBytes(UTF_8);

        assertThat(outcome(converter, record)).isEqualTo(firstOutcome(record));
    }

    @Test
    void another_encoding_is_read_again_and_again() {
        for (int i = 0; i < 2; i++) {
            assertThat(converter
                            .toConnectData("t", (INT8 + i + "}").getBytes(UTF_16LE))
                            .value())
                    .isEqualTo((byte) i);
            assertThat(converter
                            .toConnectData("t", ("\uFEFF" + INT8 + i + "}").getBytes(UTF_8))
                            .value())
                    .isEqualTo((byte) i);
        }
    }

    @Test
    void records_share_the_instance_of_their_schema() {
        Schema first =
                converter.toConnectData("t", (INT8 + "1}").getBytes(UTF_8)).schema();
        converter.toConnectData("t", (INT8.replace("int8", "int16") + "1}").getBytes(UTF_8));

        assertThat(converter.toConnectData("t", (INT8 + "2}").getBytes(UTF_8)).schema())
                .isSameAs(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "-1.5e3", "true", "null", "'a:\\'}'", "[1,{}]", "{'schema':{'payload':1}}"})
    void the_payload_is_found_in_each_layout(String payload) {
        String usual = "{'schema':null,'payload':%s}";
        String expected =
                firstOutcome(usual.formatted(payload).replace('\'', '"').getBytes(UTF_8));
        assertThat(expected).doesNotStartWith("refused");
        for (String layout : List.of(
                usual,
                "{'schema': null, 'payload': %s }",
                " {\n'schema' : null ,\n'payload' :\n%s\n}\n",
                "{'payload':%s,'schema':null}",
                "{ 'payload' : %s , 'schema' : null }")) {
            byte[] record = layout.formatted(payload).replace('\'', '"').getBytes(UTF_8);

            assertThat(List.of(outcome(converter, record), outcome(converter, record)))
                    .as(layout)
                    .containsOnly(expected);
        }
    }

    @Test
    void a_schema_after_its_payload_is_known_but_is_no_prefix() {
        String suffix = ",\"schema\":{\"type\":\"int8\"}}";
        Schema first = converter
                .toConnectData("t", ("{\"payload\":1" + suffix).getBytes(UTF_8))
                .schema();

        assertThat(converter
                        .toConnectData("t", ("{\"payload\":22" + suffix).getBytes(UTF_8))
                        .schema())
                .isSameAs(first);
        assertThat(outcome(converter, (suffix + "1}").getBytes(UTF_8))).contains("is not JSON");
    }

    @Test
    void the_envelope_counts_as_a_level_of_nesting() {
        IntFunction<byte[]> nested = depth ->
                ("{\"schema\":null,\"payload\":" + "[".repeat(depth) + "]".repeat(depth) + "}").getBytes(UTF_8);

        assertThat(outcome(converter, nested.apply(999))).isEqualTo(new String(nested.apply(999), UTF_8));
        assertThat(outcome(converter, nested.apply(1_000))).contains("exceeds a limit");
    }

    @Test
    void fields_may_come_in_any_order() {
        String schema = "{'schema':{'type':'struct','fields':[{'type':'int8','field':'a'},{'type':'int8','field':'ab'},"
                + "{'type':'int8','optional':true,'field':'\\ud800'}]},'payload':";
        for (String payload : List.of("{'a':1,'ab':2,'\\u0078':null}}", "{'ab':2 , 'a' :1}}")) {
            String record = schema + payload;
            var read = (Struct) converter
                    .toConnectData("t", record.replace('\'', '"').getBytes(UTF_8))
                    .value();

            assertThat(List.of(read.get("a"), read.get("ab"))).containsExactly((byte) 1, (byte) 2);
        }
    }

    @Test
    void a_large_payload_is_whole() {
        String text = "ä\n".repeat(50_000);

        assertThat(converter.fromConnectData("t", Schema.STRING_SCHEMA, text))
                .isEqualTo(configured(new JsonConverter(), 1).fromConnectData("t", Schema.STRING_SCHEMA, text));
    }

    @Test
    void a_refused_value_leaves_nothing_in_the_next_record() {
        Schema list = SchemaBuilder.array(Schema.INT8_SCHEMA).build();
        byte[] before = converter.fromConnectData("t", list, List.of((byte) 1));

        assertThatThrownBy(() -> converter.fromConnectData("t", list, List.of((byte) 2, "3")))
                .isInstanceOf(DataException.class);

        assertThat(converter.fromConnectData("t", list, List.of((byte) 1))).isEqualTo(before);
    }

    @Test
    void an_equal_schema_stands_for_the_known_one_and_another_does_not() {
        SchemaBuilder row = SchemaBuilder.struct().field("a", Schema.OPTIONAL_INT8_SCHEMA);
        byte[] first = converter.fromConnectData("t", row.build(), new Struct(row.build()));
        Schema equal = row.build();

        assertThat(converter.fromConnectData("t", equal, new Struct(equal))).isEqualTo(first);
        assertThatThrownBy(() -> converter.fromConnectData(
                        "t", equal, new Struct(row.name("other").build())))
                .hasMessageContaining("is a struct of another schema");
    }

    @Nested
    class ABuilder {

        private void assertCurrent(Schema schema, Object value) {
            assertThat(converter.fromConnectData("t", schema, value))
                    .asString(UTF_8)
                    .isEqualTo(
                            new String(configured(new JsonConverter(), 1).fromConnectData("t", schema, value), UTF_8));
        }

        @Test
        void is_written_with_its_later_fields() {
            SchemaBuilder row = SchemaBuilder.struct().field("a", Schema.OPTIONAL_INT8_SCHEMA);
            assertCurrent(row, new Struct(row));

            row.field("b", Schema.STRING_SCHEMA);

            assertCurrent(row, new Struct(row).put("b", "text"));
        }

        @Test
        void is_written_with_its_changes_inside_a_built_schema() {
            SchemaBuilder item = SchemaBuilder.string().parameter("unit", "m");
            Schema list = SchemaBuilder.array(item).build();
            assertCurrent(list, List.of("1"));

            item.parameter("unit", "km");
            assertCurrent(list, List.of("1"));
            item.optional();
            assertCurrent(list, List.of("1"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, SchemaCache.BYTES_MAX / 2})
    void read_schemas_are_bounded_in_number_and_bytes(int docBytes) {
        JsonConverter bounded = configured(new ExactJsonConverter(), docBytes == 10 ? 2 : 1_000);
        IntFunction<Schema> read = version -> bounded.toConnectData(
                        "t",
                        INT8.replace("}", ",\"version\":" + version + ",\"doc\":\"" + "x".repeat(docBytes) + "\"}")
                                .concat("1}")
                                .getBytes(UTF_8))
                .schema();
        List<Schema> schemas = IntStream.range(0, 3).mapToObj(read).toList();

        assertThat(read.apply(2)).isSameAs(schemas.get(2));
        assertThat(read.apply(0)).isNotSameAs(schemas.get(0)).isEqualTo(schemas.get(0));
    }
}
