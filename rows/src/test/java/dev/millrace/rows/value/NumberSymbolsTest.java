package dev.millrace.rows.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NumberSymbolsTest {

    private static final NumberSymbols GERMAN = new NumberSymbols(',', '.');

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            . | '   | 1'234'567.5  | 1234567.5
            , | .   | 1.234,56     | 1234.56
            , | .   | -1.234       | -1234
            , | .   | 1234,5       | 1234.5
            , | .   | 0,5e3        | 0.5e3
            , | " " | 1 234,5      | 1234.5
            , | " " | 1\u00A0234,5 | 1234.5
            , | " " | 1\u202F234,5 | 1234.5
            . | ,   | 12,34,567.8  | 1234567.8
            """)
    void reads_numbers_as_their_country_writes_them(char decimal, char grouping, String text, String plain) {
        assertThat(new NumberSymbols(decimal, grouping).plain(text)).isEqualTo(plain);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5", "1.23,4", "12.3456", "1,5.000", ".123", "1..234", "1234.567", "1,5,5"})
    void refuses_groups_that_are_no_thousands(String text) {
        assertThatThrownBy(() -> GERMAN.plain(text)).isInstanceOf(NumberFormatException.class);
    }

    @Test
    void refuses_symbols_that_mean_two_things() {
        assertThatThrownBy(() -> new NumberSymbols(',', ',')).hasMessageContaining("must differ");
        assertThatThrownBy(() -> new NumberSymbols('5', NumberSymbols.NONE)).hasMessageContaining("digits");
    }
}
