package dev.millrace.connector.csv;

import static dev.millrace.connector.csv.Run.settings;
import static dev.millrace.connector.csv.Run.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.storage.source.TaskShare;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.FileId;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.local.LocalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileQueueTest {

    @TempDir
    Path root;

    private final StoredOffsets offsets = new StoredOffsets();
    private Path folder;

    @BeforeEach
    void a_folder() throws IOException {
        folder = Files.createDirectory(root.resolve("data"));
    }

    private Path write(String name, String... ids) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "id\n" + String.join("\n", ids) + "\n");
    }

    private static void append(Path file, String id) throws IOException {
        Files.writeString(file, id + "\n", StandardOpenOption.APPEND);
    }

    /** The rows that a task returns until there are no more, all of them stored. */
    private List<Object> rows(Run run) {
        List<SourceRecord> records = run.drain();
        records.forEach(offsets::commit);
        return values(records).stream().map(row -> row.get(0)).toList();
    }

    private List<Object> read(String... more) {
        Map<String, String> all = settings(more);
        all.putIfAbsent("input.path", folder.toString());
        try (Run run = new Run(offsets, all)) {
            return rows(run);
        }
    }

    @Nested
    class Over_finite_files {

        @Test
        void goes_on_in_a_folder_that_was_moved() throws IOException {
            write("a.csv", "1", "2");
            write("b.csv", "3");
            assertThat(read()).containsExactly("1", "2", "3");
            folder = Files.move(folder, root.resolve("moved"));
            assertThat(read()).isEmpty();
            append(folder.resolve("b.csv"), "4");
            assertThat(read()).containsExactly("4");
            folder = Files.move(folder, root.resolve("again"));
            assertThat(read()).isEmpty();
        }

        @Test
        void goes_on_in_a_folder_that_was_copied_to_another_disk() throws IOException {
            write("x/a.csv", "1", "2");
            write("y/a.csv", "1", "2");
            write("z/a.csv", "1", "3");
            assertThat(read("input.path", folder + "/*/a.csv")).hasSize(6);
            folder = root.resolve("copy");
            write("x/a.csv", "1", "2", "5");
            write("y/a.csv", "1", "2");
            write("z/a.csv", "1", "4");
            assertThat(read("input.path", folder + "/*/a.csv")).containsExactly("5", "1", "4");
        }

        @Test
        void goes_on_in_a_file_that_was_renamed() throws IOException {
            Path file = write("a.csv", "1");
            assertThat(read()).containsExactly("1");
            Files.move(file, folder.resolve("b.csv"));
            write("a.csv", "1", "2");
            append(folder.resolve("b.csv"), "3");
            assertThat(read()).containsExactly("1", "2", "3");
            assertThat(read()).isEmpty();
        }

        @Test
        void reads_each_of_two_files_with_the_same_rows() throws IOException {
            write("a.csv", "1");
            write("b.csv", "1");
            assertThat(read()).containsExactly("1", "1");
            write("c.csv", "1");
            assertThat(read()).containsExactly("1");
            folder = Files.move(folder, root.resolve("moved"));
            assertThat(read()).isEmpty();
        }

        @Test
        void reads_a_new_file_that_repeats_one_that_was_deleted() throws IOException {
            Path file = write("monday.csv", "ok");
            assertThat(read()).containsExactly("ok");
            Files.delete(file);
            write("tuesday.csv", "ok");
            assertThat(read()).containsExactly("ok");
        }

        @Test
        void goes_on_in_a_file_that_another_program_wrote_again_with_more_rows() throws IOException {
            write("a.csv", "1");
            assertThat(read()).containsExactly("1");
            Files.move(write("a.tmp", "1", "2"), folder.resolve("a.csv"), StandardCopyOption.REPLACE_EXISTING);
            assertThat(read()).containsExactly("2");
        }

        @Test
        void refuses_a_file_that_was_changed_although_a_copy_was_kept() throws IOException {
            Path file = write("a.csv", "1", "2");
            assertThat(read()).hasSize(2);
            Files.copy(file, folder.resolve("a.old.csv"));
            write("a.csv", "0", "2");
            assertThatThrownBy(() -> read()).hasMessageContaining("a.csv is not the file that was read up to byte");
        }

        @Test
        void goes_on_where_a_stored_offset_of_format_1_says() throws IOException {
            Path file = write("a.csv", "1", "2");
            read();
            FilePosition position = FilePosition.ofOffset(offsets.offset(Map.of("file", "#0")));
            StoredOffsets released = new StoredOffsets();
            released.put(Map.of("file", file.toString()), position.toOffset());
            append(file, "3");
            try (Run run = new Run(released, settings("input.path", folder.toString()))) {
                List<SourceRecord> records = run.drain();
                assertThat(values(records)).containsExactly(List.of("3"));
                assertThat(records.get(0).sourcePartition()).isEqualTo(Map.of("file", file.toString()));
            }
        }

        @Test
        void knows_its_files_whatever_number_of_tasks_reads_them() throws IOException {
            for (int i = 0; i < 5; i++) {
                write(i + ".csv", String.valueOf(i));
            }
            List<FileLook> files = new LocalFile(folder)
                    .children().stream()
                            .map(file -> new FileLook(file, 1, FileTime.fromMillis(0), FileId.NONE))
                            .toList();
            List<Map<String, String>> shares = TaskShare.ofKnown(files, 2);
            List<Object> rows = new ArrayList<>();
            for (int task = 0; task < 2; task++) {
                Map<String, String> settings = settings("input.path", folder.toString());
                settings.putAll(shares.get(task));
                try (Run run = new Run(offsets, settings)) {
                    rows.addAll(rows(run));
                }
            }
            assertThat(rows).containsExactlyInAnyOrder("0", "1", "2", "3", "4");
            folder = Files.move(folder, root.resolve("moved"));
            assertThat(read()).isEmpty();
        }
    }

    @Nested
    class Following {

        private Run follow(String... more) {
            Map<String, String> all = settings(more);
            all.putIfAbsent("input.path", folder.toString());
            all.put("follow", "true");
            return new Run(offsets, all);
        }

        @Test
        void reads_a_renamed_log_to_its_end_before_the_new_one() throws IOException {
            Path log = write("a.csv", "1");
            try (Run run = follow()) {
                assertThat(rows(run)).containsExactly("1");
                append(log, "2");
                Files.move(log, folder.resolve("a.csv.1"));
                write("a.csv", "3");
                assertThat(rows(run)).containsExactly("2", "3");
                // The program still writes to the old one until it is told to open its log again.
                append(folder.resolve("a.csv.1"), "4");
                assertThat(rows(run)).containsExactly("4");
                Files.move(folder.resolve("a.csv.1"), folder.resolve("a.csv.2"));
                Files.move(log, folder.resolve("a.csv.1"));
                write("a.csv", "5");
                assertThat(rows(run)).containsExactly("5");
            }
            try (Run run = follow()) {
                assertThat(rows(run)).isEmpty();
                append(log, "6");
                assertThat(rows(run)).containsExactly("6");
            }
        }

        @Test
        void reads_a_file_once_that_is_renamed_within_the_folder() throws IOException {
            Path log = write("a.csv", "1");
            try (Run run = follow()) {
                assertThat(rows(run)).containsExactly("1");
                Files.move(log, folder.resolve("a-20261219.csv"));
                assertThat(rows(run)).isEmpty();
            }
            Files.move(folder.resolve("a-20261219.csv"), folder.resolve("b.csv"));
            try (Run run = follow()) {
                assertThat(rows(run)).isEmpty();
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"a.csv.1", "a-20261219.csv"})
        void reads_a_log_once_that_is_copied_and_emptied(String copy) throws IOException {
            Path log = write("a.csv", "1", "2");
            try (Run run = follow()) {
                assertThat(rows(run)).containsExactly("1", "2");
                append(log, "3");
                Files.copy(log, folder.resolve(copy));
                write("a.csv", "4");
                assertThat(rows(run)).containsExactly("3", "4");
            }
            try (Run run = follow()) {
                assertThat(rows(run)).isEmpty();
            }
        }

        @Test
        void knows_a_file_that_had_no_row_yet_when_it_was_renamed() throws IOException {
            Path log = Files.writeString(folder.resolve("a.csv"), "i");
            try (Run run = follow()) {
                assertThat(rows(run)).isEmpty();
                log = Files.move(log, folder.resolve("b.csv"));
                append(log, "d\n1");
                assertThat(rows(run)).containsExactly("1");
            }
        }

        @Test
        void leaves_a_renamed_file_with_its_task() throws IOException {
            for (int i = 0; i < 9; i++) {
                write(i + ".csv", String.valueOf(i));
            }
            List<Run> tasks = new ArrayList<>();
            for (Map<String, String> share : TaskShare.ofUnknown(3)) {
                tasks.add(follow("task.index", share.get("task.index"), "task.count", "3"));
            }
            List<Object> rows = new ArrayList<>();
            tasks.forEach(task -> rows.addAll(rows(task)));
            for (int i = 0; i < 9; i++) {
                Path log = Files.move(folder.resolve(i + ".csv"), folder.resolve(i + "-old.csv"));
                append(log, i + "+");
            }
            tasks.forEach(task -> rows.addAll(rows(task)));
            tasks.forEach(Run::close);
            assertThat(rows)
                    .containsExactlyInAnyOrder(
                            "0", "1", "2", "3", "4", "5", "6", "7", "8", "0+", "1+", "2+", "3+", "4+", "5+", "6+", "7+",
                            "8+");
            assertThat(read("follow", "true")).isEmpty();
        }
    }
}
