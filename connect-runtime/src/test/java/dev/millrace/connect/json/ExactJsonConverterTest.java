package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExactJsonConverterTest {

    private static final int SEEDS = 500;

    private final JsonConverter enveloped = exact(Map.of());
    private final JsonConverter plain = exact(Map.of("schemas.enable", false));

    private static JsonConverter exact(Map<String, ?> settings) {
        var converter = new ExactJsonConverter();
        converter.configure(settings, false);
        return converter;
    }

    private static Object read(JsonConverter converter, String json) {
        return converter.toConnectData("t", json.getBytes(UTF_8)).value();
    }

    private static String write(JsonConverter converter, Schema schema, Object value) {
        return new String(converter.fromConnectData("t", schema, value), UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"true,true,BASE64", "true,false,NUMERIC", "false,true,NUMERIC", "false,false,BASE64"})
    void writes_the_bytes_of_kafkas_converter(boolean schemas, boolean defaults, String decimals) {
        var settings =
                Map.of("schemas.enable", schemas, "replace.null.with.default", defaults, "decimal.format", decimals);
        var kafkas = new JsonConverter();
        kafkas.configure(settings, false);
        JsonConverter exact = exact(settings);
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new RandomValues(seed);
            Schema schema = random.schema(3);
            Object value = random.value(schema);

            assertThat(write(exact, schema, value)).as("seed %d", seed).isEqualTo(write(kafkas, schema, value));
        }
        Object schemaless = Arrays.asList(null, 1, 2.5f, new byte[] {1}, Map.of(1, "a"), Map.of("a", Double.NaN));
        assertThat(write(exact, null, schemaless)).isEqualTo(write(kafkas, null, schemaless));
    }

    @Test
    void writes_each_character_as_kafkas_converter_does_and_reads_it_again() {
        var kafkas = new JsonConverter();
        kafkas.configure(Map.of(), false);
        var all = new StringBuilder();
        for (int unit = 0; unit <= Character.MAX_VALUE; unit++) {
            all.append((char) unit);
        }
        String text = all.toString();
        String name = "\"\n/\u007fë€😀";
        Schema schema = SchemaBuilder.struct()
                .field(name, SchemaBuilder.string().defaultValue(name).build())
                .build();
        Struct struct = new Struct(schema).put(name, text);

        byte[] written = enveloped.fromConnectData("t", schema, struct);

        assertThat(written).isEqualTo(kafkas.fromConnectData("t", schema, struct));
        assertThat(enveloped.toConnectData("t", written).value()).isEqualTo(struct);
    }

    @Test
    void writes_each_character_of_a_name_as_kafkas_converter_does() {
        var kafkas = new JsonConverter();
        kafkas.configure(Map.of(), false);
        SchemaBuilder row = SchemaBuilder.struct();
        for (int unit = 0; unit <= Character.MAX_VALUE; unit += unit < 0x100 ? 1 : 97) {
            row.field("a" + (char) unit, Schema.OPTIONAL_INT8_SCHEMA);
        }
        Schema schema = row.build();

        assertThat(write(enveloped, schema, new Struct(schema))).isEqualTo(write(kafkas, schema, new Struct(schema)));
    }

    @Test
    void writes_half_a_character_in_a_name_and_refuses_to_read_it_as_kafkas_converter_does() {
        var kafkas = new JsonConverter();
        kafkas.configure(Map.of(), false);
        String name = "😀\ud800";
        Schema schema = SchemaBuilder.struct()
                .field(name, SchemaBuilder.string().defaultValue(name).build())
                .build();

        byte[] written = enveloped.fromConnectData("t", schema, new Struct(schema));

        assertThat(written).isEqualTo(kafkas.fromConnectData("t", schema, new Struct(schema)));
        assertThatThrownBy(() -> kafkas.toConnectData("t", written)).isInstanceOf(DataException.class);
        assertThatThrownBy(() -> enveloped.toConnectData("t", written)).hasMessageStartingWith("The value is not JSON");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BASE64", "NUMERIC"})
    void reads_what_it_has_written(String decimals) {
        JsonConverter exact = exact(Map.of("replace.null.with.default", false, "decimal.format", decimals));
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new RandomValues(seed);
            Schema schema = random.schema(3);
            String written = write(exact, schema, random.value(schema));

            SchemaAndValue read = exact.toConnectData("t", written.getBytes(UTF_8));

            assertThat(read.schema()).as("seed %d", seed).isEqualTo(schema);
            assertThat(write(exact, read.schema(), read.value()))
                    .as("seed %d", seed)
                    .isEqualTo(written);
        }
    }

    @Nested
    class WithASchema {

        private Object field(String type, String json) {
            String record = "{'schema':{'type':'struct','fields':[{'field':'f','type':" + type + "}]},'payload':{'f':"
                    + json + "}}";
            return ((Struct) read(enveloped, record.replace('\'', '"'))).get("f");
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                'double'                   | 'NaN'               | NaN
                'double'                   | '-Infinity'         | -Infinity
                'float'                    | 'Infinity'          | Infinity
                'double'                   | -0.0                | -0.0
                'double'                   | 5                   | 5.0
                'double'                   | 0.10000000000000001 | 0.1
                'float'                    | 0.10000000149011612 | 0.1
                'float'                    | 9.80                | 9.8
                'int32'                    | 5.0                 | 5
                'int64'                    | 1e18                | 1000000000000000000
                'double','default':'NaN'   | null                | NaN
                """)
        void reads_each_notation_of_a_value(String type, String json, String expected) {
            assertThat(field(type, json)).hasToString(expected);
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                'int8'                                                 | 128                  | outside the range of int8
                'int16'                                                | -32769               | outside the range of int16
                'int32'                                                | 2147483648           | outside the range of int32
                'int64'                                                | 9223372036854775808  | beyond the range of int64
                'int64'                                                | 1.5                  | has a fraction
                'int64'                                                | 1e999999999          | exponent
                'int32'                                                | '12'                 | is a string
                'int32'                                                | true                 | is a boolean
                'int32'                                                | null                 | is required
                'boolean'                                              | 1                    | is a number
                'boolean'                                              | 'true'               | is a string
                'string'                                               | 12                   | is a number
                'string'                                               | {'a':1}              | is an object
                'bytes'                                                | 12                   | is a number
                'bytes'                                                | 'a secret!'          | not Base64
                'double'                                               | '1.5'                | is a string
                'double'                                               | 9007199254740993     | more digits than a float64
                'double'                                               | 1e400                | beyond the range of float64
                'double'                                               | 1e-400               | beyond the range of float64
                'float'                                                | 1234567.89           | more digits than a float32
                'float'                                                | 1e39                 | beyond the range of float32
                'array','items':{'type':'int8'}                        | {'a':1}              | is an object
                'array','items':{'type':'int8'}                        | 1                    | is a number
                'map','keys':{'type':'int8'},'values':{'type':'int8'}  | [[1,2],[1,3]]        | two values
                'map','keys':{'type':'int8'},'values':{'type':'int8'}  | [[1]]                | [key, value]
                'map','keys':{'type':'int8'},'values':{'type':'int8'}  | [[1,2,3]]            | [key, value]
                'struct','fields':[{'field':'g','type':'int8'}]        | {}                   | lacks the required field g
                'int64','name':'org.apache.kafka.connect.data.Timestamp' | 18446744073709551615 | beyond the range of int64
                'bytes','name':'org.apache.kafka.connect.data.Decimal' | 'AQ=='               | parameter scale
                'int8'                                                 | 1,'f':2              | two values
                """)
        void refuses_a_value_that_its_type_does_not_hold(String type, String json, String cause) {
            assertThatThrownBy(() -> field(type, json))
                    .isInstanceOf(DataException.class)
                    .hasMessageStartingWith("Field f of the value ")
                    .hasMessageContaining(cause)
                    .hasMessageNotContaining("secret")
                    .hasNoCause();
        }

        @Test
        void refuses_a_field_that_the_schema_lacks_unless_it_is_null() {
            String type = "'struct','fields':[]";

            assertThat(field(type, "{'g':null}")).isInstanceOf(Struct.class);
            assertThatThrownBy(() -> field(type, "{'g':1}"))
                    .hasMessageStartingWith("Field f.g of the value is not in the schema");
        }

        @Test
        void takes_the_payload_before_the_schema() {
            assertThat(read(enveloped, "{\"payload\":\"NaN\",\"schema\":{\"type\":\"double\"}}"))
                    .isEqualTo(Double.valueOf(Double.NaN));
        }

        @ParameterizedTest
        @ValueSource(strings = {"", "1", "{}", "{'id':1}", "{'schema':null}", "{'schema':null,'payload':1,'id':1}"})
        void names_the_setting_for_a_record_without_an_envelope(String json) {
            assertThatThrownBy(() -> read(enveloped, json.replace('\'', '"')))
                    .hasMessageContaining("value.converter.schemas.enable=false");
        }

        @Test
        void takes_the_schema_of_its_settings() {
            JsonConverter fixed = exact(Map.of("schema.content", "{\"type\":\"int8\"}"));

            assertThat(read(fixed, "12")).isEqualTo((byte) 12);
            assertThatThrownBy(() -> read(fixed, "300")).hasMessageStartingWith("The value is outside the range");
            assertThatThrownBy(() -> read(fixed, "")).hasMessageStartingWith("The value is empty");
        }

        @Test
        void writes_only_the_content_of_a_buffer() {
            assertThat(write(plain, Schema.BYTES_SCHEMA, ByteBuffer.wrap(new byte[] {9, 0, -1, 9}, 1, 2)))
                    .isEqualTo("\"AP8=\"");
            assertThat(write(plain, Schema.BYTES_SCHEMA, ByteBuffer.allocate(2).putShort((short) 255)))
                    .isEqualTo("\"AP8=\"");
        }

        @Test
        void refuses_to_write_a_logical_value_that_would_change() {
            Object noon = Timestamp.toLogical(Timestamp.SCHEMA, 43_200_000);
            Object farDay = Timestamp.toLogical(Timestamp.SCHEMA, 86_400_000L << 32);

            assertThatThrownBy(() -> write(plain, Date.SCHEMA, noon)).hasMessageContaining("time of day");
            assertThatThrownBy(() -> write(plain, Date.SCHEMA, farDay))
                    .hasMessageContaining("beyond the range of dates");
            assertThatThrownBy(() -> write(plain, Time.SCHEMA, farDay))
                    .hasMessageContaining("no time of day from 00:00 to 24:00");
            assertThatThrownBy(() -> write(plain, Decimal.schema(2), BigDecimal.ONE))
                    .hasMessageStartingWith("The value has the scale 0, but its schema has 2");
        }

        @Test
        void writes_a_schema_that_contains_itself_only_without_an_envelope() {
            SchemaBuilder node = SchemaBuilder.struct().optional();
            node.field("next", node);
            Struct chain = new Struct(node).put("next", new Struct(node));

            assertThat(write(plain, node, chain)).isEqualTo("{\"next\":{\"next\":null}}");
            assertThatThrownBy(() -> write(enveloped, node, chain))
                    .hasMessageStartingWith("The value's schema cannot be written as JSON");
        }

        @Test
        void names_the_field_that_it_cannot_write() {
            Schema schema = SchemaBuilder.map(Schema.OPTIONAL_STRING_SCHEMA, Schema.INT8_SCHEMA);

            assertThatThrownBy(() -> write(enveloped, schema, Map.of("size", 300)))
                    .hasMessageStartingWith(
                            "Field size of the value is a java.lang.Integer, and its schema requires a java.lang.Byte");
            assertThatThrownBy(() -> write(enveloped, schema, Collections.singletonMap(null, (byte) 1)))
                    .hasMessageStartingWith("The value has a key that is null");
        }
    }

    @Nested
    class WithoutASchema {

        @ParameterizedTest
        @ValueSource(
                strings = {"18446744073709551615", "-9223372036854775809", "12345678901234567.89", "1E+400", "1E-400"})
        void reads_a_number_that_no_long_or_double_holds_as_a_decimal_and_writes_it_again(String number) {
            assertThat(read(plain, number)).isEqualTo(new BigDecimal(number));
            assertThat(write(plain, null, read(plain, number))).isEqualTo(number);
        }

        @Test
        void keeps_the_types_of_other_numbers() {
            assertThat(read(plain, "[1, 007, -9223372036854775808, 1.50, 1e3, 2e23, -0.0, 0.30000000000000004000]"))
                    .isEqualTo(List.of(1L, 7L, Long.MIN_VALUE, 1.5, 1e3, 2e23, -0d, 0.1 + 0.2));
        }

        @Test
        void reads_each_written_double_as_that_double() {
            var random = new Random(1);
            for (int i = 0; i < 20_000; i++) {
                Double value = Double.longBitsToDouble(random.nextLong());
                if (Double.isFinite(value)) {
                    assertThat(read(plain, write(plain, null, value))).isEqualTo(value);
                }
            }
        }

        @Test
        void writes_a_big_integer() {
            assertThat(write(plain, null, List.of(BigInteger.TWO.pow(64)))).isEqualTo("[18446744073709551616]");
        }

        @Test
        void reads_no_bytes_as_null() {
            assertThat(read(plain, "")).isNull();
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                {"a":1}{"a":2}           | more than one JSON value
                12 secret                | is not JSON (line 1
                secret                   | set value.converter to its format
                {"a":{"b":1,"b":2}}      | Field a.b of the value has two values
                {"a":[1e99999999999]}    | Field a of the value has an exponent beyond 1000
                {"a":[1                  | is not JSON
                """)
        void refuses_content_that_would_be_lost(String json, String message) {
            assertThatThrownBy(() -> read(plain, json))
                    .isInstanceOf(DataException.class)
                    .hasMessageContaining(message)
                    .hasMessageNotContaining("secret")
                    .hasNoCause();
        }

        @Test
        void refuses_to_write_a_list_that_contains_itself() {
            List<Object> outer = new ArrayList<>();
            outer.add(List.of(outer));

            assertThatThrownBy(() -> write(plain, null, outer)).hasMessageContaining("exceeds a limit");
        }

        @Test
        void bounds_digits_and_depth() {
            assertThatThrownBy(() -> read(plain, "1".repeat(1_001))).hasMessageContaining("exceeds a limit");
            assertThatThrownBy(() -> read(plain, "[".repeat(50_000))).hasMessageContaining("exceeds a limit");
        }

        @Test
        void refuses_more_levels_than_the_stack_holds() throws Exception {
            read(plain, "{\"a\":1}"); // Loads the classes on a full stack.
            String deepest = "{\"a\":".repeat(1_000) + "1" + "}".repeat(1_000);
            var reading = new FutureTask<>(() -> catchThrowable(() -> read(plain, deepest)));
            new Thread(null, reading, "small stack", 1).start();

            // The frames of fully compiled code may fit.
            assertThat(reading.get())
                    .satisfiesAnyOf(
                            failure -> assertThat(failure).hasMessageContaining("too many levels"),
                            failure -> assertThat(failure).isNull());
        }
    }
}
