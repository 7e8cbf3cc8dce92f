package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.declaration.Format;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {

    @TempDir
    Path folder;

    @Test
    void the_same_settings_have_the_same_folder_in_any_order() {
        assertThat(DataDirectory.defaultFor("p", Map.of("a", "1", "b", "2"), "", Set.of()))
                .isEqualTo(DataDirectory.defaultFor("p", Map.of("b", "2", "a", "1"), "", Set.of()));
    }

    @Test
    void other_settings_or_another_cluster_have_another_folder() {
        Path plain = DataDirectory.defaultFor("p", Map.of("a", "1"), "", Set.of());
        assertThat(plain).isNotEqualTo(DataDirectory.defaultFor("p", Map.of("a", "1"), "", Set.of("job")));
        assertThat(plain).isNotEqualTo(DataDirectory.defaultFor("p", Map.of("a", "2"), "", Set.of()));
        assertThat(plain).isNotEqualTo(DataDirectory.defaultFor("p", Map.of("a", "1"), "broker:9092", Set.of()));
    }

    @Test
    void no_settings_have_the_plain_name() {
        assertThat(DataDirectory.defaultFor("p", Map.of(), "", Set.of())).isEqualTo(Path.of("data", "p"));
    }

    @Test
    void a_fresh_run_empties_a_folder_behind_a_symbolic_link() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("data"), Files.createDirectory(folder.resolve("disk")));
        DataDirectory.open(link, false).close();
        Path left = Files.createDirectories(link.resolve("log/t-0"));

        DataDirectory.open(link, true).close();

        assertThat(left).doesNotExist();
        assertThat(link).isSymbolicLink();
    }

    @Test
    void a_fresh_run_removes_what_an_earlier_one_left() throws IOException {
        Path data = folder.resolve("data");
        DataDirectory.open(data, false).close();
        Path left = Files.writeString(
                Files.createDirectories(data.resolve("log/t-0")).resolve("0.log"), "x");
        try (DataDirectory held = DataDirectory.open(data, true)) {
            assertThat(left).doesNotExist();
            held.discard();
            assertThat(data).as("it was there before").exists();
        }
    }

    @Test
    void a_folder_that_no_run_made_is_left_alone() throws IOException {
        Files.writeString(folder.resolve("thesis.txt"), "x");
        assertThatThrownBy(() -> DataDirectory.open(folder, true))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("was not made by a run");
        assertThat(folder.resolve("thesis.txt")).exists();
    }

    @Test
    void a_folder_that_cannot_be_made_is_named() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "x");
        assertThatThrownBy(() -> DataDirectory.open(file.resolve("below"), false))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("--data");
    }

    @Test
    void a_folder_that_another_run_holds_is_not_touched() throws IOException {
        Path data = folder.resolve("data");
        try (DataDirectory held = DataDirectory.open(data, false)) {
            Path log = Files.writeString(data.resolve("0.log"), "x");
            assertThatThrownBy(() -> DataDirectory.open(data, true))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining(data + " is in use by another run")
                    .hasMessageContaining("--data");
            assertThat(log).exists();
        }
    }

    @Test
    void a_run_that_comes_to_nothing_leaves_nothing() {
        Path data = folder.resolve("data/pipeline");
        try (DataDirectory held = DataDirectory.open(data, false)) {
            held.discard();
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void topics_keep_their_format_until_a_fresh_run() throws IOException {
        Path data = folder.resolve("data");
        try (DataDirectory held = DataDirectory.open(data, false)) {
            held.requireFormat(Format.AVRO);
            Files.createDirectory(data.resolve("log"));

            held.requireFormat(Format.AVRO);
            assertThatThrownBy(() -> held.requireFormat(Format.UNSET))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("written with format: avro, and the pipeline runs without the key format");
        }
        try (DataDirectory held = DataDirectory.open(data, true)) {
            held.requireFormat(Format.UNSET);
            Files.createDirectory(data.resolve("log"));

            assertThatThrownBy(() -> held.requireFormat(Format.JSON)).hasMessageEndingWith("start again with --fresh");
        }
    }

    @Test
    void an_earlier_run_on_a_cluster_that_noted_no_format_had_none() {
        Path data = folder.resolve("data");
        DataDirectory.open(data, false).close();

        try (DataDirectory held = DataDirectory.open(data, false)) {
            assertThatThrownBy(() -> held.requireFormat(Format.AVRO))
                    .hasMessageContainingAll("written without the key format", "the cluster's topics");
            held.requireFormat(Format.UNSET);
        }
    }

    @Test
    void json_with_text_keys_continues_only_a_folder_without_a_format() {
        try (DataDirectory unset = DataDirectory.open(folder.resolve("unset"), false);
                DataDirectory json = DataDirectory.open(folder.resolve("json"), false)) {
            unset.requireFormat(Format.UNSET);
            json.requireFormat(Format.JSON);

            unset.requireFormat(Format.JSON_TEXT_KEYS);
            assertThatThrownBy(() -> json.requireFormat(Format.JSON_TEXT_KEYS))
                    .hasMessageContaining("with format: json,");
        }
    }

    @Test
    void topics_on_a_cluster_keep_their_format_too() {
        try (DataDirectory held = DataDirectory.open(folder.resolve("data"), false)) {
            held.requireFormat(Format.UNSET);

            assertThatThrownBy(() -> held.requireFormat(Format.JSON)).hasMessageContaining("the cluster's topics");
        }
    }

    @Test
    void a_purge_that_was_killed_is_recognized_and_finished(@TempDir Path parent) throws IOException {
        Path data = parent.resolve("shop");
        try (var folder = DataDirectory.open(data, false)) {
            Files.createDirectories(data.resolve(".millrace-purged/orders-0"));

            assertThat(folder.isHalfPurged()).isTrue();
            assertThat(folder.purge()).isTrue();
        }
        assertThat(data).doesNotExist();
    }
}
