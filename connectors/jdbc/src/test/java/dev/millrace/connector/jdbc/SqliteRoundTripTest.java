package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SourceFixture.Sample.EXACT;
import static dev.millrace.connector.jdbc.SourceFixture.Sample.OTHER_TYPE;

import dev.millrace.rows.type.LogicalType;
import dev.millrace.testing.Sample;
import java.math.BigDecimal;
import java.util.Date;
import java.util.Set;
import org.junit.jupiter.api.Tag;

@Tag("long")
class SqliteRoundTripTest extends RoundTripSuite {

    private static final Date MOMENT = at("2024-03-01T09:00:00Z");
    private static final Sample[] SAMPLES = {
        new Sample("boolean", "1", true),
        new Sample("int", "3", 3L),
        new Sample("int", "'many'", "many", OTHER_TYPE),
        new Sample("real", "1.1", 1.1),
        new Sample("decimal(5, 2)", "9.9", new BigDecimal("9.90")),
        new Sample("decimal(5, 2)", "9.999", new BigDecimal("9.999000000000000000"), OTHER_TYPE),
        new Sample("numeric", "2e23", new BigDecimal("2e23").setScale(18)),
        new Sample("numeric", "1e999", Double.POSITIVE_INFINITY, OTHER_TYPE),
        new Sample("int", "-9223372036854775808", Long.MIN_VALUE),
        new Sample("int", "1.5", 1.5, OTHER_TYPE),
        new Sample("boolean", "2", 2L, OTHER_TYPE),
        new Sample("text", "cast(x'61ff' as text)", new byte[] {97, -1}, OTHER_TYPE),
        new Sample("text", "char(65533, 0, 97)", "\uFFFD\0a"),
        new Sample("blob", "x''", new byte[0]),
        new Sample("date", "'2023-02-30'", "2023-02-30", OTHER_TYPE),
        new Sample("time", "'24:00'", "24:00", OTHER_TYPE),
        new Sample("datetime", "'2024-03-01 10:00 CET'", "2024-03-01 10:00 CET", OTHER_TYPE),
        new Sample("datetime", "1709283600000000", 1709283600000000L, OTHER_TYPE),
        new Sample("datetime", "1709283600.0004", MOMENT, EXACT).as(LogicalType.CONNECT_TIMESTAMP),
        new Sample("datetime", "-1.5", at("1969-12-31T23:59:58.5Z")),
        new Sample("varchar(9)", "'ü😀'", "ü😀"),
        new Sample("blob", "x'00ff'", new byte[] {0, -1}),
        new Sample("", "'any'", "any"),
        new Sample("json", "'[1]'", "[1]").as(LogicalType.JSON),
        new Sample("date", "'2024-03-01'", at("2024-03-01T00:00:00Z")).as(LogicalType.CONNECT_DATE),
        new Sample("time", "'10:00'", at("1970-01-01T10:00:00Z")).as(LogicalType.CONNECT_TIME),
        new Sample("datetime", "'2024-03-01 18:00:00'", MOMENT),
        new Sample("datetime", "'2024-03-01T10:00:00+01:00'", MOMENT),
        new Sample("datetime", "1709283600", MOMENT),
        new Sample("datetime", "1709283600000", MOMENT),
        new Sample("datetime", "julianday('2024-03-01 09:00')", MOMENT)
    };

    SqliteRoundTripTest() {
        super(TestDatabase.SQLITE, SAMPLES);
    }

    @Override
    String text(String column, String type) {
        return "typeof(%1$s), quote(%1$s), hex(%1$s)".formatted(column);
    }

    /** Text that is no UTF-8 comes back as a blob of the same bytes. */
    @Override
    Set<String> unwritable() {
        return Set.of("cast(x'61ff' as text)");
    }
}
