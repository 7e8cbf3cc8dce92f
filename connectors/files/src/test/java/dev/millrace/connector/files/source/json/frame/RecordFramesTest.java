package dev.millrace.connector.files.source.json.frame;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.value.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordFramesTest {

    private static final List<String> OBJECTS = List.of(
            "{}",
            "{'a':1.5,'b':'ü }\\' 😀'}",
            "{\n 'a': [\r\n {'b'\n:\r2\n}]\n}",
            "{'a':\r1,'long enough to be a record of its own':2}",
            "{'a':'" + "x".repeat(700) + "'}");
    private static final List<String> OTHERS = List.of(
            "\r\n",
            "\r",
            " ",
            ",",
            "[",
            "]",
            "}",
            "'",
            "\uFEFF",
            "\u001E",
            "{'a':",
            "{'a':[",
            "7",
            "{'a':'" + "y".repeat(9000) + "'}");

    @ParameterizedTest
    @CsvSource({"UTF-8,500,true", "UTF-8,100000,false", "UTF-16LE,100000,true"})
    void finds_the_same_records_with_the_parser_as_with_the_scan(Charset charset, int bytesMax, boolean endIsFinal)
            throws Exception {
        var rules = new FrameReader.Rules(bytesMax, endIsFinal, true, null);
        int parsedInOnePass = 0;
        for (int seed = 0; seed < 10; seed++) {
            byte[] file = text(new Random(seed)).getBytes(charset);
            RecordFrames scanning = frames(file, charset, rules);
            RecordFrames parsing = frames(file, charset, rules);
            for (Frame expected = scanning.next(); expected != null; expected = scanning.next()) {
                Parsed<Object> parsed = parsing.tryParse(JsonReader::read);
                Frame actual = parsed == null ? parsing.next() : parsed.frame();

                assertThat(describe(actual, parsing)).as("seed %d", seed).isEqualTo(describe(expected, scanning));
                if (parsed != null) {
                    assertThat(parsed.value()).isEqualTo(JsonReader.read(expected.text()));
                    parsedInOnePass++;
                }
            }
            assertThat(parsing.tryParse(JsonReader::read)).isNull();
            assertThat(parsing.next()).isNull();
        }
        assertThat(parsedInOnePass).isGreaterThan(2000);
    }

    @Test
    void parses_the_elements_of_an_array_in_one_pass() throws IOException {
        RecordFrames frames =
                frames("[{\"a\":1},{\"a\":2}]".getBytes(UTF_8), UTF_8, new FrameReader.Rules(99, true, true, null));

        assertThat(frames.tryParse(JsonReader::read).value()).isEqualTo(Map.of("a", 1L));
        assertThat(frames.tryParse(JsonReader::read).value()).isEqualTo(Map.of("a", 2L));
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 1000; i++) {
            List<String> pieces = random.nextInt(4) == 0 ? OTHERS : OBJECTS;
            text.append(pieces.get(random.nextInt(pieces.size()))).append(random.nextBoolean() ? "\n" : "");
        }
        return text.toString().replace('\'', '"');
    }

    private static RecordFrames frames(byte[] file, Charset charset, FrameReader.Rules rules) {
        var start = new FramePosition(0, 0, false, 0);
        return new RecordFrames(
                new FrameReader(Channels.newChannel(new ByteArrayInputStream(file)), charset, start, rules));
    }

    private static List<Object> describe(Frame frame, RecordFrames frames) {
        return Arrays.asList(frame.text(), frame.offset(), frame.line(), frame.problem(), frames.position());
    }
}
