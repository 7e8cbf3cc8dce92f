package dev.millrace.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFileTest {

    @TempDir
    Path folder;

    @Test
    void creates_no_file_without_a_line() {
        new AuditFile(() -> folder.resolve("audit.log"), Long.MAX_VALUE).close();

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void writes_each_record_of_any_level_as_one_line_with_its_time() throws IOException {
        Path file = folder.resolve("logs/audit.log");
        LogRecord record = new LogRecord(Level.FINE, "Allowed on Group:LITERAL:a\nrefused kind=login");
        record.setInstant(Instant.parse("2026-01-02T03:04:05.678901Z"));
        AuditFile audit = new AuditFile(() -> file, Long.MAX_VALUE);

        audit.publish(record);
        audit.close();

        assertThat(Files.readAllLines(file))
                .containsExactly("2026-01-02T03:04:05.678Z Allowed on Group:LITERAL:a\\nrefused kind=login");
    }
}
