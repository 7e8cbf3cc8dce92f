package dev.millrace.streams.record.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.schemas.serde.AvroSerde;
import dev.millrace.streams.record.UnfitValueException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordSerdeTest {

    enum Status {
        OPEN,
        IN_TRANSIT
    }

    record Item(String name, @Nullable BigDecimal price) {}

    record Numbers(
            byte tiny,
            short small,
            int whole,
            long large,
            float single,
            double real,
            BigDecimal exact,
            BigInteger huge) {}

    record Times(
            Instant at,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            OffsetDateTime offset,
            OffsetTime clock,
            ZonedDateTime zoned,
            Duration took,
            YearMonth month) {}

    record Parts(
            @JsonProperty("Order Id") UUID id,
            Status status,
            char grade,
            boolean paid,
            List<Item> items,
            Set<Long> codes,
            Map<Status, Item> byStatus,
            Optional<Item> gift,
            @Nullable Item none) {}

    record Box<T>(@Nullable T content) {}

    record Tree(int id, List<Tree> children) {}

    record Buyer(
            long customerId,
            Optional<String> nickname,
            @Nullable String note) {}

    private static final Map<String, Object> REGISTRY = Map.of("schema.registry.url", "mock://record-serde");

    @ParameterizedTest
    @EnumSource
    void reads_each_value_as_it_was_written(Format format) {
        var item = new Item("Größe 😀 \"\n", new BigDecimal("12.50"));
        List<Object> values = List.of(
                new Numbers(
                        Byte.MIN_VALUE,
                        Short.MIN_VALUE,
                        Integer.MIN_VALUE,
                        Long.MIN_VALUE,
                        Float.MIN_VALUE,
                        -0.0,
                        new BigDecimal("1E+3"),
                        BigInteger.TEN.pow(2000)),
                new Numbers(
                        (byte) 1,
                        (short) 1,
                        1,
                        Long.MAX_VALUE,
                        Float.NaN,
                        Double.MAX_VALUE,
                        new BigDecimal("-0.000000000000000000010"),
                        BigInteger.ZERO),
                new Numbers((byte) 0, (short) 0, 0, 0, 9.8f, 2e23, new BigDecimal("0.00"), BigInteger.ONE),
                new Times(
                        Instant.MAX,
                        LocalDate.of(-400, 2, 29),
                        LocalTime.MAX,
                        LocalDateTime.MAX,
                        OffsetDateTime.parse("2024-03-01T10:00+05:45"),
                        OffsetTime.parse("00:00-01:00:30"),
                        ZonedDateTime.parse("2024-10-27T02:30+01:00[Europe/Berlin]"),
                        Duration.ofNanos(-1),
                        YearMonth.of(2024, 2)),
                new Parts(
                        new UUID(1, -1),
                        Status.IN_TRANSIT,
                        'A',
                        true,
                        Arrays.asList(item, null, new Item("", null)),
                        Set.of(1L),
                        Map.of(Status.OPEN, item),
                        Optional.of(item),
                        null),
                new Parts(
                        new UUID(0, 0), Status.OPEN, '"', false, List.of(), Set.of(), Map.of(), Optional.empty(), item),
                "",
                "null",
                "{\"a\":1}",
                "\"quoted\"",
                1L << 40,
                -1,
                0.1,
                true,
                Status.OPEN,
                new BigDecimal("1.50"),
                Instant.EPOCH,
                LocalDate.EPOCH);
        var topics = new TopicFormat(format, REGISTRY);
        for (boolean isKey : List.of(true, false)) {
            for (Object value : values) {
                byte[] bytes = topics.serde(Object.class, isKey).serializer().serialize("all", value);
                assertThat(topics.serde(value.getClass(), isKey).deserializer().deserialize("all", bytes))
                        .isEqualTo(value);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java.math.BigDecimal    | "12.50"                      | 12.50
            java.math.BigDecimal    | 12345678901234567.89         | 12345678901234567.89
            java.math.BigDecimal    | {"scale":2,"value":"BOI="}   | 12.50
            java.lang.Integer       | 12.0                         | 12
            java.lang.Integer       | 12.5                         |
            java.lang.Integer       | 2147483648                   |
            java.lang.Long          | 9223372036854775808          |
            java.lang.Long          | 1e999999999                  |
            java.lang.Long          | ""                           |
            java.lang.Double        | 0.10000000000000001          | 0.1
            java.lang.Double        | 9007199254740993             |
            java.lang.Float         | 1e39                         |
            java.lang.Boolean       | "yes"                        | true
            java.lang.Boolean       | "f"                          | false
            java.lang.Boolean       | 5                            |
            java.util.UUID          | "1-1-1-1-1"                  |
            java.time.Instant       | "2024-03-01 10:00:00+01"     | 2024-03-01T09:00:00Z
            java.time.Instant       | "2024-03-01T10:00:00+0130"   | 2024-03-01T08:30:00Z
            java.time.Instant       | "2024-03-01T10:00"           | 2024-03-01T10:00:00Z
            java.time.Instant       | 1709287200000                | 2024-03-01T10:00:00Z
            java.time.Instant       | 1709287200000000             |
            java.time.Instant       | 19783                        |
            java.time.Instant       | 0                            | 1970-01-01T00:00:00Z
            java.time.Instant       | "2024-03-01 10:00:00.12"     | 2024-03-01T10:00:00.120Z
            java.time.Instant       | "2023-02-29T10:00:00Z"       |
            java.time.Instant       | "2024-03-01T10:00:00.0000000001Z" |
            java.time.Instant       | "infinity"                   |
            java.time.LocalDate     | 19783                        | 2024-03-01
            java.time.LocalDate     | "2024-02-30"                 |
            java.time.LocalDate     | "2024-03-01T10:00:00Z"       |
            java.time.LocalTime     | "24:00"                      |
            java.time.Duration      | 5                            |
            """)
    void converts_a_value_exactly_or_refuses_it(Class<?> type, String json, @Nullable String expected) {
        if (expected == null) {
            assertThatThrownBy(() -> value(type, json)).isInstanceOf(UnfitValueException.class);
        } else {
            assertThat(value(type, json)).hasToString(expected);
        }
    }

    @Test
    void matches_names_across_case_and_separators() {
        for (String name : List.of("customerId", "customer_id", "CUSTOMER_ID", "Customer Id")) {
            assertThat(value(Buyer.class, "{\"other\":[{}],\"" + name + "\":7}"))
                    .isEqualTo(new Buyer(7, Optional.empty(), null));
        }
        assertThat(value(Status.class, "in transit")).isEqualTo(Status.IN_TRANSIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPEN-", "-open", "open+", "!OPEN", "open?"})
    void refuses_a_constant_with_a_further_sign(String text) {
        assertThatThrownBy(() -> value(Status.class, text))
                .hasMessageContaining("can't be read as Status [OPEN, IN_TRANSIT]");
    }

    @Test
    void prefers_the_exact_name_and_refuses_two_similar_ones() {
        assertThat(value(Buyer.class, "{\"customer_id\":1,\"customerId\":2,\"CUSTOMERID\":3}")
                        .customerId())
                .isEqualTo(2);
        assertThatThrownBy(() -> value(Buyer.class, "{\"customer_id\":1,\"CUSTOMERID\":3}"))
                .hasMessageContaining("both match");
    }

    @ParameterizedTest
    @EnumSource
    void reads_an_empty_cell_as_null_unless_it_is_text(Format format) {
        record Cells(String customerId, String note, String sentAt, String status) {}
        record Row(BigDecimal customerId, String note, Optional<Instant> sentAt, Status status) {}
        var topics = new TopicFormat(format, REGISTRY);
        byte[] bytes = topics.serde(Cells.class, false).serializer().serialize("cells", new Cells("", "", "", ""));

        assertThat(topics.serde(Row.class, false).deserializer().deserialize("cells", bytes))
                .hasToString("Row[customerId=null, note=, sentAt=Optional.empty, status=null]");
        assertThatThrownBy(() -> topics.serde(Buyer.class, false).deserializer().deserialize("cells", bytes))
                .hasMessage("Buyer.customerId: the field is null or empty, which long can't hold: use Long");
    }

    @ParameterizedTest
    @EnumSource
    void reads_cells_with_json_as_records_and_lists(Format format) {
        record Cells(String item, String codes) {}
        record Row(@Nullable Item item, @Nullable List<Long> codes) {}
        var topics = new TopicFormat(format, REGISTRY);
        Serializer<Cells> writer = topics.serde(Cells.class, false).serializer();
        Deserializer<Row> reader = topics.serde(Row.class, false).deserializer();
        Function<Cells, Row> read = cells -> reader.deserialize("json", writer.serialize("json", cells));

        assertThat(read.apply(new Cells("", "null"))).isEqualTo(new Row(null, null));
        assertThat(read.apply(new Cells("null", " [1]"))).isEqualTo(new Row(null, List.of(1L)));
        assertThatThrownBy(() -> read.apply(new Cells("", "[1;2]")))
                .hasMessageStartingWith("Row.codes: the value is text, so it can't be read as List<Long> in JSON");
    }

    @Test
    void names_the_form_of_a_time_that_it_refuses() {
        assertThatThrownBy(() -> value(Instant.class, "10/16/17 22:59"))
                .hasMessageContaining("is no timestamp as 2024-03-01T10:15:30Z, so it can't be read as Instant");
    }

    @Test
    void keeps_an_avro_schema_compatible_when_a_component_of_a_used_type_is_added() {
        class Before {
            record Order(Item main) {}
        }
        class After {
            record Order(Item gift, Item main) {}
        }
        var item = new Item("a", null);
        assertThat(SchemaCompatibility.checkReaderWriterCompatibility(
                                avroSchemaOf(new After.Order(item, item)), avroSchemaOf(new Before.Order(item)))
                        .getResult()
                        .getIncompatibilities())
                .isEmpty();
    }

    @Test
    void refuses_null_for_a_primitive() {
        assertThatThrownBy(() -> value(Buyer.class, "{\"customerId\":null}"))
                .hasMessage("Buyer.customerId: the field is null or empty, which long can't hold: use Long");
    }

    @ParameterizedTest
    @EnumSource
    void names_a_component_that_the_topic_lacks(Format format) {
        var topics = new TopicFormat(format, REGISTRY);
        byte[] bytes = topics.serde(Item.class, false).serializer().serialize("items", new Item("a", null));
        assertThatThrownBy(() -> topics.serde(Buyer.class, false).deserializer().deserialize("items", bytes))
                .hasMessageStartingWith("Buyer.customerId: the topic has no field 'customerId' (it has name, price;");
    }

    @Test
    void reads_envelopes_in_any_layout_and_plain_objects_that_resemble_them() {
        record Message(String schema, int payload) {}
        assertThat(value(Long.class, "{ \"payload\" : 5 , \"schema\" : {\"type\":\"int64\"} }\n"))
                .isEqualTo(5);
        assertThat(value(String.class, "{\"schema\":null,\"payload\":\"a\"}")).isEqualTo("a");
        assertThat(value(Message.class, "{\"schema\":\"public\",\"payload\":1}"))
                .isEqualTo(new Message("public", 1));
    }

    @Test
    void reads_a_type_that_contains_itself_and_json_in_a_text_field() {
        assertThat(value(Tree.class, "{\"id\":1,\"children\":\"[{\\\"id\\\":2,\\\"children\\\":[]}]\"}"))
                .isEqualTo(new Tree(1, List.of(new Tree(2, List.of()))));
    }

    @Test
    void a_value_that_is_too_deep_for_the_stack_is_a_bad_record() {
        record Link(Optional<Link> next) {}
        String deep = "{\"next\":".repeat(499) + "null" + "}".repeat(499);
        value(Link.class, "{\"next\":{}}"); // Loads the classes.
        var reading = new FutureTask<>(() -> value(Link.class, deep));

        new Thread(null, reading, "small-stack", 1).start();

        assertThatThrownBy(reading::get)
                .cause()
                .isInstanceOf(UnfitValueException.class)
                .hasMessageContaining("stack");
    }

    @Test
    void refuses_broken_json_without_quoting_it() {
        assertThatThrownBy(() -> value(Buyer.class, "{\"customerId\":secret}"))
                .hasMessageContaining("near byte")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> value(Buyer.class, "{\"customerId\":1}{}"))
                .hasMessageContaining("more than one value");
    }

    @Test
    void reads_any_key_as_text() {
        assertThat(key(String.class, utf8("{open"))).isEqualTo("{open");
        assertThat(key(String.class, utf8("007"))).isEqualTo("007");
        assertThat(key(String.class, utf8("{\"id\":7}"))).isEqualTo("7");
        assertThat(key(String.class, utf8("{\"id\": 7, \"region\": \"EU\"}")))
                .isEqualTo("{\"id\":7,\"region\":\"EU\"}");
        assertThat(key(String.class, new byte[] {-1, -1, -1})).isEqualTo("////");
    }

    @Test
    void reads_the_keys_of_the_serializers_of_kafka() {
        for (long number : List.of(0L, -1L, 1L << 24, 1L << 40, Long.MAX_VALUE)) {
            assertThat(key(Long.class, Serdes.Long().serializer().serialize("", number)))
                    .isEqualTo(number);
        }
        assertThat(key(Long.class, utf8("12345678"))).isEqualTo(12345678L);
        assertThat(key(Integer.class, Serdes.Integer().serializer().serialize("", 7)))
                .isEqualTo(7);
    }

    @Test
    void keeps_the_schema_of_a_generic_record_when_a_part_is_null() {
        Serializer<Object> serializer = new TopicFormat(Format.AVRO, REGISTRY)
                .serde(Object.class, false)
                .serializer();
        byte[] full = serializer.serialize("boxes", new Box<>(5L));
        assertThat(serializer.serialize("boxes", new Box<>(null))).startsWith(Arrays.copyOf(full, 5));
    }

    @Test
    void names_a_component_that_has_no_schema() {
        record Odd(Object any) {}
        assertThatThrownBy(() ->
                        TopicFormat.DEFAULT.serde(Odd.class, false).serializer().serialize("odd", new Odd(1)))
                .hasMessageStartingWith("Odd.any: the value has the type Object, which has no schema");
    }

    @Test
    void reads_the_records_of_another_avro_writer() {
        record Shipment(Status status, Instant sentAt, String reference) {}
        Schema schema = new Schema.Parser().parse("""
                {"type": "record", "name": "S", "fields": [
                  {"name": "skipped", "type": {"type": "map", "values": {"type": "array", "items": "double"}}},
                  {"name": "status", "type": {"type": "enum", "name": "E", "symbols": ["LOST", "OPEN"]}},
                  {"name": "sent_at", "type": {"type": "long", "logicalType": "timestamp-micros"}},
                  {"name": "reference", "type": ["string", "long"]}]}""");
        GenericRecord written = new GenericRecordBuilder(schema)
                .set("skipped", Map.of("a", List.of(1.0)))
                .set(
                        "status",
                        new GenericData.EnumSymbol(schema.getField("status").schema(), "OPEN"))
                .set("sent_at", -1L)
                .set("reference", 42L)
                .build();
        byte[] bytes = AvroSerde.forValues(REGISTRY).serializer().serialize("shipments", written);
        Deserializer<Shipment> reader = new TopicFormat(Format.JSON, REGISTRY)
                .serde(Shipment.class, false)
                .deserializer();
        assertThat(reader.deserialize("shipments", bytes))
                .isEqualTo(new Shipment(Status.OPEN, Instant.EPOCH.minusNanos(1000), "42"));
        assertThatThrownBy(() -> reader.deserialize("shipments", Arrays.copyOf(bytes, bytes.length - 1)))
                .hasMessageContaining("damaged");
    }

    private static Schema avroSchemaOf(Record value) {
        String topic = value.getClass().getName();
        byte[] bytes = new TopicFormat(Format.AVRO, REGISTRY)
                .serde(Object.class, false)
                .serializer()
                .serialize(topic, value);
        Serde<GenericRecord> generic = AvroSerde.forValues(REGISTRY);
        return generic.deserializer().deserialize(topic, bytes).getSchema();
    }

    private static <T> T value(Class<T> type, String json) {
        return TopicFormat.DEFAULT.serde(type, false).deserializer().deserialize("in", utf8(json));
    }

    private static <T> T key(Class<T> type, byte[] bytes) {
        return new TopicFormat(Format.AVRO, REGISTRY)
                .serde(type, true)
                .deserializer()
                .deserialize("plain", bytes);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
