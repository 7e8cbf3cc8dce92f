package dev.millrace.connector.csv.source.row;

import static dev.millrace.connector.csv.format.CsvDialect.Leniency.IGNORE_BLANKS;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.csv.format.CsvDialect;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowReaderTest {

    private static final int ROW_MAX = 100;

    private static CsvDialect dialect(Charset charset, int escape) {
        return new CsvDialect(',', '"', escape, charset, CsvDialect.NullIndicator.NEITHER);
    }

    private static RowReader reader(CsvDialect dialect, byte[] bytes, int portion) {
        return new RowReader(new Chunks(bytes, portion), dialect, 1, ROW_MAX, 0, 0);
    }

    private static List<List<String>> columns(RowReader reader) throws IOException {
        return Chunks.rest(reader).stream()
                .map(row -> Arrays.asList(((CsvRow.Parsed) row).columns()))
                .toList();
    }

    @Nested
    class Lines_without_a_value {

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "a,b\n   \nc,d\n",
                    "a,b\n,\nc,d\n",
                    "a,b\n , \t,\nc,d\n",
                    "a,b\nc,d\n\u001A",
                    "a,b\nc,d\u001A"
                })
        void are_no_rows(String text) throws IOException {
            assertThat(columns(reader(CsvDialect.RFC_4180, text.getBytes(UTF_8), 1)))
                    .containsExactly(List.of("a", "b"), List.of("c", "d"));
        }

        @Test
        void are_rows_when_their_columns_are_quoted_or_an_empty_one_is_null() throws IOException {
            assertThat(columns(reader(CsvDialect.RFC_4180, "\"\",\"\"\n".getBytes(UTF_8), 1)))
                    .containsExactly(List.of("", ""));
            CsvDialect nulls = new CsvDialect(',', '"', CsvDialect.NONE, UTF_8, CsvDialect.NullIndicator.BOTH);
            assertThat(columns(reader(nulls, ",\n".getBytes(UTF_8), 1))).containsExactly(Arrays.asList(null, null));
        }

        @Test
        void count_as_lines() throws IOException {
            RowReader reader = reader(CsvDialect.RFC_4180, "a\n \n,\nb\n".getBytes(UTF_8), 1);
            CsvRow.next(reader, true);
            assertThat(CsvRow.next(reader, true))
                    .extracting(CsvRow::line, CsvRow::offset)
                    .containsExactly(4L, 6L);
        }
    }

    @Nested
    class Blanks_around_columns {

        private static final String TEXT = "a , b\n 1,  \"x, \"\"y\"\"\" , 2 \n";

        @Test
        void are_text() throws IOException {
            assertThat(columns(reader(CsvDialect.RFC_4180, " 1, b \n".getBytes(UTF_8), 1)))
                    .containsExactly(List.of(" 1", " b "));
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 7, 100})
        void are_dropped_when_asked_for(int portion) throws IOException {
            CsvDialect dialect = new CsvDialect(
                    ',', '"', CsvDialect.NONE, UTF_8, CsvDialect.NullIndicator.NEITHER, Set.of(IGNORE_BLANKS));
            assertThat(columns(reader(dialect, TEXT.getBytes(UTF_8), portion)))
                    .containsExactly(List.of("a", "b"), List.of("1", "x, \"y\"", "2"));
        }
    }

    @Nested
    class Charsets_of_two_bytes {

        @ParameterizedTest
        @CsvSource({"Shift_JIS, 表ポ能", "windows-31j, 表ポ能", "GBK, 乗俓", "GB18030, 乗俓", "Big5, 功許", "EUC-KR, 가"})
        void keep_characters_whose_second_byte_is_a_special_one(String charset, String text) throws IOException {
            String rows = "1,%s\n%s,\"%s\"\n%s\\,,%s\n".replace("%s", text);
            byte[] bytes = rows.getBytes(Charset.forName(charset));
            for (int portion = 1; portion < 4; portion++) {
                assertThat(columns(reader(dialect(Charset.forName(charset), '\\'), bytes, portion)))
                        .containsExactly(List.of("1", text), List.of(text, text), List.of(text + ",", text));
            }
        }

        @Test
        void may_have_any_separator() throws IOException {
            Charset charset = Charset.forName("Shift_JIS");
            CsvDialect bars = new CsvDialect('|', '"', CsvDialect.NONE, charset, CsvDialect.NullIndicator.NEITHER);
            assertThat(columns(reader(bars, "ポ\"x|1\nポ|ポ\n".getBytes(charset), 2)))
                    .containsExactly(List.of("ポ\"x", "1"), List.of("ポ", "ポ"));
        }
    }

    @Nested
    class Utf_16 {

        private static final String TEXT =
                "id,text\r\n1,\"ä\n😀\"\n⌊,Ċ\n\n, \n2,\"broken\"x\n" + "y".repeat(150) + "\n3,\uD83D!\n4,z";

        @Test
        void gives_the_rows_of_the_same_text_at_their_place_in_the_file() throws IOException {
            for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
                byte[] bytes = bytes(charset);
                List<CsvRow> rows = Chunks.rest(reader(dialect(charset, CsvDialect.NONE), bytes, 3));
                assertThat(rows).hasSize(7);
                assertThat(((CsvRow.Parsed) rows.get(1)).columns()).containsExactly("1", "ä\n😀");
                assertThat(((CsvRow.Malformed) rows.get(5)).reason()).asString().contains("not " + charset);
                for (CsvRow row : rows) {
                    String beginning = new String(bytes, (int) row.offset(), 2, charset);
                    assertThat(row.text()).startsWith(beginning);
                }
            }
        }

        @Test
        void goes_on_at_any_row() throws IOException {
            CsvDialect dialect = dialect(UTF_16LE, CsvDialect.NONE);
            byte[] bytes = bytes(UTF_16LE);
            List<CsvRow> whole = Chunks.rest(reader(dialect, bytes, 5));
            RowReader reader = reader(dialect, bytes, 5);
            for (int read = 1; read <= whole.size(); read++) {
                CsvRow.next(reader, true);
                int offset = (int) reader.offset();
                Chunks left = new Chunks(Arrays.copyOfRange(bytes, offset, bytes.length), 7);
                RowReader resumed = new RowReader(left, dialect, 9, ROW_MAX, offset, reader.linesBefore());
                assertThat(Chunks.rest(resumed))
                        .extracting(CsvRow::offset, CsvRow::line, CsvRow::text)
                        .isEqualTo(whole.subList(read, whole.size()).stream()
                                .map(row -> org.assertj.core.groups.Tuple.tuple(row.offset(), row.line(), row.text()))
                                .toList());
            }
        }

        @Test
        void waits_for_the_second_half_of_a_character() throws IOException {
            byte[] bytes = "a\n😀\n".getBytes(UTF_16LE);
            Chunks chunks = new Chunks(new byte[0], 1);
            RowReader reader = new RowReader(chunks, dialect(UTF_16LE, CsvDialect.NONE), 1, ROW_MAX, 0, 0);
            int rows = 0;
            for (byte one : bytes) {
                chunks.append(one);
                for (CsvRow row = CsvRow.next(reader, false); row != null; row = CsvRow.next(reader, false)) {
                    assertThat(row.text()).isEqualTo(rows++ == 0 ? "a" : "😀");
                }
            }
            assertThat(rows).isEqualTo(2);
            assertThat(reader.offset()).isEqualTo(bytes.length);
        }

        /** Java's own encoder replaces half a surrogate pair. */
        private static byte[] bytes(Charset charset) {
            byte[] bytes = new byte[2 * TEXT.length()];
            for (int i = 0; i < TEXT.length(); i++) {
                int high = charset.equals(UTF_16BE) ? 2 * i : 2 * i + 1;
                bytes[high] = (byte) (TEXT.charAt(i) >> 8);
                bytes[high ^ 1] = (byte) TEXT.charAt(i);
            }
            return bytes;
        }
    }

    @Test
    void replaces_bytes_that_are_no_text_when_asked_to() throws IOException {
        CsvDialect lenient = new CsvDialect(
                ',',
                '"',
                CsvDialect.NONE,
                UTF_8,
                CsvDialect.NullIndicator.NEITHER,
                Set.of(CsvDialect.Leniency.REPLACE_BAD_BYTES));
        assertThat(columns(reader(lenient, new byte[] {'a', (byte) 0xE9, ',', 'b', '\n'}, 9)))
                .containsExactly(List.of("a\uFFFD", "b"));
    }
}
