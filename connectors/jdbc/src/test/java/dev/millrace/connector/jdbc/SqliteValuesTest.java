package dev.millrace.connector.jdbc;

class SqliteValuesTest extends ExactValuesSuite {

    SqliteValuesTest() {
        super(TestDatabase.SQLITE);
    }

    @Override
    String text(String type) {
        return "typeof(v), " + (type.equals("BLOB") ? "hex(v)" : "v");
    }

    @Override
    String cases() {
        return """
                DATE     | text                   | 2023-02-30                     | !is a day that does not exist
                DATE     | text                   | 2024-03-01 10:00               | !has a time of day
                DATE     | text                   | 2024/03/01                     | text 2024/03/01
                DATETIME | NANO_TIMESTAMP         | 2024-03-01T10:00:00.123456789Z | text 2024-03-01 10:00:00.123456789
                DATETIME | int64                  | 1709287200                     | integer 1709287200
                DATETIME | plain                  | 2024-03-01 10:00:00            | text 2024-03-01 10:00:00
                TIME     | text                   | 10:30:00                       | text 10:30:00
                REAL     | float32                | 9.8                            | real 9.8
                REAL     | float64                | NaN                            | !NaN
                REAL     | float64                | -Infinity                      | real -Inf
                REAL     | int64                  | 9007199254740993               | !more digits than a float64
                REAL     | text                   | n/a                            | text n/a
                INTEGER  | plain                  | 18446744073709551615           | !more digits than SQLite keeps
                NUMERIC  | text                   | 12345678901234567890123        | !more digits than SQLite keeps
                NUMERIC  | float32                | 9.8                            | real 9.8
                NUMERIC  | VARIABLE_SCALE_DECIMAL | 12.5                           | real 12.5
                STRING   | text                   | 007                            | !would turn into a number
                STRING   | text                   | 7                              | integer 7
                JSON     | text                   | 12345678901234567890123        | !would turn into a number
                TEXT     | text                   | 12345678901234567890123        | text 12345678901234567890123
                TEXT     | float64                | 0.30000000000000004            | text 0.30000000000000004
                TEXT     | text                   | a<HALF>b                       | !surrogate
                TEXT     | plain                  | true                           | text true
                NUMERIC  | text                   | NaN                            | text NaN
                BOOLEAN  | int64                  | 5                              | integer 5
                BLOB     | text                   | AP8=                           | blob 00FF
                """;
    }
}
