package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class DuckDbValuesTest extends ExactValuesSuite {
    DuckDbValuesTest() {
        super(TestDatabase.DUCKDB);
    }

    @Override
    String text(String type) {
        return "CAST(v AS VARCHAR)";
    }

    @Override
    String cases() {
        return """
                INTEGER                 | float64        | 1.5                            | !
                UTINYINT                | int64          | -1                             | !can't be converted
                BIGINT                  | plain          | 18446744073709551615           | !
                DECIMAL(5,2)            | text           | 1.239                          | !2 digits after
                FLOAT                   | float32        | 9.8                            | 9.8
                DOUBLE                  | float64        | -Infinity                      | -inf
                DOUBLE                  | float64        | 4.9E-324                       | 5e-324
                VARCHAR                 | text           | a<HALF>b                       | !surrogate
                VARCHAR                 | bytes          | w7w=                           | ü
                DATE                    | text           | 01/02/03                       | !is no date
                TIME                    | text           | 10:00:00 PM                    | !is no date
                TIMETZ                  | text           | 10:00Z                         | 10:00:00+00
                TIMESTAMP               | NANO_TIMESTAMP | 2024-03-01T10:00:00.123456789Z | !6 digits
                TIMESTAMP_S             | text           | 2024-03-01 10:00:00.5          | !0 digits
                TIMESTAMP_NS            | text           | 9999-12-31 00:00:00            | !can't be converted
                INTERVAL                | text           | P1Y2M-3DT4H5M6.000007S         | 1 year 2 months -3 days 04:05:06.000007
                INTERVAL                | text           | 1 mon -3 days +04:05:06        | 1 month -3 days 04:05:06
                INTERVAL                | MICRO_DURATION | -3600500001                    | -01:00:00.500001
                INTERVAL                | text           | PT0.0000001S                   | !6 digits
                UUID                    | text           | none                           | !can't be converted
                ENUM('a')               | text           | b                              | !can't be converted
                JSON                    | text           | {                              | !can't be converted
                INTEGER[]               | text           | [1.5]                          | !
                INTEGER[2]              | text           | [1]                            | !can't be converted
                BLOB[]                  | text           | ["YVw="]                       | ['a\\\\x5C']
                STRUCT(a DECIMAL(5,2))  | JSON           | {"a": 1.239}                   | !digits
                STRUCT(a INT)           | JSON           | {"a": 1, "b": 2}               | !has a field
                STRUCT(a DATE)          | JSON           | {"a": "2024-03-01 10:00"}      | !is no date
                STRUCT(a BLOB)          | JSON           | {"a": "AP8="}                  | !use a JSON column
                MAP(INT, INT)           | JSON           | {"1.5": 1}                     | !
                """;
    }
}
