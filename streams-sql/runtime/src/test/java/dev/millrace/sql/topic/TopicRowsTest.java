package dev.millrace.sql.topic;

import static dev.millrace.rows.type.ValueType.ARRAY;
import static dev.millrace.rows.type.ValueType.BOOLEAN;
import static dev.millrace.rows.type.ValueType.BYTES;
import static dev.millrace.rows.type.ValueType.DATE;
import static dev.millrace.rows.type.ValueType.DECIMAL;
import static dev.millrace.rows.type.ValueType.DURATION;
import static dev.millrace.rows.type.ValueType.FLOAT32;
import static dev.millrace.rows.type.ValueType.FLOAT64;
import static dev.millrace.rows.type.ValueType.INT16;
import static dev.millrace.rows.type.ValueType.INT32;
import static dev.millrace.rows.type.ValueType.INT64;
import static dev.millrace.rows.type.ValueType.INT8;
import static dev.millrace.rows.type.ValueType.INTERVAL;
import static dev.millrace.rows.type.ValueType.JSON;
import static dev.millrace.rows.type.ValueType.LOCAL_TIMESTAMP;
import static dev.millrace.rows.type.ValueType.MAP;
import static dev.millrace.rows.type.ValueType.STRING;
import static dev.millrace.rows.type.ValueType.STRUCT;
import static dev.millrace.rows.type.ValueType.TIME;
import static dev.millrace.rows.type.ValueType.TIMESTAMP;
import static dev.millrace.rows.type.ValueType.TIME_WITH_ZONE;
import static dev.millrace.rows.type.ValueType.UUID;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TopicRowsTest {

    private record Sample(SqlType type, Object... values) {
        Sample(ValueType kind, Object... values) {
            this(SqlType.of(kind), values);
        }
    }

    private static final List<Sample> SAMPLES = List.of(
            new Sample(BOOLEAN, true),
            new Sample(INT8, -128L),
            new Sample(INT16, 32_767L),
            new Sample(INT32, -2_147_483_648L),
            new Sample(INT64, Long.MAX_VALUE),
            new Sample(FLOAT32, 9.8f, Float.NaN, Float.MAX_VALUE),
            new Sample(FLOAT64, 0.1, -0.0, Double.NEGATIVE_INFINITY, Double.MIN_VALUE),
            new Sample(DECIMAL, new BigDecimal("1.50"), new BigDecimal("9".repeat(80) + ".5")),
            new Sample(SqlType.decimal(12, 2), new BigDecimal("-10.10"), new BigDecimal("0.00")),
            new Sample(SqlType.decimal(0, 9), new BigDecimal("0.000000001")),
            new Sample(STRING, "", "null", "a 😀 "),
            new Sample(JSON, "{\"a\": 1.0}", "null", "\"text\"", "7"),
            new Sample(UUID, "123e4567-e89b-12d3-a456-426614174000"),
            new Sample(BYTES, new byte[0], new byte[] {0, -1}),
            new Sample(DATE, LocalDate.of(2024, 2, 29), LocalDate.MIN, LocalDate.MAX),
            new Sample(TIME, LocalTime.parse("23:59:59.999999")),
            new Sample(TIME_WITH_ZONE, OffsetTime.parse("10:00:00.000001+05:30")),
            new Sample(TIMESTAMP, Instant.parse("1969-12-31T23:59:59.999999Z"), Instant.MIN, Instant.MAX),
            new Sample(LOCAL_TIMESTAMP, LocalDateTime.parse("2024-03-31T02:30"), LocalDateTime.MIN, LocalDateTime.MAX),
            new Sample(
                    new SqlType(LOCAL_TIMESTAMP, 0, 9, List.of()),
                    LocalDateTime.parse("9999-03-31T02:30:00.123456789"),
                    LocalDateTime.MAX),
            new Sample(DURATION, Duration.ofNanos(-1000)),
            new Sample(INTERVAL, "P1Y2M3DT4H"),
            new Sample(nested(ARRAY, column("element", INT32)), List.of(), Arrays.asList(1L, null)),
            new Sample(nested(MAP, column("key", INT32), column("value", DECIMAL)), Map.of(1L, BigDecimal.TEN)),
            new Sample(
                    nested(STRUCT, column("a b", DATE), new Column("a_b", nested(STRUCT, column("n", INT16)))),
                    Map.of("a b", LocalDate.MAX, "a_b", Map.of("n", 1L))));

    @ParameterizedTest
    @EnumSource
    void reads_each_type_as_it_was_written(Format format) {
        for (Sample sample : SAMPLES) {
            Table table = table(new Column("?größe 1?", sample.type));
            for (Object value : Arrays.copyOf(sample.values, sample.values.length + 1)) {
                assertThat(pass(format, table, table, value))
                        .as("%s", sample.type)
                        .containsExactly(value);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void skips_other_columns_and_converts_widened_ones_exactly(Format format) {
        Table written = table(column("added", JSON), column("price", DECIMAL), column("n", INT64));
        Table read = table(column("n", INT32), new Column("price", SqlType.decimal(4, 2)));

        assertThat(pass(format, written, read, "{}", new BigDecimal("1.5"), 7L))
                .containsExactly(7L, new BigDecimal("1.50"));
        assertThatThrownBy(() -> pass(format, written, read, null, null, 1L << 31))
                .isInstanceOf(UnfitValueException.class)
                .hasMessage(
                        "column n: the value is beyond the range of int32: correct the value; for a column with a new type, run the query again, or recompute its job; in a large file, declare that type");
        assertThatThrownBy(() -> pass(format, written, read, null, new BigDecimal("1.505"), 1L))
                .hasMessageContaining("column price: the value has more than 2 digits after");
        assertThatThrownBy(() -> pass(format, written, read, null, new BigDecimal("100"), 1L))
                .hasMessageContaining("column price: the value has more than 4 digits");
    }

    @Test
    void reads_plain_json_by_exact_names_with_null_for_an_omitted_field() {
        Table table = table(column("a_b", INT64), column("at", TIMESTAMP), column("doc", JSON), column("word", JSON));
        byte[] json = """
                {"ab": 1, "at": "2024-03-01T10:00:00+01:00", "doc": {"n": [1.50]}, "word": "7"}""".getBytes(UTF_8);

        assertThat(rows(Format.JSON).inputRows(table).deserializer().deserialize("t", json))
                .containsExactly(null, Instant.parse("2024-03-01T09:00:00Z"), "{\"n\":[1.50]}", "\"7\"");
    }

    @ParameterizedTest
    @EnumSource
    void reads_padded_text_without_its_last_blanks(Format format) {
        Column code = column("code", STRING);
        Column codes = new Column("codes", nested(ARRAY, column("element", STRING)));
        Column note = column("note", STRING);
        Table padded = table(code.with(Column.Mark.PADDED), codes.with(Column.Mark.PADDED), note);

        assertThat(pass(format, table(code, codes, note), padded, " x\t  ", List.of("a ", "  "), "y "))
                .containsExactly(" x\t", List.of("a", ""), "y ");
    }

    @ParameterizedTest
    @EnumSource
    void reads_an_interval_as_postgresql_writes_it(Format format) {
        assertThat(pass(format, table(column("took", STRING)), table(column("took", INTERVAL)), "1 mon 25:00:00"))
                .containsExactly("P0Y1M0DT25H");
    }

    record Id(Integer id) {}

    @ParameterizedTest
    @EnumSource
    void reads_equal_keys_from_all_versions_of_their_type(Format format) {
        Function<Object, Object[]> read = key ->
                pass(topics(format).serde(Object.class, true), key, rows(format).inputKeys(table()));

        for (Object key : List.of(70, 70L, new BigDecimal("70.00"), 70.0, "70", new Id(70))) {
            assertThat(read.apply(key)).containsExactly(70L);
        }
        assertThat(read.apply(Long.MAX_VALUE)).isEqualTo(read.apply(BigDecimal.valueOf(Long.MAX_VALUE)));
        assertThat(read.apply("070")).containsExactly("070");
        assertThat(read.apply(new Id(null))).containsExactly((Object) null);
    }

    record Sale(String country, BigDecimal amount, LocalDateTime at) {}

    @ParameterizedTest
    @EnumSource
    void writes_results_that_a_job_in_java_reads(Format format) {
        Table result = new Table(
                "t",
                "t",
                List.of(
                        column("country", STRING),
                        new Column("amount", SqlType.decimal(0, 2)),
                        column("at", LOCAL_TIMESTAMP)),
                List.of("country"),
                true);
        var sale = new Sale("NO", new BigDecimal("1.50"), LocalDateTime.parse("2024-03-01T10:00:00.000001"));

        assertThat(pass(
                        rows(format).resultRows(result),
                        new Object[] {sale.country, sale.amount, sale.at},
                        topics(format).serde(Sale.class, false)))
                .isEqualTo(sale);
        for (Table each : List.of(result, table())) {
            assertThat(pass(
                            rows(format).resultKeys(each),
                            new Object[] {"NO"},
                            topics(format).serde(String.class, true)))
                    .isEqualTo("NO");
        }
    }

    private static Object[] pass(Format format, Table written, Table read, Object... row) {
        return pass(rows(format).resultRows(written), row, rows(format).inputRows(read));
    }

    private static <A, B> B pass(Serde<A> writer, A value, Serde<B> reader) {
        var headers = new RecordHeaders();
        return reader.deserializer()
                .deserialize("t", headers, writer.serializer().serialize("t", headers, value));
    }

    private static TopicRows rows(Format format) {
        return new TopicRows(topics(format));
    }

    private static TopicFormat topics(Format format) {
        return new TopicFormat(format, Map.of("schema.registry.url", "mock://topic-rows"));
    }

    private static Table table(Column... columns) {
        return new Table("t", "t", List.of(columns), List.of(), true);
    }

    private static Column column(String name, ValueType kind) {
        return new Column(name, SqlType.of(kind));
    }

    private static SqlType nested(ValueType kind, Column... members) {
        return new SqlType(kind, 0, 0, List.of(members));
    }
}
