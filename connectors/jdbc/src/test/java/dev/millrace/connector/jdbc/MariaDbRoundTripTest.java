package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SourceFixture.Sample.EXACT;
import static dev.millrace.connector.jdbc.SourceFixture.Sample.OTHER_TYPE;

import dev.millrace.rows.type.LogicalType;
import dev.millrace.testing.Sample;
import java.math.BigDecimal;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbRoundTripTest extends RoundTripSuite {

    private static final Sample[] SAMPLES = {
        new Sample("boolean", "true", true),
        new Sample("tinyint(1)", "5", 5L, OTHER_TYPE),
        new Sample("bit(1)", "1", true),
        new Sample("bit(9)", "257", new byte[] {1, 1}),
        new Sample("tinyint", "-1", (byte) -1),
        new Sample("tinyint unsigned", "255", (short) 255),
        new Sample("smallint unsigned", "65535", 65535),
        new Sample("mediumint", "3", 3),
        new Sample("int", "3", 3),
        new Sample("int unsigned", "4294967295", 4294967295L),
        new Sample("bigint", "4", 4L),
        new Sample("bigint unsigned", "18446744073709551615", new BigDecimal("18446744073709551615")),
        new Sample("float", "1.1", 1.1f),
        new Sample("float", "1234567.875", 1234567.875f),
        new Sample("float", "48.858372", 48.858372f),
        new Sample("float(9, 2)", "0.125", 0.12f),
        new Sample("float", "1e-45", Float.MIN_VALUE),
        new Sample("double", "-1.7976931348623157e308", -Double.MAX_VALUE),
        new Sample("decimal(65, 30)", "-0.000000000000000000000000000001", new BigDecimal("-1e-30")),
        new Sample("tinyint(1) unsigned", "255", 255L, OTHER_TYPE),
        new Sample("int(9) zerofill", "8", 8L),
        new Sample("mediumint unsigned", "16777215", 16777215),
        new Sample("bit(64)", "~0", new byte[] {-1, -1, -1, -1, -1, -1, -1, -1}),
        new Sample("year", "0", (short) 0),
        new Sample("longtext charset latin1", "'ü'", "ü"),
        new Sample("longtext charset utf8mb4", "_utf8mb4 x'efbfbd'", "\uFFFD"),
        new Sample("longblob", "x'00ff'", new byte[] {0, -1}),
        new Sample("point", "point(0, 0)", HexFormat.of().parseHex("000000000101" + "00".repeat(19))),
        new Sample("inet6", "'::1'", "::1"),
        new Sample("uuid", "'0190a6f0-7c1e-4000-8000-000000000001'", "0190a6f0-7c1e-4000-8000-000000000001"),
        new Sample("time", "'24:00'", "24:00:00", OTHER_TYPE),
        new Sample("time(6)", "'10:00:01.000001'", at("1970-01-01T10:00:01Z"), EXACT).as(LogicalType.CONNECT_TIME),
        new Sample("datetime", "'2024-03-00 10:00'", "2024-03-00 10:00:00", OTHER_TYPE),
        new Sample("datetime(6)", "'9999-12-31 23:59:59.999999'", at("9999-12-31T14:59:59.999Z"), EXACT)
                .as(LogicalType.CONNECT_TIMESTAMP),
        new Sample("timestamp(3) null", "0", null, EXACT).as(LogicalType.CONNECT_TIMESTAMP),
        new Sample("double", "1.1", 1.1),
        new Sample("decimal(4, 2) unsigned", "99.9", new BigDecimal("99.90")),
        new Sample("text charset utf8mb4", "'ü😀'", "ü😀"),
        new Sample("varchar(9) collate utf8mb4_bin", "'a'", "a"),
        new Sample("blob", "x'00ff'", new byte[] {0, -1}),
        new Sample("binary(2)", "x'00ff'", new byte[] {0, -1}),
        new Sample("enum('a', 'b')", "'b'", "b"),
        new Sample("set('a', 'b')", "'a,b'", "a,b"),
        new Sample("json", "'[1]'", "[1]").as(LogicalType.JSON),
        new Sample("year", "2024", (short) 2024),
        new Sample("date", "'1500-02-28'", at("1500-02-28T00:00:00Z")).as(LogicalType.CONNECT_DATE),
        new Sample("date", "'0000-00-00'", null, EXACT),
        new Sample("date", "'2024-03-00'", "2024-03-00", OTHER_TYPE),
        new Sample("time(3)", "'10:00:01.5'", at("1970-01-01T10:00:01.5Z")).as(LogicalType.CONNECT_TIME),
        new Sample("time", "'-100:00:00'", "-100:00:00", OTHER_TYPE),
        new Sample("datetime(3)", "'2024-03-10 02:30:00.25'", at("2024-03-09T17:30:00.25Z"))
                .as(LogicalType.CONNECT_TIMESTAMP),
        new Sample("datetime(3)", "'2024-03-01 09:00:00.001'", at("2024-03-01T00:00:00.001Z")),
        new Sample("time(3)", "'10:00:01.001'", at("1970-01-01T10:00:01.001Z")),
        new Sample("datetime", "'0000-00-00'", null, EXACT).as(LogicalType.CONNECT_TIMESTAMP),
        new Sample("datetime", "'1000-01-01 09:18:59'", at("1000-01-01T00:00:00Z")),
        new Sample("timestamp null", "'2024-03-10 02:30'", at("2024-03-10T02:30:00Z")).as(LogicalType.CONNECT_TIMESTAMP)
    };

    MariaDbRoundTripTest() {
        super(TestDatabase.MARIADB, SAMPLES, "set sql_mode = ''");
    }

    @Override
    String text(String column, String type) {
        return type.startsWith("float") ? column + " * 1e0" : "hex(concat(" + column + "))";
    }
}
