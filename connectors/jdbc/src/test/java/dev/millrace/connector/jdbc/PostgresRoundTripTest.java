package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SourceFixture.Sample.EXACT;
import static dev.millrace.connector.jdbc.SourceFixture.Sample.OTHER_TYPE;

import dev.millrace.rows.type.LogicalType;
import dev.millrace.testing.Sample;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PostgresRoundTripTest extends RoundTripSuite {

    private static final String UUID_TEXT = "0190a6f0-7c1e-7000-8000-000000000001";

    static final String[] TYPES = {"create type mood as enum ('sad', 'glad')", "create domain price as numeric(6, 2)"};

    static final Sample[] SAMPLES = {
        new Sample("boolean", "true", true),
        new Sample("smallint", "-2", (short) -2),
        new Sample("int", "3", 3),
        new Sample("bigint", "4", 4L),
        new Sample("real", "1.1", 1.1f),
        new Sample("float8", "'NaN'", Double.NaN),
        new Sample("numeric(30, 2)", "12345678901234567890.1", new BigDecimal("12345678901234567890.10")),
        new Sample("numeric", "1.5", new BigDecimal("1.500000000000000000")),
        new Sample("numeric", "1e-25", new BigDecimal("1e-25"), OTHER_TYPE),
        new Sample("numeric(5, 2)", "'NaN'", "NaN", OTHER_TYPE),
        new Sample("price", "9.9", new BigDecimal("9.90")),
        new Sample("money", "1234.5", "$1,234.50"),
        new Sample("text", "'ü😀'", "ü😀"),
        new Sample("bytea", "'\\x00ff'", new byte[] {0, -1}),
        new Sample("date", "'1500-02-28'", at("1500-02-28T00:00:00Z")).as(LogicalType.CONNECT_DATE),
        new Sample("date", "'-infinity'", at("0001-01-01T00:00:00Z"), EXACT),
        new Sample("time", "'10:00:01.5'", at("1970-01-01T10:00:01.5Z")).as(LogicalType.CONNECT_TIME),
        new Sample("timetz", "'10:00+02'", at("1970-01-01T08:00:00Z"), EXACT).as(LogicalType.CONNECT_TIME),
        new Sample("timestamp", "'2024-03-10 02:30'", at("2024-03-09T17:30:00Z")).as(LogicalType.CONNECT_TIMESTAMP),
        new Sample("timestamptz", "'2024-03-10 02:30+01'", at("2024-03-10T01:30:00Z"))
                .as(LogicalType.CONNECT_TIMESTAMP),
        new Sample("timestamptz", "'infinity'", at("9999-12-31T00:00:00Z"), EXACT),
        new Sample("interval", "'2 days'", "2 days"),
        new Sample("uuid", "'" + UUID_TEXT + "'", UUID_TEXT),
        new Sample("jsonb", "'{\"a\":1}'", "{\"a\": 1}").as(LogicalType.JSON),
        new Sample("mood", "'glad'", "glad"),
        new Sample("bit(3)", "'101'", "101"),
        new Sample("xml", "'<a/>'", "<a/>"),
        new Sample("int4range", "'[1,3)'", "[1,3)"),
        new Sample("int[]", "'{1,NULL}'", Arrays.asList(1, null)),
        new Sample("int[]", "'{}'", List.of()),
        new Sample("int[][]", "'{{1},{2}}'", "[[1],[2]]", OTHER_TYPE),
        new Sample("int[]", "'[0:1]={1,2}'", "[0:1]={1,2}", OTHER_TYPE),
        new Sample("numeric[]", "'{1,NaN}'", "{1,NaN}", OTHER_TYPE),
        new Sample("text[]", "array['NULL', null, 'a\"\\,']", Arrays.asList("NULL", null, "a\"\\,")),
        new Sample("box[]", "array[box '(1,1),(0,0)']", List.of("(1,1),(0,0)")),
        new Sample("time[]", "'{10:00:00.0001}'", List.of(at("1970-01-01T10:00:00Z")), EXACT),
        new Sample("float8", "'-0'", -0.0),
        new Sample("float8", "'4.9e-324'", Double.MIN_VALUE),
        new Sample("real", "'-Infinity'", Float.NEGATIVE_INFINITY),
        new Sample("numeric(78)", "'1e77'", new BigDecimal("1e77").setScale(0)),
        new Sample("oid", "4294967295", 4294967295L),
        new Sample("money", "'-92233720368547758.08'", "-$92,233,720,368,547,758.08"),
        new Sample("char(3)", "'a'", "a  "),
        new Sample("char(999)", "'a'", "a" + " ".repeat(998)),
        new Sample("bit(1)", "'1'", "1"),
        new Sample("inet", "'::1/64'", "::1/64"),
        new Sample("point", "'(1,2)'", "(1,2)"),
        new Sample("tsvector", "'a'", "'a'"),
        new Sample("time", "'24:00'", "24:00:00", OTHER_TYPE),
        new Sample("timetz", "'24:00+02'", "24:00:00+02", OTHER_TYPE),
        new Sample("timetz", "'10:00Z'", at("1970-01-01T10:00:00Z")),
        new Sample("time", "'10:00:00.0001'", at("1970-01-01T10:00:00Z"), EXACT),
        new Sample("date", "'1582-10-10'", at("1582-10-10T00:00:00Z")),
        new Sample("date", "'4713-01-01 BC'", at("-4712-01-01T00:00:00Z")),
        new Sample("date", "'5874897-12-31'", at("+5874897-12-31T00:00:00Z")),
        new Sample("date", "'0001-02-29 BC'", "0001-02-29 BC", OTHER_TYPE),
        new Sample("timestamptz", "'0004-02-28 23:00Z BC'", at("-0003-02-28T23:00:00Z")),
        new Sample("timestamptz", "'1500-02-28 23:00Z'", at("1500-02-28T23:00:00Z")),
        new Sample("timestamptz", "'1969-12-31 23:59:59.9999Z'", at("1969-12-31T23:59:59.999Z"), EXACT),
        new Sample("mood[]", "'{sad}'", List.of("sad")),
        new Sample("numeric(5, 2)[]", "'{1.5}'", List.of(new BigDecimal("1.50"))),
        new Sample("timestamptz[]", "'{2024-03-10 02:30+01}'", List.of(at("2024-03-10T01:30:00Z")))
    };

    PostgresRoundTripTest() {
        super(TestDatabase.POSTGRESQL, SAMPLES, TYPES);
    }

    @Test
    void warns_of_times_that_the_zone_skips() {
        source.set("db.timezone=Europe/Berlin");
        assertArrive(new Sample("timestamp", "'2024-03-31 02:30'", at("2024-03-31T01:30:00Z"), "correct db.timezone"));
    }

    @Test
    void keeps_moments_beyond_the_range_of_a_number() {
        source.set("timestamp.granularity=nanos_long");
        assertArrive(
                new Sample("timestamptz", "'1970-01-01 00:00:00.000001Z'", 1_000L),
                new Sample("timestamptz", "'2500-01-01Z'", "2500-01-01T00:00:00Z", OTHER_TYPE),
                new Sample("timestamptz", "'infinity'", "infinity", OTHER_TYPE));
    }

    @Test
    void changes_no_time_with_the_exact_granularity() {
        source.set("timestamp.granularity=exact", "db.timezone=Europe/Berlin");
        assertArrive(
                new Sample("time", "'10:00:01.000001'", "10:00:01.000001Z"),
                new Sample("timetz", "'10:00:01.000001-15:59'", "10:00:01.000001-15:59"),
                new Sample("timestamp", "'2024-03-01 10:00:01.000001'", "2024-03-01T09:00:01.000001Z"),
                new Sample("timestamptz", "'294276-12-31 20:59:59.999999Z'", "+294276-12-31T20:59:59.999999Z"),
                new Sample("timestamptz", "'-infinity'", "-infinity"),
                new Sample(
                        "timestamptz[]",
                        "'{infinity,2024-03-01 10:00:01.000001Z}'",
                        List.of("infinity", "2024-03-01T10:00:01.000001Z")),
                new Sample("date", "'2024-03-01'", at("2024-03-01T00:00:00Z")),
                new Sample("date", "'infinity'", "infinity", OTHER_TYPE),
                new Sample("timestamp", "'2024-03-31 02:30'", "2024-03-31 02:30:00", OTHER_TYPE));
    }
}
