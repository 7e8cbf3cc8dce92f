package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbValuesTest extends ExactValuesSuite {

    MariaDbValuesTest() {
        super(TestDatabase.MARIADB);
    }

    @Override
    String text(String type) {
        return type.matches("(BIT|BINARY|BLOB).*") ? "HEX(v)" : "CAST(v AS CHAR)";
    }

    @Override
    String cases() {
        return """
                DATE                       | text           | 2023-02-30            | !is a day that does not exist
                DATE                       | text           | 2024/03/01            | 2024-03-01
                DATE                       | text           | 2024/03/01 10:00      | !has a time of day
                DATE                       | text           | 2024-00-00            | 2024-00-00
                DATE                       | text           | +10000-01-01          | !outside the years
                DATE                       | int64          | 20240301              | 2024-03-01
                DATETIME                   | text           | 2024-12-31 23:59:59.7 | !the 0 digits after the second
                DATETIME                   | text           | infinity              | !Incorrect datetime
                DATETIME                   | plain          | 2024-03-01 10:00:00   | 2024-03-01 10:00:00
                TIMESTAMP NULL             | text           | 1960-01-01T00:00:00Z  | !Incorrect datetime
                TIME                       | text           | 838:59:59             | 838:59:59
                TIME                       | text           | -00:00:01.5           | !the 0 digits after the second
                TIME                       | MICRO_DURATION | 7200000000            | !is no time of day
                YEAR                       | int64          | 24                    | !four digits
                TINYINT(1)                 | int64          | 5                     | 5
                TINYINT                    | int64          | 300                   | !Out of range
                BIGINT UNSIGNED            | plain          | 18446744073709551615  | 18446744073709551615
                DECIMAL(5,2)               | float64        | NaN                   | !NaN
                DOUBLE                     | float64        | Infinity              | !Infinity
                DOUBLE                     | float32        | 9.8                   | 9.8
                DOUBLE(7,2)                | float64        | 1.005                 | !2 digits after
                FLOAT                      | float32        | 3.4028235e38          | 3.40282e38
                FLOAT                      | float64        | 0.30000000000000004   | !more digits than a float32
                VARCHAR(4)                 | float64        | 0.123456              | !longer than the 4 characters
                VARCHAR(2)                 | text           | ab_                   | !longer than the 2 characters
                CHAR(3)                    | text           | a_                    | !ends in a blank
                TEXT CHARACTER SET utf8mb4 | text           | a<HALF>b              | !surrogate
                TEXT CHARACTER SET latin1  | text           | 😀                     | !Incorrect string value
                ENUM('a','b')              | text           | 2                     | !position
                ENUM('2','1')              | int64          | 1                     | 1
                BLOB                       | text           | AP8=                  | 00FF
                BINARY(4)                  | bytes          | AP8=                  | !the 4 bytes
                BIT(9)                     | bytes          | AQA=                  | 100
                BIT(9)                     | text           | 100000000             | 100
                BIT(64)                    | bytes          | //////////8=          | FFFFFFFFFFFFFFFF
                BIT(1)                     | text           | true                  | 1
                """;
    }
}
