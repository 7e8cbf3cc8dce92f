package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class IcebergLakeIT {

    @Test
    void the_tables_follow_their_file_and_a_changed_query(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            Readme readme = Readme.of(terminal.resolve("examples/iceberg-lake"));
            String run = readme.command("bin/millrace run .*");
            terminal.run(readme.command("cp .*"));
            assertThat(terminal.run(run)).contains(readme.outputs().get(0)).doesNotContain("warning");

            edit(terminal.resolve("iceberg-lake/orders.csv"), ".*Japan.*\n", "");
            assertThat(terminal.run(run)).contains(readme.outputs().get(1));

            edit(terminal.resolve("iceberg-lake/pipeline.yaml"), "country", "placed");
            terminal.run("bin/millrace recompute ./iceberg-lake --yes");
            assertThat(terminal.run(run)).contains("iceberg-lake-lake: 4 rows in 2 tables, no difference");
        }
    }

    private static void edit(Path file, String regex, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replaceAll(regex, replacement));
    }
}
