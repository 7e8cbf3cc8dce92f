package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Copies drawn tables from each kind of end to all kinds. -Dseed draws others. */
@Tag("long")
class DrawnCopiesIT {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int TABLES = 5;

    @TempDir
    static Path folder;

    private static Terminal terminal;

    @BeforeAll
    static void unpack() throws IOException {
        terminal = new Terminal(folder);
    }

    @AfterAll
    static void close() throws IOException {
        terminal.close();
    }

    @ParameterizedTest
    @EnumSource(End.Kind.class)
    void each_target_has_the_rows_of_the_source(End.Kind kind, @TempDir Path ends) throws IOException, SQLException {
        Random random = new Random(SEED * End.Kind.values().length + kind.ordinal());
        End source = End.create(kind, ends.resolve("source"));
        List<DrawnTable> tables = fill(source, random);
        // These two keep the type of each value only for readers of their own kind.
        boolean isAlone = kind == End.Kind.SQLITE || kind == End.Kind.JSONL;
        if (isAlone) {
            assertCopies(source, tables, EnumSet.of(kind), Files.createDirectory(ends.resolve("alone")));
        }
        assertCopies(
                source, tables, isAlone ? EnumSet.complementOf(EnumSet.of(kind)) : EnumSet.allOf(End.Kind.class), ends);
    }

    private static void assertCopies(End source, List<DrawnTable> tables, Set<End.Kind> kinds, Path ends)
            throws IOException, SQLException {
        List<End> targets = new ArrayList<>();
        StringBuilder pipeline = new StringBuilder("name: drawn\nsources:\n" + source.asSources(tables) + "sinks:\n");
        for (End.Kind kind : kinds) {
            End target = End.create(kind, ends.resolve(kind.name()));
            targets.add(target);
            pipeline.append("  to" + kind.ordinal() + ": " + target.asSink() + "\n");
        }
        Path file = Files.writeString(ends.resolve("pipeline.yaml"), pipeline);

        String output = terminal.run("bin/millrace run " + file + " --data " + ends.resolve("data"));

        for (End target : targets) {
            for (DrawnTable table : tables) {
                assertThat(table.meanings(target.read(table)))
                        .as(
                                "seed %d, %s to %s, %s %s:%n%s",
                                SEED, source.kind(), target.kind(), table.name(), table.columns(), output)
                        .isEqualTo(table.meanings(table.rows()));
            }
        }
    }

    /** An empty file of JSON Lines has no columns, and the name of a source is plain. */
    private static List<DrawnTable> fill(End source, Random random) throws IOException, SQLException {
        List<DrawnTable> tables = new ArrayList<>();
        for (DrawnTable drawn : DrawnTable.draw(random, TABLES)) {
            DrawnTable table = source.isDatabase() ? drawn : drawn.named("t" + tables.size());
            if (source.kind() == End.Kind.POSTGRESQL && tables.size() == 1) {
                tables.add(table);
                tables.add(source.addParent(table, random));
            } else if (source.kind() != End.Kind.JSONL || !table.rows().isEmpty()) {
                source.write(table, random);
                tables.add(table);
            }
        }
        return tables;
    }
}
