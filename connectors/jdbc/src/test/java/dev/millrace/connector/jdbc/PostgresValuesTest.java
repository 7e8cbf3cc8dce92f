package dev.millrace.connector.jdbc;

import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("long")
class PostgresValuesTest extends ExactValuesSuite {

    PostgresValuesTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @Override
    List<String> types() {
        return List.of("CREATE DOMAIN price AS numeric(5, 2)", "CREATE DOMAIN prices AS price[]");
    }

    @Override
    String text(String type) {
        return "CAST(v AS text)";
    }

    @Override
    String cases() {
        return """
                date         | text                   | 2023-02-30                     | !is a day that does not exist
                date         | text                   | 2024/03/01                     | 2024-03-01
                date         | text                   | 3/1/2024 12:00:00 AM           | 2024-03-01
                date         | text                   | 2024/03/01 10:00               | !has a time of day
                date         | text                   | 2024-03-01T00:30:00+02:00      | !has a time of day
                date         | text                   | 2024-03-01T00:00:00+02:00      | 2024-03-01
                date         | text                   | infinity                       | infinity
                date         | text                   | -0043-03-15                    | 0044-03-15 BC
                date         | text                   | -5000-01-01                    | !out of range
                date         | text                   | +5874898-01-01                 | !out of range
                date         | CONNECT_TIMESTAMP      | 2024-03-01T10:00:00Z           | !has a time of day
                timestamp    | text                   | 2023-04-31 10:00:00            | !is a day that does not exist
                timestamp    | text                   | 2024-03-01 10:00:00 CET        | !has a time zone
                timestamp    | text                   | 2024/03/01 10:00:00+02         | !has a time zone
                timestamp    | text                   | Fri, 01 Mar 2024 10:00:00 GMT  | 2024-03-01 10:00:00
                timestamp    | text                   | 2024-03-01T10:00:00+02:00      | 2024-03-01 08:00:00
                timestamp    | text                   | 0044-03-15 12:00:00 BC         | 0044-03-15 12:00:00 BC
                timestamp    | text                   | 2024-03-01 24:00:00            | 2024-03-02 00:00:00
                timestamp    | text                   | 2024/12/31 23:59:60            | !has no time of day
                timestamp    | plain                  | 2024-03-01 10:00:00            | 2024-03-01 10:00:00
                timestamp    | plain                  | 1709287200123                  | 2024-03-01 10:00:00.123
                timestamp    | NANO_TIMESTAMP         | 2024-03-01T10:00:00.123456789Z | !the 6 digits after the second
                timestamp    | MICRO_TIMESTAMP        | infinity                       | infinity
                timestamp(0) | text                   | 2024-12-31 23:59:59.7          | !the 0 digits after the second
                timestamp(0) | text                   | 2024/12/31 23:59:59.7          | !the 0 digits after the second
                timestamp(0) | text                   | 2024/12/31 23:59:59.000        | 2024-12-31 23:59:59
                timestamptz  | text                   | 2024-03-01 10:00:00 CET        | 2024-03-01 09:00:00+00
                time         | text                   | 24:00                          | 24:00:00
                time         | text                   | 2024/03/01 10:00               | !has a date
                time         | MICRO_TIME             | 86400000000                    | !before 24:00
                timetz       | ZONED_TIME             | 10:00:00.5+02:00               | 10:00:00.5+02
                interval     | MICRO_DURATION         | 7200000000                     | 02:00:00
                interval     | MICRO_DURATION         | -1500000                       | -00:00:01.5
                interval     | NANO_DURATION          | 1                              | !the 6 digits after the second
                interval     | INTERVAL               | P1Y2M3DT4H5M6.78S              | 1 year 2 mons 3 days 04:05:06.78
                interval day | text                   | 1 day 02:00:00                 | !has hours
                interval(0)  | text                   | 00:00:01.5                     | !the 0 digits after the second
                bigint       | MICRO_DURATION         | 7200000000                     | 7200000000
                text         | ZONED_TIMESTAMP        | 2024-03-01T10:00:00Z           | 2024-03-01T10:00:00Z
                integer      | float64                | 1.5                            | !has a fraction
                integer      | float64                | NaN                            | !NaN
                integer      | int64                  | 3000000000                     | !out of range
                boolean      | int64                  | 1                              | true
                boolean      | int64                  | 5                              | !other than 0 and 1
                numeric      | VARIABLE_SCALE_DECIMAL | 12.5                           | 12.5
                numeric      | text                   | NaN                            | NaN
                numeric      | float32                | 9.8                            | 9.8
                numeric(20)  | plain                  | 18446744073709551615           | 18446744073709551615
                numeric(5,2) | plain                  | 1.005                          | !the 2 digits after
                price        | text                   | 1.005                          | !the 2 digits after
                prices       | text                   | [1.5, 1.005]                   | !the 2 digits after
                money        | text                   | 1.005                          | !the 2 digits after
                float8       | float32                | 9.8                            | 9.8
                float8       | float64                | NaN                            | NaN
                float8       | float64                | -0.0                           | -0
                float8       | int64                  | 9007199254740993               | !more digits than a float64
                real         | float64                | 9.8                            | 9.8
                real         | float64                | 0.30000000000000004            | !more digits than a float32
                text         | text                   | a<NUL>b                        | !NUL character
                text         | text                   | a<HALF>b                       | !surrogate
                varchar(2)   | text                   | ab_                            | !longer than the 2 characters
                char(3)      | text                   | a_                             | !ends in a blank
                char(3)      | text                   | a__                            | a
                "char"       | text                   | ab                             | !longer than the 1 bytes
                bytea        | text                   | AP8=                           | \\x00ff
                bytea        | text                   | abc                            | !Base64
                bit(9)       | BITS                   | AQA=                           | 100000000
                bit(3)       | text                   | 1010                           | !length
                text[]       | text                   | ["a","b c",null]               | {a,"b c",NULL}
                int[]        | text                   | [[1,2],[3,4]]                  | {{1,2},{3,4}}
                int[]        | text                   | [0:1]={5,6}                    | [0:1]={5,6}
                bytea[]      | text                   | ["AP8="]                       | {"\\\\x00ff"}
                timestamp[]  | text                   | ["2024-03-01T10:00:00+02:00"]  | {"2024-03-01 08:00:00"}
                jsonb        | text                   | {"a": "\\u0000"}               | !Unicode
                uuid         | text                   | 1234                           | !invalid input syntax
                """;
    }
}
