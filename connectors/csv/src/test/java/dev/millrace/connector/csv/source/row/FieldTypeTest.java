package dev.millrace.connector.csv.source.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.value.NumberSymbols;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FieldTypeTest {

    private static Object value(String type, String text) throws MalformedRowException {
        FieldType parsed = FieldType.of(type, null, NumberSymbols.PLAIN);
        return parsed.value(parsed.schema(false), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"12d", "1.5f", "0x1p3", "0x10", "1_000", "٣", "1e999999999", "--1", "", "e"})
    void takes_nothing_for_a_number_that_only_java_takes_for_one(String text) {
        for (String type : new String[] {"int8", "int16", "int32", "int64", "float32", "float64", "decimal(2)"}) {
            assertThatThrownBy(() -> value(type, text))
                    .isInstanceOf(MalformedRowException.class)
                    .hasMessage("is no " + type);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            1,5       | csv.decimal.char
            1.234,56  | csv.decimal.char
            1,234.50  | csv.thousands.char
            1'234     | csv.thousands.char
            $12.50    | strip
            -12.50 €  | strip
            15%       | strip
            """)
    void names_the_setting_that_reads_a_number_written_in_another_way(String text, String setting) {
        assertThatThrownBy(() -> value("decimal(2)", text))
                .hasMessageStartingWith("is no decimal(2); ")
                .hasMessageContaining(setting);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NaN", "nan", "Infinity", "-inf"})
    void takes_nan_and_infinity_only_for_floats(String text) throws MalformedRowException {
        assertThat(Double.isFinite((Double) value("float64", text))).isFalse();
        assertThatThrownBy(() -> value("decimal(2)", text))
                .hasMessageEndingWith("csv.null.value=" + text + " makes it null");
    }

    @Test
    void reads_plain_numbers() throws MalformedRowException {
        assertThat(value("float64", "-1.5e3")).isEqualTo(-1500.0);
        assertThat(value("float64", "\u22121.5")).isEqualTo(-1.5);
        assertThat(value("float32", ".5")).isEqualTo(0.5f);
        assertThat(value("int64", "+0012")).isEqualTo(12L);
        assertThat(value("decimal(2)", "2.5")).isEqualTo(new BigDecimal("2.50"));
    }

    @Test
    void takes_a_whole_number_with_a_fraction_of_zeros_for_one() throws MalformedRowException {
        assertThat(value("int32", "12.0")).isEqualTo(12);
        assertThatThrownBy(() -> value("int32", "12.5")).hasMessage("is no int32");
        assertThatThrownBy(() -> value("int64", "3.2E+17")).hasMessage("is no int64");
    }

    @ParameterizedTest
    @CsvSource({"yes,no", "Y,N", "t,f", "TRUE,FALSE", "1,0", "On,Off"})
    void reads_booleans_as_people_and_databases_write_them(String yes, String no) throws MalformedRowException {
        assertThat(value("boolean", yes)).isEqualTo(true);
        assertThat(value("boolean", no)).isEqualTo(false);
    }
}
