package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SourceFixture.Sample.EXACT;
import static dev.millrace.connector.jdbc.SourceFixture.Sample.OTHER_TYPE;

import dev.millrace.rows.type.LogicalType;
import dev.millrace.testing.Sample;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;

@Tag("long")
class H2RoundTripTest extends RoundTripSuite {

    private static final Sample[] SAMPLES = {
        new Sample("boolean", "true", true),
        new Sample("tinyint", "1", (byte) 1),
        new Sample("smallint", "2", (short) 2),
        new Sample("int", "3", 3),
        new Sample("bigint", "4", 4L),
        new Sample("real", "1.1", 1.1f),
        new Sample("float(9)", "1.1", 1.1f),
        new Sample("float", "1.1", 1.1),
        new Sample("decimal(5, 2)", "9.9", new BigDecimal("9.90")),
        new Sample("decfloat", "1.5", new BigDecimal("1.500000000000000000")),
        new Sample("decfloat", "1e2000000", "1E+2000000", OTHER_TYPE),
        new Sample("decfloat", "'-Infinity'", "-Infinity", OTHER_TYPE),
        new Sample("double", "'NaN'", Double.NaN),
        new Sample("char(3)", "'a'", "a  "),
        new Sample("interval day", "interval '2' day", "INTERVAL '2' DAY"),
        new Sample("geometry", "'POINT (1 2)'", "POINT (1 2)"),
        new Sample("row(a int, b varchar)", "row(1, 'a')", "ROW (1, a)"),
        new Sample("int array array", "array[array[1]]", "[[1]]", OTHER_TYPE),
        new Sample("date", "'999999999-12-31'", "999999999-12-31", OTHER_TYPE),
        new Sample("date", "'-4712-01-01'", at("-4712-01-01T00:00:00Z")).as(LogicalType.CONNECT_DATE),
        new Sample("timestamp with time zone", "'999999999-01-01 00:00:00Z'", "+999999999-01-01T00:00:00Z", OTHER_TYPE),
        new Sample("time(9)", "'23:59:59.999999999'", at("1970-01-01T23:59:59.999Z"), EXACT)
                .as(LogicalType.CONNECT_TIME),
        new Sample("clob", "'ü😀'", "ü😀"),
        new Sample("blob", "x'00ff'", new byte[] {0, -1}),
        new Sample("enum('a', 'b')", "'b'", "b"),
        new Sample("json", "json '[1]'", "[1]").as(LogicalType.JSON),
        new Sample("uuid", "'" + new UUID(1, 2) + "'", new UUID(1, 2).toString()),
        new Sample("int array", "array[1, null]", Arrays.asList(1, null)),
        new Sample("date", "'1500-02-28'", at("1500-02-28T00:00:00Z")),
        new Sample("time with time zone", "'10:00:00+02'", at("1970-01-01T08:00:00Z"), EXACT)
                .as(LogicalType.CONNECT_TIME),
        new Sample("timestamp", "'2024-03-10 02:30:00'", at("2024-03-09T17:30:00Z")).as(LogicalType.CONNECT_TIMESTAMP),
        new Sample("timestamp with time zone", "'2024-03-10 02:30:00+01'", at("2024-03-10T01:30:00Z"))
                .as(LogicalType.CONNECT_TIMESTAMP)
    };

    H2RoundTripTest() {
        super(TestDatabase.H2, SAMPLES);
    }

    @Override
    String text(String column, String type) {
        if (type.equals("timestamp with time zone")) {
            return column + " at time zone 'UTC'"; // A record has the moment, without its offset.
        }
        return type.equals("blob") ? "rawtohex(" + column + ")" : column;
    }

    /** The sink refuses a number with more digits than PostgreSQL holds, and H2 the text of a ROW. */
    @Override
    Set<String> unwritable() {
        return Set.of("1e2000000", "row(1, 'a')");
    }
}
