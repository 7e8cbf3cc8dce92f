package dev.millrace.schemas.serde;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.sun.management.ThreadMXBean;
import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.MemoryRegistry;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class AvroSerdeTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final String FIRST_ID = "0000000001";
    private static final Instant PAID = Instant.parse("2026-03-01T10:00:00.123456Z");

    private final String scope = UUID.randomUUID().toString();
    private final MemoryRegistry registry = MemoryRegistry.named(scope);
    private final Serde<Object> serde = AvroSerde.forValues(settings());

    /** The payloads follow from Avro's specification. */
    static Stream<Arguments> primitives() {
        return Stream.of(
                arguments(true, "boolean", "01"),
                arguments(-64, "int", "7f"),
                arguments(64L, "long", "8001"),
                arguments(1f, "float", "0000803f"),
                arguments(1d, "double", "000000000000f03f"),
                arguments("föo", "string", "0866c3b66f"),
                arguments(new byte[] {7, 8}, "bytes", "0708"));
    }

    @ParameterizedTest
    @MethodSource("primitives")
    void writes_and_reads_a_primitive(Object value, String type, String payload) {
        byte[] record = write(serde, value);

        assertThat(HEX.formatHex(record)).isEqualTo(FIRST_ID + payload);
        assertThat(registry.version("t-value", 1).text()).isEqualTo('"' + type + '"');
        assertThat(read(serde, record)).isEqualTo(value);
    }

    @Test
    void writes_the_remaining_bytes_of_a_buffer_and_leaves_it_unread() {
        ByteBuffer buffer = ByteBuffer.wrap(new byte[] {1, 2, 3}, 1, 2);

        assertThat(HEX.formatHex(write(serde, buffer))).isEqualTo(FIRST_ID + "0203");
        assertThat(buffer.remaining()).isEqualTo(2);
    }

    @Test
    void a_tombstone_stays_one() {
        assertThat(write(serde, null)).isNull();
        assertThat(read(serde, null)).isNull();
    }

    @Test
    void writes_and_reads_a_generic_record() {
        GenericRecord order = record("{'name':'a','type':'long'},{'name':'b','type':'string'}", 27L, "foo");

        byte[] record = write(serde, order);

        assertThat(HEX.formatHex(record)).isEqualTo(FIRST_ID + "3606666f6f");
        assertThat(read(serde, record)).isEqualTo(order);
    }

    @Test
    void reads_the_schema_of_a_key_from_its_header() {
        Serde<Long> keys = AvroSerde.forKeys(settings());
        keys.serializer().serialize("t", 1L);
        var headers = new RecordHeaders().add("__key_schema_id", HEX.parseHex(FIRST_ID));

        assertThat(keys.deserializer().deserialize("t", headers, new byte[] {4}))
                .isEqualTo(2L);
    }

    @Test
    void converts_logical_types_on_request() {
        Serde<Object> converting = AvroSerde.forValues(settings("avro.use.logical.type.converters", true));
        var amount = new BigDecimal("-12.50");

        byte[] record = write(converting, record("""
                {'name':'a','type':['null',{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}]},
                {'name':'b','type':{'type':'long','logicalType':'timestamp-micros'}}""", amount, PAID));

        var converted = (GenericRecord) read(converting, record);
        assertThat(converted.get("a")).isEqualTo(amount);
        assertThat(converted.get("b")).isEqualTo(PAID);
        assertThat(((GenericRecord) read(serde, record)).get("b")).isEqualTo(1_772_359_200_123_456L);
    }

    @Test
    void reads_a_generated_class_that_no_system_property_trusts() {
        byte[] record = write(serde, new Order("ann", null, new Order("bob", PAID, null)));

        var order = (Order) read(AvroSerde.forValues(settings("specific.avro.reader", "true")), record);

        assertThat(order.get("customer")).isEqualTo("ann");
        assertThat(((Order) order.get("before")).get("paid")).isEqualTo(PAID);
    }

    @Test
    void reads_a_record_of_another_name_and_version_as_the_given_class() {
        byte[] record =
                write(serde, record("{'name':'id','type':'int'},{'name':'customer','type':'string'}", 1, "ann"));

        Order order =
                AvroSerde.forValues(Order.class, settings()).deserializer().deserialize("t", record);

        assertThat(order).isEqualTo(new Order("ann", null, null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"example.Missing", "java.util.ArrayList"})
    void creates_no_class_that_avro_has_not_generated(String name) {
        registry.register("t-value", "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[]}", false);

        assertThatThrownBy(
                        () -> read(AvroSerde.forValues(settings("specific.avro.reader", true)), HEX.parseHex(FIRST_ID)))
                .isInstanceOf(BadRecordException.class)
                .hasMessageContaining(name + " has no generated class");
    }

    @Test
    void removes_java_properties_on_request() {
        write(AvroSerde.forValues(settings("avro.remove.java.properties", true)), new Order("ann", null, null));

        assertThat(registry.byId(1).text()).contains("{\"name\":\"customer\",\"type\":\"string\"}");
    }

    @Test
    void matches_fields_by_name_with_the_latest_version() {
        GenericRecord old = record("{'name':'a','type':'int'},{'name':'b','type':'int'}", 1, 2);
        GenericRecord expected = record(
                "{'name':'c','type':'int','default':3},{'name':'b','type':'int'},{'name':'a','type':'long'}", 3, 2, 1L);
        byte[] earlier = write(serde, old);
        write(serde, expected);
        Serde<Object> latest =
                AvroSerde.forValues(settings("auto.register.schemas", false, "use.latest.version", true));

        assertThat(read(serde, write(latest, old))).isEqualTo(expected);
        assertThat(read(latest, earlier)).isEqualTo(expected);
    }

    static Stream<Object> notAnInt() {
        return Stream.of("secret", 1L << 40, 1.5, null);
    }

    @ParameterizedTest
    @MethodSource("notAnInt")
    void names_the_field_but_not_the_value_that_does_not_fit(Object value) {
        assertThatThrownBy(() -> write(serde, record("{'name':'count','type':'int'}", new Object[] {value})))
                .isInstanceOf(BadRecordException.class)
                .hasMessageStartingWith("Topic t: field count of type \"int\" can't hold ")
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'string'",
                "'bytes'",
                "{'type':'array','items':'long'}",
                "{'type':'array','items':'null'}",
                "{'type':'map','values':'int'}"
            })
    void refuses_a_damaged_length_without_allocating_it(String type) {
        registry.register("t-value", schema("{'name':'a','type':" + type + "}").toString(), false);
        byte[] twoBillion = HEX.parseHex(FIRST_ID + "80d0acf30e" + "00");
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        assertThatThrownBy(() -> read(serde, twoBillion)).isInstanceOf(BadRecordException.class);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(50 << 20);
    }

    @Test
    void refuses_a_record_that_nests_deeper_than_the_stack() {
        registry.register(
                "t-value", schema("{'name':'next','type':['null','R']}").toString(), false);
        byte[] record = HEX.parseHex(FIRST_ID + "02".repeat(500_000));

        assertThatThrownBy(() -> read(serde, record)).isInstanceOf(BadRecordException.class);
    }

    @Test
    void reads_on_after_a_record_that_is_cut_short() {
        GenericRecord order = record("{'name':'a','type':['null','string']},{'name':'b','type':'long'}", "x", 1L);
        byte[] record = write(serde, order);

        assertThatThrownBy(() -> read(serde, Arrays.copyOf(record, 7))).isInstanceOf(BadRecordException.class);

        assertThat(read(serde, record)).isEqualTo(order);
    }

    @Test
    void ignores_trailing_bytes_only_on_request() {
        byte[] record = Arrays.copyOf(write(serde, 1), 9);

        assertThatThrownBy(() -> read(serde, record)).hasMessageContaining("bytes follow the datum");
        assertThat(read(AvroSerde.forValues(settings("avro.fail.on.trailing.data", false)), record))
                .isEqualTo(1);
    }

    @Test
    void removes_the_header_of_an_earlier_record_that_names_another_schema() {
        write(serde, 1L);
        var headers = new RecordHeaders().add("__value_schema_id", HEX.parseHex(FIRST_ID));

        byte[] record = serde.serializer().serialize("t", headers, "text");

        assertThat(serde.deserializer().deserialize("t", headers, record)).isEqualTo("text");
    }

    @Test
    void resolves_no_number_to_another_scale() {
        String field = "{'name':'a','type':['null',{'type':'bytes','logicalType':'decimal','precision':9,'scale':%d}]}";
        GenericRecord cents = record(field.formatted(2), ByteBuffer.wrap(new byte[] {100}));
        byte[] earlier = write(serde, cents);
        registry.register("t-value", schema(field.formatted(3)).toString(), false);
        Serde<Object> latest =
                AvroSerde.forValues(settings("auto.register.schemas", false, "use.latest.version", true));
        String reason = "field a is a decimal of scale 2, and would be taken for a decimal of scale 3";

        assertThatThrownBy(() -> write(latest, cents))
                .isInstanceOf(BadRecordException.class)
                .hasMessageContaining(reason);
        assertThatThrownBy(() -> read(latest, earlier))
                .isInstanceOf(BadRecordException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void reads_no_time_into_a_generated_class_with_another_unit() {
        byte[] record = write(serde, record("""
                {'name':'customer','type':'string'},
                {'name':'paid','type':{'type':'long','logicalType':'timestamp-millis'}}""", "ann", 1L));

        assertThatThrownBy(() -> AvroSerde.forValues(Order.class, settings())
                        .deserializer()
                        .deserialize("t", record))
                .hasMessageContaining("field paid is a timestamp-millis, and would be taken for a timestamp-micros");
    }

    @Test
    void says_that_it_has_no_settings() {
        assertThatThrownBy(() -> write(new AvroSerde<>(), 1))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("configure");
    }

    private Map<String, Object> settings(Object... namesAndValues) {
        Map<String, Object> settings = new HashMap<>(Map.of("schema.registry.url", "mock://" + scope));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            settings.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return settings;
    }

    private static byte[] write(Serde<Object> serde, Object value) {
        return serde.serializer().serialize("t", value);
    }

    private static Object read(Serde<Object> serde, byte[] record) {
        return serde.deserializer().deserialize("t", record);
    }

    private static Schema schema(String fields) {
        return new Schema.Parser().parse(("{'type':'record','name':'R','fields':[" + fields + "]}").replace('\'', '"'));
    }

    private static GenericRecord record(String fields, Object... values) {
        var record = new GenericData.Record(schema(fields));
        for (int i = 0; i < values.length; i++) {
            record.put(i, values[i]);
        }
        return record;
    }
}
