package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.type.LogicalType;
import java.util.Map;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Expressions over Debezium's types, and results that their types hold only in part. */
class ValueTypesTest {

    private static final Schema MICROS =
            ConnectTypes.builder(LogicalType.LOCAL_MICRO_TIMESTAMP).build();
    private static final Schema PERSON = SchemaBuilder.struct()
            .field("born", ConnectTypes.builder(LogicalType.DATE).build())
            .field("at", MICROS)
            .field("seen", ConnectTypes.builder(LogicalType.ZONED_TIMESTAMP).build())
            .field("opens", ConnectTypes.builder(LogicalType.MICRO_TIME).build())
            .field("wait", ConnectTypes.builder(LogicalType.MICRO_DURATION).build())
            .field(
                    "amount",
                    ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build())
            .field("visits", SchemaBuilder.array(MICROS).build())
            .field("ratio", Schema.FLOAT32_SCHEMA)
            .field("closes", ConnectTypes.builder(LogicalType.MICRO_TIME).build())
            .build();

    private static Struct person() throws ValueException {
        Struct person = (Struct) ConnectValues.toConnect(PERSON, """
                {"born": "1990-05-17", "at": "2024-03-01T10:00:00.123456", "seen": "2024-03-01T12:00:00Z",
                 "opens": "08:30", "wait": "PT2H", "amount": 12.5, "visits": ["2024-03-01T00:00:00"], "ratio": 0.1,
                 "closes": "00:00"}""");
        return person.put("closes", 86_400_000_000L);
    }

    private static ExpressionMapping<SourceRecord> mapping(String set) {
        var mapping = new ExpressionMapping<SourceRecord>();
        mapping.configure(Map.of("set", set));
        return mapping;
    }

    private static String result(ExpressionMapping<SourceRecord> mapping, String field) throws ValueException {
        Struct value = (Struct) mapping.apply(Orders.record(person())).value();
        ConnectSchema.validateValue(value.schema(), value);
        return ValueText.COMPACT.of(value.schema().field(field).schema(), value.get(field));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value.born == timestamp('1990-05-17T00:00:00Z') && value.born.getFullYear() == 1990",
                "value.at > timestamp('2024-03-01T10:00:00.123455Z') && value['at'] > timestamp",
                "timestamp(value.born) < timestamp(value.at) && toMillis(value.at) == 1709287200123",
                "value.seen - value.at < duration('2h') && value.wait == duration('2h')",
                "value.opens.getMinutes() == 30 && value.born in [timestamp('1990-05-17T00:00:00Z')]",
                "value.visits.exists(visit, visit == startOfDay(value.at))",
                "value.?born.orValue(timestamp).getFullYear() == 1990",
                "value.amount * 2 == 25 && value.amount > 12 && string(value.amount) == '12.5'",
                // As numbers, text and structs.
                "value.born == 7441 && string(value.born) == '7441' && value.born.getFullYear() == 1990",
                "fromMillis(value.at / 1000) == timestamp('2024-03-01T10:00:00.123Z')",
                "timestamp(value.at / 1000000) == timestamp('2024-03-01T10:00:00Z')",
                "value.seen.startsWith('2024') && timestamp(value.seen).getHours() == 12",
                "value.amount.scale == 1 && has(value.amount.value) && value.closes == 86400000000"
            })
    void a_condition_sees_debeziums_types(String condition) throws ValueException {
        var matches = new ExpressionMatches<SourceRecord>();
        matches.configure(Map.of("condition", condition));

        assertThat(matches.test(Orders.record(person()))).isTrue();
    }

    @Test
    void a_record_passes_through_an_expression_as_it_is() throws ValueException {
        assertThat(mapping("value = [value][0]").apply(Orders.record(person())).value())
                .isEqualTo(person());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            at     | value.at = value.at + duration('1h')               | 2024-03-01T11:00:00.123456
            at     | value.at = value.at + 1                            | 2024-03-01T10:00:00.123457
            at     | value.at = fromMillis(value.at / 1000)             | 2024-03-01T10:00:00.123Z
            wait   | value.wait = value.wait + duration('1m')           | PT2H1M
            amount | value.amount = value.amount * decimal('1.001')     | 12.5125
            x      | value.x: timestamp(6) = value.at                   | 2024-03-01T10:00:00.123456Z
            x      | value.x: date = value.born                         | 1990-05-17
            x      | value.x: date = startOfDay(value.at)               | 2024-03-01
            x      | value.x: time(6) = timeOfDay(value.at)             | 10:00:00.123456
            x      | value.x: decimal(0) = decimal(value.amount, 0)     | 13
            x      | value.x: decimal = decimal(1) / 8                  | 0.125
            x      | value.x: float32 = 0.0 / 0.0                       | NaN
            """)
    void an_exact_result_has_no_warning(String field, String set, String expected) throws ValueException {
        try (var warnings = new LoggedWarnings(ExpressionMapping.class)) {
            assertThat(result(mapping(set), field)).isEqualTo(expected);
            assertThat(warnings.lines()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x     | value.x: decimal(0) = value.amount     | 13                       | decimal(x, SCALE)
            ratio | value.ratio = value.ratio / 3          | 0.033333335              | declare float64
            x     | value.x: float64 = 9007199254740993    | 9.007199254740992E15     | declare decimal
            x     | value.x = timestamp(value.at)          | 2024-03-01T10:00:00.123Z | timestamp(6)
            x     | value.x: date = value.at               | 2024-03-01               | startOfDay
            x     | value.x: time = value.seen             | 12:00                    | timeOfDay
            """)
    void a_rounded_result_has_one_warning(String field, String set, String expected, String remedy)
            throws ValueException {
        try (var warnings = new LoggedWarnings(ExpressionMapping.class)) {
            var mapping = mapping(set);

            assertThat(result(mapping, field)).isEqualTo(expected).isEqualTo(result(mapping, field));
            assertThat(warnings.lines()).singleElement().asString().contains("value." + field, remedy);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            key = timestamp(value.at)                        | key: a key must be exact
            key: decimal(0) = value.amount                   | key: a key must be exact
            value.ratio = 1e300                              | value.ratio: the result does not fit float32
            value.born = value.born + duration('1h')         | value.born: the result has a time of day
            value.at = value.at + duration('1ns')            | value.at: the result has more than 6 digits
            value.x = timestamp(value.closes)                | value.x: 'timestamp(value.closes)'
            """)
    void any_other_loss_fails_the_record(String set, String message) {
        assertThatThrownBy(() -> mapping(set).apply(Orders.record(person())))
                .isInstanceOf(DataException.class)
                .hasMessageStartingWith(message);
    }
}
