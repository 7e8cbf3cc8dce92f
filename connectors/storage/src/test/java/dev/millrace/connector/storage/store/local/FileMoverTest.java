package dev.millrace.connector.storage.store.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.connector.storage.store.ChangedFileException;
import dev.millrace.connector.storage.store.FileLook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileMoverTest {

    @TempDir
    Path folder;

    @Test
    void numbers_the_second_file_of_a_name_before_its_extensions() throws IOException {
        Path done = Files.createDirectory(folder.resolve("done"));
        for (String name : new String[] {"a.csv.gz", "a.csv.gz", "README", "README"}) {
            FileMover.move(Files.writeString(folder.resolve(name), "" + System.nanoTime()), done, () -> {});
        }
        assertThat(done.toFile().list()).containsExactlyInAnyOrder("a.csv.gz", "a_2.csv.gz", "README", "README_2");
    }

    @Test
    void completes_a_move_that_was_interrupted_between_copy_and_deletion() throws IOException {
        Path done = Files.createDirectory(folder.resolve("done"));
        Path file = Files.writeString(folder.resolve("a.csv"), "id\n1\n");
        Files.copy(file, done.resolve("a.csv"), StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(FileMover.move(file, done, () -> {})).isEqualTo(done.resolve("a.csv"));
        assertThat(file).doesNotExist();
        assertThat(done.toFile().list()).containsExactly("a.csv");
    }

    @Test
    void moves_to_another_file_system() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(folder)));
        Path done = Files.createTempDirectory(memory, "file-mover");
        try {
            Path file = Files.writeString(folder.resolve("a.csv"), "id\n1\n");
            Path moved = FileMover.move(file, done, () -> {});
            assertThat(file).doesNotExist();
            assertThat(moved).hasContent("id\n1\n");
            assertThat(done.toFile().list()).containsExactly("a.csv");
            Files.delete(moved);
        } finally {
            Files.delete(done);
        }
    }

    @Test
    void leaves_a_file_that_arrives_during_the_copy_to_another_file_system() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(folder)));
        Path done = Files.createTempDirectory(memory, "file-mover");
        Path copy = done.resolve("a.csv");
        try {
            Path file = Files.writeString(folder.resolve("a.csv"), "id\n1\n");
            FileLook read = new LocalFile(file).look();

            assertThatThrownBy(() -> FileMover.move(file, done, () -> {
                        if (Files.size(copy) > 0) {
                            Files.writeString(file, "id\n22\n");
                        }
                        read.requireCurrent();
                    }))
                    .isInstanceOf(ChangedFileException.class);

            assertThat(file).hasContent("id\n22\n");
            assertThat(copy).hasContent("id\n1\n");
        } finally {
            Files.deleteIfExists(copy);
            Files.delete(done);
        }
    }
}
