package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.millrace.connect.json.JsonInput.Token;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jackson's parser is the reference: both accept the same texts, and find the same names and values in them. */
class JsonInputTest {

    private static final Place ROOT = new Place("value");
    private static final List<Object> REFUSED = List.of("refused");
    private static final JsonMapper JACKSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
            .build();
    private static final List<String> TEXTS = List.of(
            "{\"a\":[1,-20,3.5e-7,-0.0,1E+2],\"b\":{\"c\":null,\"\":[true,false,[],{}]}}",
            " [ 9223372036854775807 ,\t-9223372036854775808 ,\r\n9223372036854775808, 18446744073709551617, 007 ] ",
            "{ \"n\\u00e4me\" : \"a\\\"\\\\\\/\\b\\f\\n\\r\\t\\uD83D\\ude00\" }",
            "[\"Zoë\",\"€ 5\",\"😀\",\"\"]",
            "\"text\"",
            "-12.50",
            "null");

    @Test
    void reads_changed_texts_as_jackson_does() {
        var random = new Random(1);
        byte[] symbols = "{}[],:\"\\/ \n\t\1-+.eE019tfnulAx".getBytes(UTF_8);
        int accepted = 0;
        for (int i = 0; i < 30_000; i++) {
            byte[] text = TEXTS.get(i % TEXTS.size()).getBytes(UTF_8);
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                text[random.nextInt(text.length)] = symbols[random.nextInt(symbols.length)];
            }
            byte[] cut = random.nextInt(8) == 0 ? Arrays.copyOf(text, random.nextInt(text.length)) : text;
            List<Object> expected = jacksons(cut);

            assertThat(ours(cut)).as(() -> new String(cut, UTF_8)).isEqualTo(expected);
            assertThat(canSkip(cut)).as(() -> new String(cut, UTF_8)).isEqualTo(!expected.equals(REFUSED));
            accepted += expected.equals(REFUSED) ? 0 : 1;
        }
        assertThat(accepted).isBetween(10_000, 20_000);
    }

    @Test
    void reads_each_character() {
        var all = new StringBuilder();
        for (int point = '#'; point <= Character.MAX_CODE_POINT; point += point < 0x1_0000 ? 1 : 255) {
            if (point != '\\' && Character.getType(point) != Character.SURROGATE) {
                all.appendCodePoint(point);
            }
        }

        assertThat(ours(("\"" + all + "\"").getBytes(UTF_8))).containsExactly(all.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"80", "e4", "c328", "e282", "eda080", "f09f98", "f4908080", "f0808080", "f888808080", "ff"})
    void refuses_bytes_that_are_no_character(String hex) {
        assertThat(ours(HexFormat.of().parseHex("22" + hex + "22"))).isEqualTo(REFUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE"})
    void recognizes_the_encoding_with_and_without_a_byte_order_mark(String encoding) {
        for (String text : TEXTS) {
            List<Object> expected = jacksons(text.getBytes(UTF_8));

            assertThat(ours(text.getBytes(Charset.forName(encoding)))).isEqualTo(expected);
            assertThat(ours(("\uFEFF" + text).getBytes(Charset.forName(encoding))))
                    .isEqualTo(expected);
        }
    }

    @Test
    void refuses_half_a_character_in_another_encoding() {
        byte[] text = "\"ab\"".getBytes(UTF_16LE);
        text[3] = (byte) 0xDC;

        assertThat(ours(text)).isEqualTo(REFUSED);
    }

    @ParameterizedTest
    @CsvSource({"'[1,\n 2,x]', 'line 2, column 4'", "2026-01-01, 'line 1, column 5'", "'[1', 'line 1, column 3'"})
    void names_the_position_of_an_error(String text, String position) {
        assertThatThrownBy(() -> new JsonInput(text.getBytes(UTF_8), ROOT).skipValue(ROOT))
                .hasMessageStartingWith("The value is not JSON (" + position + ")");
    }

    private static List<Object> jacksons(byte[] text) {
        List<Object> found = new ArrayList<>();
        try (JsonParser json = JACKSON.createParser(text)) {
            do {
                JsonToken token = json.nextToken();
                if (token == null) {
                    return REFUSED;
                }
                found.add(token.isNumeric() ? number(json.getText()) : json.getText());
            } while (!json.getParsingContext().inRoot());
            return json.nextToken() == null ? found : REFUSED;
        } catch (IOException e) {
            return REFUSED;
        }
    }

    private static boolean canSkip(byte[] text) {
        try {
            var json = new JsonInput(text, ROOT);
            json.skipValue(ROOT);
            json.end();
            return true;
        } catch (DataException e) {
            return false;
        }
    }

    private static List<Object> ours(byte[] text) {
        List<Object> found = new ArrayList<>();
        try {
            var json = new JsonInput(text, ROOT);
            collect(json, found);
            json.end();
            return found;
        } catch (DataException e) {
            return REFUSED;
        }
    }

    private static void collect(JsonInput json, List<Object> found) {
        Token token = json.peek();
        switch (token) {
            case STRING -> found.add(json.string());
            case BOOLEAN -> found.add(String.valueOf(json.bool()));
            case NUMBER -> {
                long value = json.plainLong();
                found.add(number(value == JsonInput.NOT_PLAIN ? json.number() : String.valueOf(value)));
            }
            case NULL -> {
                json.skipValue(ROOT);
                found.add("null");
            }
            case OBJECT, ARRAY -> {
                String brackets = token == Token.OBJECT ? "{}" : "[]";
                found.add(brackets.substring(0, 1));
                for (boolean more = json.begin(brackets.charAt(1)); more; more = json.hasMore(brackets.charAt(1))) {
                    if (token == Token.OBJECT) {
                        found.add(json.name());
                    }
                    collect(json, found);
                }
                found.add(brackets.substring(1));
            }
        }
    }

    /** Returns a number without leading zeros, in a list that tells it from a string. */
    private static List<String> number(String text) {
        return List.of(text.replaceFirst("^(-?)0+(?=\\d)", "$1").replaceFirst("^-0$", "0"));
    }
}
