package dev.millrace.connector.jdbc.end;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogPositionTest {
    private static final String A = "3E11FA47-71CA-11E1-9E33-C80AA9429562";
    private static final String B = "2174b383-5441-11e8-b90a-c80aa9429562";

    private static LogPosition of(String text) {
        return LogPosition.parse(text.replace("<a>", A).replace("<b>", B).replace("<nl>", "\n"))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0/16B3748              | 0/016b3748           | true
            0/16B3748              | 0/16B3749            | false
            1/0                    | 0/FFFFFFFF           | true
            7FFFFFFF/0             | 80000000/0           | false
            <a>:1-9,<b>:1-3        | <b>:1-3,<nl><a>:1-5  | true
            <a>:1-9,<b>:1-3        | <b>:1-3,\\n<a>:9      | true
            <a>:1-9                | <a>:1-5,<b>:1        | false
            <a>:1-3:5-9            | <a>:1-9              | false
            <a>:1-9                | <a>:admin:1          | false
            <a>:1-9:admin:1-2      | <a>:admin:2          | true
            0-1-70,1-2-5           | 0-2-70               | true
            0-1-70                 | 0-1-70,1-2-1         | false
            my-bin.000010:4        | my-bin.000009:912345 | true
            my-bin.000010:4        | my-bin.000010:5      | false
            0/FFFF                 | my-bin.000000:5      | false
            """)
    void a_position_includes_those_whose_transactions_it_has(String reached, String awaited, boolean expected) {
        assertThat(of(reached).includes(of(awaited))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "now", "12345", "0/", "0/123456789", "0-1-5,0/16", A, A + ":1-99999999999999999999"})
    void other_text_is_no_position(String text) {
        assertThat(LogPosition.parse(text)).isEmpty();
    }
}
