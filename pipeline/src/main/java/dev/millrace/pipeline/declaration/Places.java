package dev.millrace.pipeline.declaration;

import dev.millrace.rows.contract.problem.Term;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The lines of a file's keys.
 *
 * @param lines by the path of keys and list indexes
 * @param origins for each path that the short form has generated, the path that the user typed
 */
public record Places(Path file, Map<List<String>, Integer> lines, Map<List<String>, List<String>> origins) {

    public Places(Path file, Map<List<String>, Integer> lines) {
        this(file, lines, Map.of());
    }

    /** Returns the line of a path, or that of its nearest parent in the file. */
    public int line(List<String> path) {
        List<String> typed = origins.getOrDefault(path, path);
        Integer line = lines.get(typed);
        if (line != null) {
            return line;
        }
        return typed.isEmpty() ? 1 : line(typed.subList(0, typed.size() - 1));
    }

    /** Returns the place of a path as {@code file:line}. */
    public Term at(String... path) {
        return Term.line(file, line(List.of(path)));
    }

    /** Returns whether the file has a key. */
    public boolean has(String... path) {
        return lines.containsKey(List.of(path));
    }

    public Place place(String... path) {
        return new Place(this, List.of(path));
    }
}
