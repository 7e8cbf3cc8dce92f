package dev.millrace.examples;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run whose heap is too small ends, and names the heap. */
@Tag("long")
class FullHeapIT {
    private static final List<Long> IDS = LongStream.range(0, 200).boxed().toList();

    /** Keeps a megabyte for each row. A job's threads are replaced without a limit, so only the heap's watch ends its run. */
    private static final String JOB = """
            import dev.millrace.streams.*;
            import java.util.*;

            public class Hoard implements Job {
                record Row(long id) {}

                static final List<byte[]> KEPT = new ArrayList<>();

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    builder.stream("rows", Row.class).peek((key, row) -> KEPT.add(new byte[1 << 20])).to("kept");
                    return builder.build();
                }
            }
            """;

    private static final String PIPELINE = """
            name: hoard
            sources:
              rows: {path: rows.csv}
            jobs:
              hoard: {source: Hoard.java}
            sinks:
              report: {url: "jdbc:sqlite:report.db", from: [kept]}
            """;

    @Test
    void its_last_line_names_the_heap_and_a_run_with_a_larger_one_loses_and_doubles_nothing(@TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("Hoard.java"), JOB);
        Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE);
        Files.writeString(
                folder.resolve("rows.csv"), IDS.stream().map(String::valueOf).collect(joining("\n", "id\n", "\n")));
        try (var terminal = new Terminal(folder)) {
            terminal.export("MILLRACE_HEAP", "96m");
            Command small = terminal.start("bin/millrace run pipeline.yaml");
            await().atMost(Duration.ofMinutes(4)).until(() -> !small.process().isAlive());

            assertThat(small.process().exitValue()).as(small.printed()).isNotZero();
            assertThat(small.printed().lines().toList())
                    .last()
                    .asString()
                    .startsWith("millrace: ")
                    .contains("out of memory", "MILLRACE_HEAP");

            terminal.export("MILLRACE_HEAP", "512m");
            terminal.launch("bin/millrace run pipeline.yaml");
        }

        List<Long> kept = Sql.on("jdbc:sqlite:" + folder.resolve("report.db"))
                .withHandle(handle -> handle.createQuery("SELECT id FROM kept ORDER BY id")
                        .mapTo(Long.class)
                        .list());
        assertThat(kept).isEqualTo(IDS);
    }
}
