package dev.millrace.pipeline.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.Zeros;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.streams.record.topic.TopicFormat;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class InputMismatchesTest {

    record Item(String sku, int count) {}

    record Address(String city, long since) {}

    record Order(long id, BigDecimal amount, Address address, List<Item> items, Optional<Order> earlier) {}

    record Count(long value) {}

    record Price(BigDecimal value) {}

    record Day(LocalDate value) {}

    record Moment(Instant value) {}

    record Flag(boolean value) {}

    record Text(String value) {}

    record Raw(byte[] value) {}

    record Span(Duration value) {}

    record Many(List<Long> value) {}

    private static SchemaBuilder struct(Object... fields) {
        SchemaBuilder struct = SchemaBuilder.struct();
        for (int i = 0; i < fields.length; i += 2) {
            struct.field((String) fields[i], ((Schema) fields[i + 1]).schema());
        }
        return struct;
    }

    private static List<String> check(Class<?> type, Schema rows) {
        return InputMismatches.of(new SinkRecord("orders", 0, null, null, rows, null, 0), InputType.of(type)).stream()
                .map(problem -> (problem.isWarning() ? "warning: " : "") + problem)
                .toList();
    }

    @Test
    void lists_all_problems_with_the_paths_of_their_fields() {
        Schema rows = struct(
                "id",
                Schema.BOOLEAN_SCHEMA,
                "amont",
                Decimal.schema(2),
                "address",
                struct("town", Schema.STRING_SCHEMA, "since", Timestamp.SCHEMA),
                "items",
                SchemaBuilder.array(struct("sku", Schema.INT64_SCHEMA, "count", Schema.BYTES_SCHEMA)));

        assertThat(check(Order.class, rows))
                .zipSatisfy(
                        List.of(
                                "topic orders: Order.amount: the topic has no field 'amount'",
                                "topic orders, field 'id': Order.id has the type long, and its field is boolean: change the",
                                "topic orders, field 'address': Address.city: the topic has no field 'city'",
                                "topic orders, field 'address.since': Address.since has the type long, and its field is timestamp",
                                "warning: topic orders, field 'items[].count': Item.count has the type int"),
                        (line, start) -> assertThat(line).startsWith(start));
    }

    @Test
    void only_warns_if_some_rows_can_be_read() {
        assertThat(List.of(
                        check(Price.class, struct("value", Schema.OPTIONAL_BOOLEAN_SCHEMA)),
                        check(Count.class, struct("value", Decimal.schema(2))),
                        check(Count.class, struct("value", Schema.STRING_SCHEMA, "id", Schema.INT32_SCHEMA))))
                .allSatisfy(
                        lines -> assertThat(lines).singleElement().asString().startsWith("warning: "));
    }

    @Test
    void text_may_stand_for_any_value() {
        Schema text = Schema.STRING_SCHEMA;

        assertThat(check(Order.class, struct("ID", text, "amount", text, "address", text, "items", text)))
                .isEmpty();
    }

    static Stream<Schema> types() {
        return Stream.concat(
                Stream.of(LogicalType.values())
                        .filter(type -> type != LogicalType.JSON && type != LogicalType.INTERVAL)
                        .map(ConnectTypes::builder),
                Stream.of(
                        Schema.BOOLEAN_SCHEMA,
                        Schema.INT8_SCHEMA,
                        Schema.INT64_SCHEMA,
                        Schema.FLOAT64_SCHEMA,
                        Schema.BYTES_SCHEMA,
                        SchemaBuilder.array(Schema.INT32_SCHEMA),
                        struct("a", Schema.INT32_SCHEMA)));
    }

    @ParameterizedTest
    @MethodSource("types")
    void refuses_just_the_types_that_the_job_refuses(Schema type) {
        Schema rows = struct("value", type).build();
        var converter = new ExactJsonConverter();
        converter.configure(Map.of(), false);
        Struct value = (Struct) Zeros.of(rows);
        if (value.get("value") instanceof byte[]) {
            value.put("value", new byte[] {1}); // Empty text stands for null.
        }
        byte[] row = converter.fromConnectData("orders", rows, value);

        for (Class<?> record : List.of(
                Count.class,
                Price.class,
                Day.class,
                Moment.class,
                Flag.class,
                Text.class,
                Raw.class,
                Span.class,
                Many.class)) {
            Throwable refusal = catchThrowable(() ->
                    TopicFormat.DEFAULT.serde(record, false).deserializer().deserialize("orders", row));

            assertThat(check(record, rows).stream().anyMatch(line -> !line.startsWith("warning: ")))
                    .as("%s as %s: %s", type.schema(), record, refusal)
                    .isEqualTo(refusal != null);
        }
    }
}
