package dev.millrace.connector.csv;

import static dev.millrace.connector.csv.Run.settings;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.connect.Mirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reading for a mirror, after a first whole export. */
class WholeExportTest {

    @TempDir
    Path folder;

    private final StoredOffsets offsets = new StoredOffsets();

    private void export(String text) throws IOException {
        Files.setLastModifiedTime(Files.writeString(folder.resolve("a.csv"), text), FileTime.fromMillis(0));
    }

    private Run start() {
        return new Run(offsets, settings("input.path", folder.toString(), Mirror.ENABLE, "true"));
    }

    @BeforeEach
    void readWholeExport() throws IOException {
        export("id,name\n1,bolt\n");
        try (Run run = start()) {
            run.drain().stream()
                    .filter(record -> record.sourcePartition().containsKey(Mirror.PARTITION))
                    .forEach(offsets::commit);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\uFEFF", "id,name\n1,bo"})
    void an_unfinished_export_is_refused(String text) throws IOException {
        export(text);
        assertThatThrownBy(this::start).hasMessageContaining("may be unfinished");
    }

    @Test
    void a_file_that_arrives_meanwhile_has_all_read_again() throws IOException {
        try (Run run = start()) {
            Files.writeString(folder.resolve("b.csv"), "id,name\n2,nut\n");
            assertThatThrownBy(run::drain).isInstanceOf(RetriableException.class);
        }
    }
}
