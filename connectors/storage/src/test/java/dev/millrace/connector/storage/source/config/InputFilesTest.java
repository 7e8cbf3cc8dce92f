package dev.millrace.connector.storage.source.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.support.SettingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InputFilesTest {

    private static final String RECURSIVE = "input.path.walk.recursively";
    private static final String EXCLUDE = "input.path.walk.exclude";

    @TempDir
    Path folder;

    private void files(String... names) throws IOException {
        for (String name : names) {
            Path file = folder.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "id\n1\n");
        }
    }

    private static InputFiles input(String path, String pattern, String... more) {
        Map<String, String> given = new HashMap<>(Map.of("topic", "rows", "input.path", path));
        for (int i = 0; i < more.length; i += 2) {
            given.put(more[i], more[i + 1]);
        }
        var settings = new AbstractConfig(FileSettings.definition(pattern), given, false);
        return new InputFiles(new SourceConfig(settings), Clock.systemUTC());
    }

    /** Names relative to the folder. */
    private List<String> list(String entry) {
        return list(entry, ".*\\.csv");
    }

    private List<String> list(String entry, String pattern, String... more) {
        return input(folder + "/" + entry, pattern, more).list().stream()
                .map(file -> folder.relativize(Path.of(file.toString())).toString())
                .toList();
    }

    @Test
    void finds_files_in_the_folder_itself_with_a_double_asterisk() throws IOException {
        files("a.csv", "x/b.csv", "x/y/c.csv", ".trash/d.csv");
        assertThat(list("**/*.csv")).containsExactly("a.csv", "x/b.csv", "x/y/c.csv");
        assertThat(list("**.csv")).containsExactly("a.csv", "x/b.csv", "x/y/c.csv");
        assertThat(list("x/**")).containsExactly("x/b.csv", "x/y/c.csv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"in", "in/a.csv", "in/**/*.csv"})
    void misses_its_folder_until_it_is_back_but_not_its_files(String entry) throws IOException {
        InputFiles input = input(folder + "/" + entry, ".*");
        assertThat(input.lostFolder()).isEmpty();
        files("in/a.csv");
        assertThat(input.lostFolder()).isEmpty();
        Files.delete(folder.resolve("in/a.csv"));
        assertThat(input.lostFolder()).isEmpty();

        Files.delete(folder.resolve("in"));
        assertThat(input.lostFolder().map(Object::toString)).contains(folder + "/in");

        files("in/a.csv");
        assertThat(input.lostFolder()).isEmpty();
    }

    @Test
    void takes_alternatives_in_braces() throws IOException {
        files("a.csv", "b.tsv", "c.txt", "x/d.csv");
        assertThat(list("*.{csv,tsv}")).containsExactly("a.csv", "b.tsv");
        assertThat(list("{x/d,a}.csv")).containsExactly("a.csv", "x/d.csv");
    }

    @Test
    void takes_a_file_with_a_comma_in_its_name() throws IOException {
        files("a,b.csv");
        assertThat(list("a,b.csv")).containsExactly("a,b.csv");
        assertThat(list("a\\,*.csv")).containsExactly("a,b.csv");
    }

    @Test
    void takes_the_name_of_a_folder_as_it_stands_whatever_characters_it_has() throws IOException {
        files("b[1]/a.csv", "b[1]/{x}/a.csv", "b1/c.csv");
        assertThat(list("b[1]/*.csv")).containsExactly("b[1]/a.csv");
        assertThat(list("b[1]/{x}/*.csv")).containsExactly("b[1]/{x}/a.csv");
        assertThat(list("b[0-9]/*.csv")).containsExactly("b1/c.csv");
    }

    @Test
    void leaves_out_files_that_begin_with_a_dot_unless_a_dot_asks_for_them() throws IOException {
        files("a.csv", "._a.csv");
        assertThat(list("*.csv")).containsExactly("a.csv");
        assertThat(list("*")).containsExactly("a.csv");
        assertThat(list("")).containsExactly("a.csv");
        assertThat(list("._*")).containsExactly("._a.csv");
        assertThat(list("", "\\..*")).containsExactly("._a.csv");
    }

    @Test
    void leaves_out_folders_that_begin_with_an_underscore_unless_one_asks_for_them() throws IOException {
        files("_a.csv", "_op=c/b.csv", "x/_temporary/0/c.csv", "_old/d.csv", "_old/y/e.csv");
        assertThat(list("**/*.csv")).containsExactly("_a.csv", "_op=c/b.csv");
        assertThat(list("*/*.csv")).containsExactly("_op=c/b.csv");
        assertThat(list("", ".*", RECURSIVE, "true")).containsExactly("_a.csv", "_op=c/b.csv");
        assertThat(list("_old", ".*", RECURSIVE, "true")).containsExactly("_old/d.csv", "_old/y/e.csv");
        assertThat(list("_o*/*.csv")).containsExactly("_old/d.csv", "_op=c/b.csv");
        assertThat(list("*/_temporary/**")).containsExactly("x/_temporary/0/c.csv");
    }

    @ParameterizedTest
    @CsvSource({
        "_delta_log, 00000000000000000010.checkpoint.parquet, a Delta table",
        ".hoodie, hoodie.properties, a Hudi table",
        "metadata, v1.metadata.json, an Iceberg table",
        "metadata, 00001-9c12d441-03fe-4693-9a96-a0705ddf69c1.gz.metadata.json, an Iceberg table",
        "_spark_metadata, 0, the output of a Spark stream"
    })
    void refuses_the_files_of_a_table_with_a_log(String log, String entry, String kind) throws IOException {
        files("t/" + log + "/" + entry, "t/data/a.parquet", "plain/b.parquet", "plain/metadata/notes.metadata.json");
        String names = ".*\\.parquet";

        for (String path : List.of("", "t", "t/data", "**/*.parquet", "*/data/*", "t/data/*.parquet")) {
            assertThatThrownBy(() -> list(path, names, RECURSIVE, "true"), path)
                    .isInstanceOf(SettingException.class)
                    .hasMessageStartingWith("input.path: " + folder.resolve("t") + " is " + kind)
                    .hasMessageContaining(EXCLUDE + "=" + log);
        }
        assertThat(list("t", names, RECURSIVE, "true", EXCLUDE, log)).containsExactly("t/data/a.parquet");
        assertThat(list("", names, RECURSIVE, "true", EXCLUDE, "t")).containsExactly("plain/b.parquet");
        assertThat(list("t/data/a.parquet")).hasSize(1);
        assertThat(list("t/" + log + "/*")).hasSize(1);
    }

    @Test
    void refuses_a_followed_folder_once_it_has_a_log_but_not_its_files_of_other_formats() throws IOException {
        files("a.parquet", "b.csv");
        InputFiles followed = input(folder.toString(), ".*");
        assertThat(followed.listPresent()).hasSize(2);

        files("_delta_log/0.json");

        assertThatThrownBy(followed::listPresent).hasMessageContaining("is a Delta table");
        assertThat(list("")).containsExactly("b.csv");
    }

    @Test
    void follows_links_but_not_to_a_folder_above() throws IOException {
        files("x/a.csv", "b.csv");
        Files.createSymbolicLink(folder.resolve("x/up"), folder);
        Files.createSymbolicLink(folder.resolve("y"), folder.resolve("x"));
        assertThat(list("**/*.csv")).containsExactly("b.csv", "x/a.csv", "y/a.csv");
    }

    @Test
    void names_the_environment_variable_for_a_name_that_the_systems_charset_can_not_write() throws Exception {
        files("Überflutung.csv");
        ProcessBuilder java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Listing.class.getName(),
                        folder.toString())
                .redirectErrorStream(true);
        java.environment().put("LC_ALL", "C");
        String output = new String(java.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output).contains("input.path: the file name").contains("set LC_ALL=C.UTF-8");
    }

    @Test
    void says_how_to_write_a_comma_when_a_part_of_the_list_is_missing() {
        assertThatThrownBy(() -> list("a,b.csv")).hasMessageContaining("a comma that is part of a name is written \\,");
    }

    /** Lists a folder in a process of its own: the charset of file names is chosen when Java starts. */
    static final class Listing {

        private Listing() {}

        public static void main(String[] folder) {
            try {
                input(folder[0], ".*").list();
            } catch (SettingException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
