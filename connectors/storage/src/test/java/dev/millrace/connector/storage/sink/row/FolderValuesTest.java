package dev.millrace.connector.storage.sink.row;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.local.LocalFile;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.connect.ValueText;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderValuesTest {

    private static final String NULL = "__HIVE_DEFAULT_PARTITION__";

    private final FolderValues values = new FolderValues(ValueText.COMPACT, true, List.of(), false);

    /** The rules of Spark's {@code ExternalCatalogUtils} and {@code PartitioningUtils}, for a column of text. */
    private static final class Spark {

        private static final Pattern ESCAPED = Pattern.compile("[\\x01-\\x1F\\x7F\"#%'*/:=?\\\\{\\[\\]^]");
        private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

        /** Null and empty text have the same folder. Only some signs of ASCII are escaped. */
        static String write(String value) {
            return value == null || value.isEmpty()
                    ? NULL
                    : ESCAPED.matcher(value)
                            .replaceAll(sign ->
                                    "%%%02X".formatted((int) sign.group().charAt(0)));
        }

        /** The marker counts before it is unescaped. Each escape is one character, and no byte of UTF-8. */
        static String read(String folder) {
            String value = folder.substring(folder.indexOf('=') + 1);
            assertThat(value).as("Spark refuses an empty value").isNotEmpty();
            return value.equals(NULL)
                    ? null
                    : ESCAPE.matcher(value)
                            .replaceAll(code ->
                                    Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
        }
    }

    private static String folder(FolderValues values, String field, Object value) throws BadRowException {
        String folders = new PartitionFolders(List.of(field), values, null).of(record(field, value));
        return folders.substring(0, folders.length() - 1);
    }

    private static SinkRecord record(String field, Object value) {
        return new SinkRecord("rows", 0, null, null, null, Collections.singletonMap(field, value), 0);
    }

    private static String ourReading(String folder) {
        return FolderFields.of(new LocalFile(Path.of("/lake", folder, "a"))).get("c");
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.oneOf(
                        Arbitraries.of("%", "%41", "/", "=", "+", " ", ".", "ô", "日本", "😀", "NULL", NULL),
                        Arbitraries.strings().withCharRange('\u0001', '\u00FF').ofLength(1),
                        Arbitraries.strings().withCharRange('\u0100', '\uD7FF').ofLength(1))
                .list()
                .ofMinSize(1)
                .ofMaxSize(8)
                .map(pieces -> String.join("", pieces));
    }

    @Property(seed = "1", tries = 500)
    void spark_and_our_source_read_the_text_of_our_folder(@ForAll("texts") String text) throws BadRowException {
        String folder = folder(values, "c", text);

        assertThat(Spark.read(folder)).isEqualTo(text);
        assertThat(ourReading(folder)).isEqualTo(text);
    }

    @Property(seed = "1", tries = 500)
    void our_source_reads_the_folders_of_spark_as_spark_does(@ForAll("texts") String text) {
        String folder = "c=" + Spark.write(text);

        assertThat(ourReading(folder)).isEqualTo(Spark.read(folder));
    }

    @Property(seed = "1", tries = 100)
    void a_long_text_is_cut_between_two_characters(@ForAll("texts") String piece) throws BadRowException {
        String text = piece.repeat(254);
        String folder = folder(values, "c", text);

        assertThat(folder.getBytes(UTF_8).length).isBetween(250, 255);
        assertThat(text).startsWith(Spark.read(folder).replaceFirst("~\\p{XDigit}{8}$", ""));
        assertThat(ourReading(folder)).isEqualTo(Spark.read(folder));
        assertThat(folder(values, "c", text + "x")).isNotEqualTo(folder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Côte d'Ivoire|Côte d%27Ivoire|
            日本|日本|
            5% (a/b=c)|5%25 %28a%2Fb%3Dc%29|
            Null|%4Eull|
            -12|-12|
            |__HIVE_DEFAULT_PARTITION__|
            ``||Spark refuses
            007|007|as a number
            1E5|1E5|as a number
            __HIVE_DEFAULT_PARTITION__|%5F_HIVE_DEFAULT_PARTITION__|pyarrow reads as null
            """)
    void warns_once_where_a_reader_gets_another_value(String text, String spelling, String warning) throws Exception {
        try (var warnings = new LoggedWarnings(FolderValues.class)) {
            folder(values, "c", text);

            assertThat(folder(values, "c", text)).isEqualTo("c=" + (spelling == null ? "" : spelling));
            assertThat(warnings.lines()).hasSize(warning == null ? 0 : 1).allMatch(line -> line.contains(warning));
        }
    }

    @Test
    void empty_text_has_the_folder_of_spark_if_the_setting_says_so() throws BadRowException {
        assertThat(folder(new FolderValues(ValueText.COMPACT, true, List.of(), true), "c", ""))
                .isEqualTo("c=" + Spark.write(""));
    }

    @Test
    void a_cut_value_is_a_warning_and_a_bad_record_where_the_files_lack_it() throws BadRowException {
        var onlyInFolders = new FolderValues(ValueText.COMPACT, true, List.of("c"), false);
        try (var warnings = new LoggedWarnings(FolderValues.class)) {
            assertThat(folder(onlyInFolders, "c", "x".repeat(253))).endsWith("x");
            assertThatThrownBy(() -> folder(onlyInFolders, "c", "x".repeat(254)))
                    .hasMessageContaining("is too long for a folder's name");
            folder(values, "c", "x".repeat(254));

            assertThat(warnings.lines()).singleElement().asString().contains("readers show it cut");
        }
    }

    @Test
    void a_store_without_unicode_gets_the_bytes_escaped_with_a_warning() throws BadRowException {
        try (var warnings = new LoggedWarnings(FolderValues.class)) {
            assertThat(folder(new FolderValues(ValueText.COMPACT, false, List.of(), false), "c", "Köln"))
                    .isEqualTo("c=K%C3%B6ln");
            assertThat(warnings.lines()).singleElement().asString().endsWith("set LC_ALL=C.UTF-8");
        }
    }

    @Test
    void a_name_is_ascii_unless_only_the_folder_has_it() throws BadRowException {
        assertThat(folder(values, "año", 1)).isEqualTo("a%C3%B1o=1");
        assertThat(folder(new FolderValues(ValueText.COMPACT, true, List.of("año"), false), "año", 1))
                .isEqualTo("año=1");
    }

    @Test
    void warns_of_a_folder_by_time_that_hides_a_field_with_another_value() throws BadRowException {
        var folders =
                new PartitionFolders(List.of(), values, new TimeFolders("'month'=MM", ZoneOffset.UTC, -1, any -> 0));
        try (var warnings = new LoggedWarnings(FolderValues.class)) {
            assertThat(folders.of(record("month", 1))).isEqualTo("month=01/");
            assertThat(warnings.lines()).isEmpty();

            folders.of(record("month", 7));

            assertThat(warnings.lines()).singleElement().asString().contains("'month' has the name of a folder");
        }
    }
}
