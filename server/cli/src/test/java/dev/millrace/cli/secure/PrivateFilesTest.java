package dev.millrace.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {

    @Test
    void an_existing_file_stays_and_no_other_is_left(@TempDir Path folder) throws IOException {
        Path existing = Files.writeString(folder.resolve("z"), "old");

        assertThatThrownBy(() ->
                        PrivateFiles.create(new TreeMap<>(Map.of(folder.resolve("a/b/c"), "new", existing, "new"))))
                .isInstanceOf(FileAlreadyExistsException.class);

        assertThat(SecureFolder.entries(folder)).containsExactly(existing);
        assertThat(existing).hasContent("old");
    }
}
