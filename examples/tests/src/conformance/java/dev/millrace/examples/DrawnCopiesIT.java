package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.millrace.examples.End.Day;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Copies drawn tables to all kinds of end, from a {@link Sample} of the kinds. -Dseed draws others. */
@Tag("long")
class DrawnCopiesIT {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int TABLES = 5;

    @TempDir
    static Path folder;

    private static Terminal terminal;
    private static ElasticsearchNode node;

    @BeforeAll
    static void start() throws IOException, ClassNotFoundException {
        node = new ElasticsearchNode(folder);
        terminal = new Terminal(folder);
        node.awaitStart();
    }

    @AfterAll
    static void close() throws IOException {
        node.close();
        terminal.close();
    }

    static List<End.Kind> sources() {
        return Sample.of(3, EnumSet.allOf(End.Kind.class));
    }

    static List<String> growingSources() {
        return Sample.of(1, List.of("POSTGRESQL", "MYSQL", "PARQUET", "CSV", "JSONL"));
    }

    static List<String> mirroredSources() {
        return Sample.of(1, List.of("CSV", "PARQUET", "POSTGRESQL", "MARIADB", "ELASTICSEARCH"));
    }

    @ParameterizedTest
    @MethodSource("sources")
    void each_target_has_the_rows_of_the_source(End.Kind kind, @TempDir Path ends) throws IOException, SQLException {
        Random random = new Random(SEED * End.Kind.values().length + kind.ordinal());
        End source = End.create(kind, ends.resolve("source"), node);
        List<DrawnTable> tables = fill(source, Day.ONLY, false, random);
        for (Copy copy : copies(source, tables, EnumSet.allOf(End.Kind.class), ends)) {
            copy.assertRun("", DrawnTable::rows);
        }
    }

    /** A folder gets further files. A database gets wider tables, which are read again. The mapping of an index can't grow. */
    @ParameterizedTest
    @MethodSource("growingSources")
    void each_target_grows_for_the_rows_of_a_second_day(End.Kind kind, @TempDir Path ends)
            throws IOException, SQLException {
        Random random = new Random(-SEED * End.Kind.values().length - kind.ordinal());
        End source = End.create(kind, ends.resolve("source"), node);
        List<DrawnTable> tables = fill(source, Day.FIRST, source.isDatabase(), random);
        List<Copy> copies = copies(source, tables, EnumSet.complementOf(EnumSet.of(End.Kind.ELASTICSEARCH)), ends);
        for (Copy copy : copies) {
            copy.assertRun("", table -> table.half(false));
        }

        for (DrawnTable table : tables) {
            source.write(table, Day.SECOND, random);
        }

        for (Copy copy : copies) {
            copy.assertRun(source.isDatabase() ? " --fresh" : "", DrawnTable::rows);
        }
    }

    /** An index gets the rows of an index only, whose types stay. */
    @ParameterizedTest
    @MethodSource("mirroredSources")
    void each_target_of_a_mirror_follows_changed_rows_and_types(End.Kind kind, @TempDir Path ends)
            throws IOException, SQLException {
        Random random = new Random(SEED * 1_000 + kind.ordinal());
        End source = End.create(kind, ends.resolve("source"), node);
        List<DrawnTable> tables = fill(source, Day.FIRST, false, random);
        Copy copy = Copy.of(
                source,
                tables,
                EnumSet.range(End.Kind.POSTGRESQL, kind == End.Kind.ELASTICSEARCH ? kind : End.Kind.JSONL),
                ends);
        Files.writeString(
                copy.file(), Files.readString(copy.file()).replaceAll("(?m)^  (shop|t\\d): \\{", "$0mirror: true, "));
        copy.assertRun("", table -> table.half(false));

        Map<DrawnTable, DrawnTable> changed = new HashMap<>();
        for (DrawnTable table : tables) {
            changed.put(table, table.changed(random));
            source.replace(changed.get(table), random);
        }

        copy.assertRun("", table -> changed.get(table).rows());
    }

    /** SQLite and JSON Lines keep the type of each value only for readers of their own kind. */
    private static List<Copy> copies(End source, List<DrawnTable> tables, Set<End.Kind> kinds, Path ends)
            throws IOException {
        if (source.kind() != End.Kind.SQLITE && source.kind() != End.Kind.JSONL) {
            return List.of(Copy.of(source, tables, kinds, ends));
        }
        EnumSet<End.Kind> own = EnumSet.of(source.kind());
        kinds.removeAll(own);
        return List.of(
                Copy.of(source, tables, own, Files.createDirectory(ends.resolve("alone"))),
                Copy.of(source, tables, kinds, ends));
    }

    private record Copy(End source, List<DrawnTable> tables, List<End> targets, Path file) {

        static Copy of(End source, List<DrawnTable> tables, Set<End.Kind> kinds, Path ends) throws IOException {
            List<End> targets = new ArrayList<>();
            StringBuilder pipeline =
                    new StringBuilder("name: drawn\nsources:\n" + source.asSources(tables) + "sinks:\n");
            for (End.Kind kind : kinds) {
                End target = End.create(kind, ends.resolve(kind.name()), node);
                targets.add(target);
                pipeline.append("  to" + kind.ordinal() + ": " + target.asSink() + "\n");
            }
            return new Copy(source, tables, targets, Files.writeString(ends.resolve("pipeline.yaml"), pipeline));
        }

        void assertRun(String flags, Function<DrawnTable, List<List<String>>> rows) throws IOException {
            String output = terminal.run(
                    "bin/millrace run " + file + " --data " + file.resolveSibling("data") + " --verify" + flags);
            System.out.println(output);
            assertAll(
                    "seed " + SEED,
                    targets.stream()
                            .flatMap(target -> tables.stream()
                                    .map(table -> () -> assertThat(table.meanings(target.read(table)))
                                            .as(
                                                    "%s to %s, %s %s",
                                                    source.kind(), target.kind(), table.name(), table.columns())
                                            .isEqualTo(table.meanings(rows.apply(table))))));
        }
    }

    /** An empty file of JSON Lines has no columns. A table without a key that is read again arrives twice. */
    private static List<DrawnTable> fill(End source, Day day, boolean needsKeys, Random random)
            throws IOException, SQLException {
        List<DrawnTable> tables = new ArrayList<>();
        for (DrawnTable drawn : DrawnTable.draw(random, TABLES, needsKeys)) {
            boolean inherits = source.kind() == End.Kind.POSTGRESQL && tables.size() == 1 && day == Day.ONLY;
            DrawnTable table = drawn.named(
                    source.kind().hasSchemas() && !inherits ? drawn.schema() : "",
                    source.isDatabase() ? drawn.name() : source.plainName(tables.size()));
            if (inherits) {
                tables.add(table);
                tables.add(source.addParent(table, random));
            } else if (source.kind() != End.Kind.JSONL || !table.rows().isEmpty()) {
                source.write(table, day, random);
                tables.add(table);
            }
        }
        return tables;
    }
}
