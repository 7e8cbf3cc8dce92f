package dev.millrace.pipeline.declaration;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The lines of a file's keys.
 *
 * @param lines by the path of keys and list indexes
 */
public record Places(Path file, Map<List<String>, Integer> lines) {
    /** Returns the line of a path, or that of its nearest parent in the file. */
    public int line(List<String> path) {
        Integer line = lines.get(path);
        if (line != null) {
            return line;
        }
        return path.isEmpty() ? 1 : line(path.subList(0, path.size() - 1));
    }

    /** Returns the place of a path as {@code file:line}. */
    public String at(String... path) {
        return file + ":" + line(List.of(path));
    }
}
