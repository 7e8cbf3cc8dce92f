package dev.millrace.pipeline.declaration;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.sql.plan.SqlFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query of a job, or its views.
 *
 * @param file has the text; or the folder with its files
 * @param firstLine of the text in that file
 * @param keepsLines false if YAML has folded the lines of the text
 * @param checks empty except in the job of the pipeline's checks, whose own text is only for people
 */
public record Sql(String text, Path file, int firstLine, boolean keepsLines, Options options, Map<String, Sql> checks) {

    /**
     * The other keys of the job or check. Lengths of time are as the user typed them, and null if they are absent.
     *
     * @param outputs names or patterns of the views that get a topic; empty without that key
     * @param partitions of the state
     * @param onlyWarns whether the rows of a check are a warning, and no trouble
     */
    public record Options(
            @Nullable String grace,
            @Nullable String idle,
            @Nullable String tick,
            List<String> outputs,
            int partitions,
            boolean onlyWarns) {

        static Options ofCheck(boolean onlyWarns) {
            return new Options(null, null, null, List.of(), 1, onlyWarns);
        }

        static Options of(Entry job, int parallelism) {
            return new Options(
                    job.get("grace").word(),
                    job.get("idle").word(),
                    job.get("tick").word(),
                    job.get("outputs").names(),
                    partitionsIn(job.get("settings"), parallelism),
                    false);
        }
    }

    static final String PARTITIONS = "partitions";
    private static final int PARTITIONS_MAX = 1_000;
    private static final Pattern FILE_NAME = Pattern.compile("(?i)(?!(select|with|create|table)\\s).*\\.sql");

    private static final Pattern FOLDER_NAME =
            Pattern.compile("(?i)[\\p{L}\\w./-]+|(?!(select|with|create|table)\\b).*[^*]/");

    /** Reads the keys of a job that has {@code sql}. */
    static Sql of(Entry job, Function<String, Path> files, Map<String, String> variables, int parallelism) {
        requireOnly("sql", job);
        return of(job.get("sql"), files, variables, Options.of(job, parallelism));
    }

    /** Refuses a job that has the key of another kind too. */
    static void requireOnly(String kind, Entry job) {
        for (String key : List.of("sql", "source", "class")) {
            if (!key.equals(kind) && !job.get(key).isAbsent()) {
                throw job.get(key).place().error(kind + " is set too: remove one of them");
            }
        }
    }

    /** Reads the section {@code checks}. */
    static Map<String, Sql> checksIn(Entry section, Function<String, Path> files, Map<String, String> variables) {
        Map<String, Sql> checks = new TreeMap<>();
        for (Entry check : section.entries("{negative_stock: SELECT * FROM stock WHERE count < 0}")) {
            TopicNames.requirePart(check.name(), Text.of(check.place().at(), ": checks: '" + check.name() + "'"));
            Entry query =
                    check.node().isObject() ? check.with(PipelineKeys.CHECK).get("sql") : check;
            var options = Options.ofCheck(Boolean.TRUE.equals(check.get("warn").flag()));
            checks.put(check.name(), of(query, files, variables, options));
        }
        return checks;
    }

    /** Returns the query of the job that computes some checks. */
    public static Sql ofChecks(Map<String, Sql> checks, Places places) {
        String text = checks.entrySet().stream()
                .map(check ->
                        "-- " + check.getKey() + "\n" + check.getValue().text().strip())
                .collect(Collectors.joining("\n"));
        return new Sql(
                text, places.file(), places.line(List.of(Pipeline.CHECKS)), false, Options.ofCheck(false), checks);
    }

    private static Sql of(Entry sql, Function<String, Path> files, Map<String, String> variables, Options options) {
        String text = sql.requiredText("write a query, or name a .sql file");
        boolean isFile = FILE_NAME.matcher(text.strip()).matches();
        if (isFile || FOLDER_NAME.matcher(text.strip()).matches()) {
            Path file = files.apply(text.strip());
            if (isFile ? !Files.isRegularFile(file) : !Files.isDirectory(file)) {
                throw sql.place().error((isFile ? "no file " : "no folder ") + file + ": correct the name");
            }
            Path shown = sql.place().places().file().resolveSibling(text.strip());
            return new Sql(
                    Variables.fill(isFile ? TextFile.read(file) : textOf(file, sql.place()), variables, sql.place()),
                    shown,
                    1,
                    true,
                    options,
                    Map.of());
        }
        Place block = sql.place().child(YamlFile.LITERAL_TEXT);
        Places places = block.places();
        return new Sql(text, places.file(), places.line(block.path()), block.exists(), options, Map.of());
    }

    /** Joins the .sql files of a folder and of those below it. They are sorted by name, so that moving one keeps the plan. */
    private static String textOf(Path folder, Place place) {
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            String text = all.filter(Files::isRegularFile)
                    .map(folder::relativize)
                    .filter(file ->
                            file.toString().toLowerCase(Locale.ROOT).endsWith(".sql") && !("/" + file).contains("/."))
                    .sorted(Comparator.comparing(Path::getFileName).thenComparing(Comparator.naturalOrder()))
                    .map(file -> SqlFile.write(file.toString(), TextFile.read(folder.resolve(file))))
                    .collect(Collectors.joining());
            if (text.isEmpty()) {
                throw place.error("no .sql file in " + folder + ": add one for each view");
            }
            return text;
        } catch (IOException | UncheckedIOException e) {
            throw new PipelineException(folder + ": can't be read (" + e.getMessage() + "): check its permissions", e);
        }
    }

    private static int partitionsIn(Entry settings, int parallelism) {
        for (String name : settings.settings().keySet()) {
            if (!name.equals(PARTITIONS)) {
                throw settings.get(name)
                        .place()
                        .error("a query takes only the setting " + PARTITIONS + ": use a variable instead");
            }
        }
        Long partitions = settings.get(PARTITIONS).positive(PARTITIONS_MAX);
        return partitions == null ? parallelism : partitions.intValue();
    }

    /** Returns whether only the workers read the results, as with checks. No sink and no other job does. */
    public boolean hasPrivateResults() {
        return !checks.isEmpty();
    }

    public Sql withOutputs(List<String> outputs) {
        var other = new Options(options.grace, options.idle, options.tick, outputs, options.partitions, false);
        return new Sql(text, file, firstLine, keepsLines, other, checks);
    }

    /** Returns the views that are seeds of dbt. */
    public List<String> seeds() {
        return SqlFile.split(text).stream()
                .filter(part -> part.relation() != null && !part.path().endsWith(".sql"))
                .map(SqlFile::view)
                .toList();
    }

    /** Returns the model or seed of dbt that has a line of the text, such as {@code model orders}. */
    public Optional<String> nodeAt(int line) {
        return partAt(line)
                .filter(part -> part.relation() != null)
                .map(part -> (part.path().endsWith(".sql") ? "model " : "seed ") + part.view());
    }

    private Optional<SqlFile> partAt(int line) {
        return SqlFile.split(text).stream()
                .filter(part -> part.firstLine() <= line)
                .reduce((earlier, later) -> later);
    }

    /**
     * Returns a place as {@code file:line}.
     *
     * @param line in the text, from 1; 0 if it is not known
     */
    public Term at(int line) {
        return partAt(line)
                .filter(_ -> Files.isDirectory(file))
                .map(part -> Term.line(file.resolve(part.path()).normalize(), line - part.firstLine() + 1))
                .orElseGet(() -> Term.line(file, keepsLines && line > 0 ? firstLine + line - 1 : firstLine));
    }
}
