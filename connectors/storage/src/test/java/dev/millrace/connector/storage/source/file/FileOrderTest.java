package dev.millrace.connector.storage.source.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.storage.store.FileId;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.local.LocalFile;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class FileOrderTest {

    @Test
    void reads_the_later_files_of_a_sink_after_its_first_one() {
        List<String> names = List.of(
                "a-0-1.csv.gz",
                "a-b.csv.gz",
                "a.csv.gz",
                "a-0-00000000000000000009.csv.gz",
                "a-0-00000000000000000010.csv.gz",
                "b.csv.gz");

        assertThat(names.stream()
                        .sorted()
                        .map(name -> new FileLook(
                                new LocalFile(Path.of("/in", name)), 0, FileTime.fromMillis(0), FileId.NONE))
                        .sorted(FileOrder.of("order", List.of()))
                        .map(file -> file.path().name()))
                .containsExactlyElementsOf(names);
    }
}
