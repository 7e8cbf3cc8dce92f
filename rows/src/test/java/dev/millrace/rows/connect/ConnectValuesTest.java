package dev.millrace.rows.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectValuesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DATE            | 7441                 | 1990-05-17
            TIME            | 36000123             | 10:00:00.123
            MICRO_TIME      | 86399999999          | 23:59:59.999999
            NANO_TIME       | 1                    | 00:00:00.000000001
            TIMESTAMP       | -1                   | 1969-12-31T23:59:59.999
            MICRO_TIMESTAMP | 1709287200123456     | 2024-03-01T10:00:00.123456
            MICRO_TIMESTAMP | 9223372036825200000  | infinity
            TIMESTAMP       | -9223372036832400000 | -infinity
            NANO_TIMESTAMP  | -9223372036854775807 | 1677-09-21T00:12:43.145224193
            MICRO_DURATION  | 7200000000           | PT2H
            NANO_DURATION   | -1                   | PT-0.000000001S
            """)
    void a_number_of_debezium_is_its_time(LogicalType type, long number, String text) throws ValueException {
        Schema schema = ConnectTypes.builder(type).version(1).build();

        assertThat(ConnectValues.toJava(schema, number)).hasToString(text);
        assertThat(((Number) ConnectValues.toConnect(schema, text)).longValue()).isEqualTo(number);
    }

    @Test
    void a_timestamp_is_local_with_the_version_of_debezium_and_a_moment_without() throws ValueException {
        Schema debezium =
                ConnectTypes.builder(LogicalType.LOCAL_MICRO_TIMESTAMP).build();
        Schema millrace = ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP).build();

        assertThat(ConnectTypes.valueType(debezium)).isEqualTo(ValueType.LOCAL_TIMESTAMP);
        assertThat(ConnectValues.toJava(debezium, 0L)).isEqualTo(LocalDateTime.of(1970, 1, 1, 0, 0));
        assertThat(ConnectTypes.valueType(millrace)).isEqualTo(ValueType.TIMESTAMP);
        assertThat(ConnectValues.toJava(millrace, 0L)).isEqualTo(Instant.EPOCH);
    }

    @Test
    void the_infinities_of_debezium_are_no_dates() throws ValueException {
        Schema date = ConnectTypes.builder(LogicalType.DATE);
        Schema timestamp = ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP);

        assertThat(ConnectValues.toJava(date, LocalDate.parse("+5877611-06-21").toEpochDay()))
                .isEqualTo("infinity");
        assertThat(ConnectValues.toJava(date, ConnectValues.toConnect(date, "-infinity")))
                .isEqualTo("-infinity");
        assertThat(ConnectValues.toJava(timestamp, Long.MAX_VALUE)).isEqualTo("infinity");
        assertThat(ConnectValues.toJava(timestamp, Long.MIN_VALUE)).isEqualTo("-infinity");
    }

    @Test
    void the_end_of_the_day_is_not_its_start() {
        assertThatThrownBy(() -> ConnectValues.toJava(ConnectTypes.builder(LogicalType.MICRO_TIME), 86_400_000_000L))
                .hasMessageContaining("before 24:00");
    }

    @Test
    void a_decimal_with_a_variable_scale_is_a_number() throws ValueException {
        Schema schema = ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build();
        Struct value = new Struct(schema).put("scale", 1).put("value", new byte[] {125});

        assertThat(ConnectValues.toJava(schema, value)).isEqualTo(new BigDecimal("12.5"));
        assertThat(ConnectValues.toJava(null, value)).isEqualTo(new BigDecimal("12.5"));
        assertThat(ValueText.isNested(value)).isFalse();
    }

    @Test
    void bits_have_the_highest_byte_first() throws ValueException {
        assertThat(ConnectValues.toJava(ConnectTypes.builder(LogicalType.BITS), new byte[] {1, 2}))
                .isEqualTo(new byte[] {2, 1});
    }

    @Test
    void a_name_on_another_type_means_nothing() {
        assertThat(ConnectTypes.valueType(SchemaBuilder.string().name(LogicalType.DATE.schemaName())))
                .isEqualTo(ValueType.STRING);
    }

    @Test
    void a_null_stays_null_beside_a_default() throws ValueException {
        Schema schema = SchemaBuilder.struct()
                .field("plan", SchemaBuilder.string().optional().defaultValue("basic"))
                .build();

        assertThat(ConnectValues.toJava(schema, new Struct(schema))).isEqualTo(Collections.singletonMap("plan", null));
    }

    @Test
    void a_refusal_names_the_nested_field_and_not_the_value() {
        Schema line = SchemaBuilder.struct().field("at\n", ConnectTypes.builder(LogicalType.CONNECT_TIMESTAMP));
        Schema order = SchemaBuilder.struct().field("lines", SchemaBuilder.array(line));
        Object value = Map.of("lines", List.of(Map.of("at\n", "2024-03-01T10:00:00.0001Z")));

        assertThatThrownBy(() -> ConnectValues.toConnect(order, value))
                .hasMessage("field lines.at? has more than 3 digits after the second");
    }

    @Test
    void neither_fields_nor_keys_are_dropped() {
        assertThatThrownBy(() -> ConnectValues.toConnect(SchemaBuilder.struct(), Map.of("extra", 1)))
                .hasMessage("field extra is not in the schema");
        assertThatThrownBy(() -> ConnectValues.toConnect(
                        SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.INT32_SCHEMA), Map.of("1", 1, "01", 2)))
                .hasMessageContaining("keys that are equal");
    }

    @Test
    void a_moment_beyond_the_number_is_refused() {
        assertThatThrownBy(
                        () -> ConnectValues.toConnect(ConnectTypes.builder(LogicalType.NANO_TIMESTAMP), "9999-12-31"))
                .hasMessageContaining("beyond the range");
    }
}
