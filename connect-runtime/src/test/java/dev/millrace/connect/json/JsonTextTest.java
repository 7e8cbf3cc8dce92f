package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTextTest {

    private static Object read(byte[] text, boolean schemas) {
        var converter = new ExactJsonConverter();
        converter.configure(Map.of("schemas.enable", schemas), false);
        return converter.toConnectData("t", text).value();
    }

    private static void assertRefused(byte[] text) {
        assertThatThrownBy(() -> read(text, false))
                .isInstanceOf(DataException.class)
                .hasMessageStartingWith("The value is not JSON");
    }

    @Test
    void reads_each_character() {
        var all = new StringBuilder();
        for (int point = '#'; point <= Character.MAX_CODE_POINT; point += point < 0x1_0000 ? 1 : 255) {
            if (point != '\\' && Character.getType(point) != Character.SURROGATE) {
                all.appendCodePoint(point);
            }
        }

        assertThat(read(("\"" + all + "\"").getBytes(UTF_8), false)).isEqualTo(all.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"80", "e4", "c328", "e282", "eda080", "f09f98", "f4908080", "f0808080", "f888808080", "ff"})
    void refuses_bytes_that_are_no_character(String hex) {
        assertRefused(HexFormat.of().parseHex("22" + hex + "22"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE"})
    void recognizes_the_encoding_with_and_without_a_byte_order_mark(String encoding) {
        Charset charset = Charset.forName(encoding);
        for (String mark : List.of("", "\uFEFF")) {
            assertThat(read((mark + "7").getBytes(charset), false)).isEqualTo(7L);
            assertThat(read((mark + " [\"Zoë\",\"€ 5\",\"😀\"]").getBytes(charset), false))
                    .isEqualTo(List.of("Zoë", "€ 5", "😀"));
        }
    }

    @Test
    void refuses_half_a_character_in_another_encoding() {
        byte[] text = "\"ab\"".getBytes(UTF_16LE);
        text[3] = (byte) 0xDC;

        assertRefused(text);
        assertRefused(HexFormat.of().parseHex("00000022" + "0000dc00" + "00000022"));
    }

    @ParameterizedTest
    @CsvSource({"'[1,\n 2,;]', 'line 2, column 4'", "2026-01-01, 'line 1, column 5'", "'[1', 'line 1, column 3'"})
    void names_the_position_of_an_error(String text, String position) {
        assertThatThrownBy(() -> read(text.getBytes(UTF_8), false))
                .hasMessageStartingWith("The value is not JSON (" + position + ")");
    }

    @Test
    void counts_the_position_from_the_start_of_the_envelope() {
        assertThatThrownBy(() -> read("{\"schema\":null,\n\"payload\":[1;]}".getBytes(UTF_8), true))
                .hasMessageStartingWith("The value is not JSON (line 2, column 13)");
    }
}
