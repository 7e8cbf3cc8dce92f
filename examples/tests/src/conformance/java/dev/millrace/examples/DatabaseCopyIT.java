package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class DatabaseCopyIT {

    @Test
    void the_copy_has_all_tables_and_the_later_changes(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            Readme readme = Readme.of(terminal.resolve("examples/database-copy"));
            terminal.run(readme.command("bin/millrace run .*/shop"));

            Command pipeline = terminal.start(readme.command("bin/millrace run .*/database-copy"));
            pipeline.awaitOutput(readme.outputs().get(0));
            terminal.run(readme.command("bin/millrace run .*/shop --set .*"));
            pipeline.awaitOutput(readme.outputs().get(1));
            pipeline.stop();

            String shop = "jdbc:sqlite:" + terminal.resolve("data/shop.db");
            String copy = "jdbc:sqlite:" + terminal.resolve("data/database-copy/copy.db");
            for (String table : List.of("customers", "products", "orders")) {
                String query = "SELECT * FROM " + table + " ORDER BY 1";
                assertThat(Sql.rows(copy, query)).as(table).isNotEmpty().isEqualTo(Sql.rows(shop, query));
            }
        }
    }
}
