package dev.millrace.connector.jdbc;

class H2ValuesTest extends ExactValuesSuite {

    H2ValuesTest() {
        super(TestDatabase.H2);
    }

    @Override
    String text(String type) {
        return type.contains("BINARY") ? "RAWTOHEX(v)" : "CAST(v AS VARCHAR)";
    }

    @Override
    String cases() {
        return """
                DATE                   | text           | 2023-02-30                     | !is a day that does not exist
                DATE                   | text           | 20240301                       | 2024-03-01
                DATE                   | text           | soon                           | !Text is no DATE
                TIME                   | text           | 10:00:00.5                     | !the 0 digits after the second
                TIME                   | text           | 24:00:00                       | !Text is no TIME
                TIMESTAMP              | plain          | 2024-03-01 10:00:00            | 2024-03-01 10:00:00
                TIMESTAMP(9)           | NANO_TIMESTAMP | 2024-03-01T10:00:00.123456789Z | 2024-03-01 10:00:00.123456789
                INTERVAL DAY TO SECOND | MICRO_DURATION | 7200000000                     | INTERVAL '0 02:00:00' DAY TO SECOND
                INTERVAL HOUR          | text           | PT2H30M                        | !has minutes
                NUMERIC                | text           | 1.5                            | !the 0 digits after
                DECFLOAT(3)            | text           | 1.234                          | !the 3 digits
                DECFLOAT               | float64        | NaN                            | NaN
                DOUBLE PRECISION       | float32        | 9.8                            | 9.8
                FLOAT(10)              | float64        | 0.30000000000000004            | !more digits than a float32
                BOOLEAN                | int64          | 5                              | !other than 0 and 1
                VARCHAR                | bytes          | AP8=                           | !no text in UTF-8
                VARBINARY              | text           | AP8=                           | 00ff
                BINARY(4)              | bytes          | AP8=                           | !the 4 bytes
                NUMERIC(5,2) ARRAY     | text           | [1.5, 1.005]                   | !the 2 digits after
                INTEGER ARRAY ARRAY    | text           | [[1,2],[3]]                    | [[1, 2], [3]]
                ENUM('a','b')          | text           | c                              | !not permitted
                """;
    }
}
