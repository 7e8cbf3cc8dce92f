package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies a file of 120 MB with several tasks, through topics that are bounded to 16 MB. */
@Tag("long")
class LargeCopyIT {

    private static final int ROWS = 30_000;
    private static final long BOUND = 16 << 20;

    /** The source goes on for a moment after the bound, and for longer on a busy machine. */
    private static final long FOLDER_BYTES_MAX = 6 * BOUND;

    @TempDir
    Path folder;

    private final String target = PostgresServer.newDatabase();

    @Test
    void waits_for_its_target_continues_after_a_kill_and_keeps_few_rows() throws IOException {
        writeNotes();
        Sql.execute(target, "CREATE TABLE notes (id int, note text)");
        String copy = "bin/millrace copy notes.csv '" + target + "' --parallel 3";
        try (var terminal = new Terminal(folder)) {
            terminal.export("MILLRACE_JVM_OPTS", "-XX:TieredStopAtLevel=1 -Dmillrace.copy.bytes.max=" + BOUND);
            try (Handle other = Sql.on(target).open()) {
                other.begin().execute("LOCK notes IN SHARE MODE");
                try (Command blocked = terminal.start(copy)) {
                    blocked.awaitResult(() -> assertThat(logBytes()).isGreaterThan(BOUND));
                    await().during(Duration.ofSeconds(3)).until(() -> logBytes() < FOLDER_BYTES_MAX);
                }
                other.rollback();
            }

            terminal.launch(copy);

            assertThat(Sql.rows(target, "SELECT count(*)::int n, count(DISTINCT id)::int ids FROM notes"))
                    .isEqualTo(List.of(Map.of("n", ROWS, "ids", ROWS)));
            assertThat(Sql.rows(
                            target,
                            "SELECT 1 FROM millrace_sink_offsets WHERE kafka_partition >= 0 AND next_offset > "
                                    + ROWS / 4))
                    .hasSize(3);
            assertThat(logBytes()).isLessThan(FOLDER_BYTES_MAX);

            Sql.execute(target, "DROP TABLE notes; DROP TABLE millrace_sink_offsets");
            assertThat(terminal.start(copy).output(1))
                    .contains("a large copy does not keep them: read them again with --fresh");
        }
    }

    private void writeNotes() throws IOException {
        var random = new Random(1);
        byte[] note = new byte[3_000];
        try (Writer out = Files.newBufferedWriter(folder.resolve("notes.csv"))) {
            out.write("id,note\n");
            for (int id = 0; id < ROWS; id++) {
                random.nextBytes(note);
                out.write(id + ",\"first line\n" + Base64.getEncoder().encodeToString(note) + "\"\n");
            }
        }
    }

    private long logBytes() {
        return logBytes(folder.resolve("data").toFile());
    }

    /** Segments come and go meanwhile. */
    private static long logBytes(File file) {
        File[] children = file.listFiles();
        if (children == null) {
            return file.getName().contains(".log") ? file.length() : 0;
        }
        return Stream.of(children).mapToLong(LargeCopyIT::logBytes).sum();
    }
}
