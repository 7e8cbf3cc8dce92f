package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SourceFixture.Sample.EXACT;
import static dev.millrace.connector.jdbc.SourceFixture.Sample.OTHER_TYPE;

import dev.millrace.rows.type.LogicalType;
import dev.millrace.testing.Sample;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;

@Tag("long")
class DuckDbRoundTripTest extends RoundTripSuite {
    private static final Sample[] SAMPLES = {
        new Sample("boolean", "true", true),
        new Sample("tinyint", "-128", (byte) -128),
        new Sample("utinyint", "255", (short) 255),
        new Sample("usmallint", "65535", 65535),
        new Sample("uinteger", "4294967295", 4294967295L),
        new Sample("bigint", "-9223372036854775808", Long.MIN_VALUE),
        number("ubigint", "18446744073709551615"),
        number("hugeint", "-170141183460469231731687303715884105728"),
        number("uhugeint", "340282366920938463463374607431768211455"),
        number("decimal(38, 10)", "-1234567890123456789012345678.0123456789"),
        new Sample("bignum", "'" + "9".repeat(50) + "'", new BigDecimal("9".repeat(50)).setScale(18)),
        new Sample("float", "1.1", 1.1f),
        new Sample("double", "'NaN'", Double.NaN),
        new Sample("double", "'-0.0'", -0.0),
        new Sample("varchar", "'ü😀' || chr(0)", "ü😀\0"),
        new Sample("varchar", "''", ""),
        new Sample("blob", "'\\x00\\xFF'", new byte[] {0, -1}),
        new Sample("blob", "''", new byte[0]),
        new Sample("bit", "'0101'", "0101"),
        new Sample("uuid", "'" + new UUID(-1, 2) + "'", new UUID(-1, 2).toString()),
        new Sample("enum('a', 'b)')", "'b)'", "b)"),
        new Sample("interval", "'1 year -2 days 100:00:00.000001'", "1 year -2 days 100:00:00.000001"),
        new Sample("date", "'1582-10-10'", at("1582-10-10T00:00:00Z")),
        new Sample("date", "'0005-02-29 (BC)'", at("-0004-02-29T00:00:00Z")),
        new Sample("date", "'infinity'", at("9999-12-31T00:00:00Z"), EXACT),
        new Sample("time", "'24:00:00'", "24:00:00", OTHER_TYPE),
        new Sample("time_ns", "'23:59:59.999999999'", at("1970-01-01T23:59:59.999Z"), EXACT),
        new Sample("timetz", "'10:00:00+02'", at("1970-01-01T08:00:00Z"), EXACT),
        new Sample("timestamp", "'2024-03-10 02:30:00'", at("2024-03-09T17:30:00Z")),
        new Sample("timestamp", "'1969-12-31 09:00:00.123456'", at("1969-12-31T00:00:00.123Z"), EXACT),
        new Sample("timestamp", "'-infinity'", at("0001-01-01T00:00:00Z"), EXACT),
        new Sample("timestamp_s", "'12024-03-10 09:00:00'", at("+12024-03-10T00:00:00Z")),
        new Sample("timestamp_ms", "'1969-12-31 09:00:00.123'", at("1969-12-31T00:00:00.123Z")),
        new Sample("timestamp_ns", "'2024-03-10 09:00:00.123456789'", at("2024-03-10T00:00:00.123Z"), EXACT),
        new Sample("timestamptz", "'2024-03-10 02:30:00-05'", at("2024-03-10T07:30:00Z")),
        new Sample("timestamptz", "'0044-03-15 (BC) 10:00:00+00'", at("-0043-03-15T10:00:00Z")),
        new Sample("timestamptz", "'-infinity'", at("0001-01-01T00:00:00Z"), EXACT),
        new Sample("timestamptz_ns", "'2024-03-10 09:00:00.123456789+00'", at("2024-03-10T09:00:00.123Z"), EXACT),
        new Sample("int[]", "[1, null]", Arrays.asList(1, null)),
        new Sample("blob[]", "['\\xFF'::blob, ''::blob]", List.of(new byte[] {-1}, new byte[0])),
        new Sample("uinteger[]", "[4294967295]", List.of(4294967295L)),
        new Sample("float[2]", "[1.1, 2]", List.of(1.1f, 2f)),
        new Sample("varchar[]", "['NULL', '', ' \"\\'',]']", List.of("NULL", "", " \"\\',]")),
        new Sample("decimal(5, 2)[]", "[1.5]", List.of(new BigDecimal("1.50"))),
        new Sample("timestamptz[]", "['2024-03-10 02:30:00+00']", List.of(at("2024-03-10T02:30:00Z"))),
        document("json", "'[1.10,  {}]'", "[1.10,  {}]"),
        document("json[]", "['{\"a\":1}', '\"b\"']", "[{\"a\":1}, \"b\"]"),
        document("int[][]", "[[1], null, []]", "[[1],null,[]]"),
        document("map(int, varchar[])", "map {2: ['='], 1: null}", "{\"2\":[\"=\"],\"1\":null}"),
        document(
                "struct(\"a, b\" decimal(30, 2), c struct(d date, f float, j json)[])",
                "(12345678901234567890123.45, [('2024-02-29', 1.1, '\"x\"')])",
                "{\"a, b\":12345678901234567890123.45,\"c\":[{\"d\":\"2024-02-29\",\"f\":1.100000023841858,\"j\":\"x\"}]}"),
        document("union(n int, s varchar)", "union_value(n := 1)", "{\"n\":1}")
    };

    DuckDbRoundTripTest() {
        super(TestDatabase.DUCKDB, SAMPLES);
    }

    private static Sample number(String type, String digits) {
        return new Sample(type, "'" + digits + "'", new BigDecimal(digits));
    }

    private static Sample document(String type, String literal, String json) {
        return new Sample(type, literal, json).as(LogicalType.JSON);
    }

    @Override
    String text(String column, String type) {
        return "typeof(" + column + "), cast(" + column + " as varchar)";
    }

    /** A copy has a union as JSON. */
    @Override
    Set<String> unwritable() {
        return Set.of("union_value(n := 1)");
    }
}
