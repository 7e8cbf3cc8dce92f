package dev.millrace.pipeline.declaration;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;

/**
 * A key of a file, which may be absent.
 *
 * @param path the keys and list indexes that lead to it
 */
public record Place(Places places, List<String> path) {

    public Place child(String key) {
        return new Place(places, YamlFile.with(path, key));
    }

    public boolean exists() {
        return places.lines().containsKey(path);
    }

    /** Returns the last key of the path. */
    public String name() {
        return path.get(path.size() - 1);
    }

    /** Returns the place as {@code file:line}. */
    public Term at() {
        return Term.line(places.file(), places.line(path));
    }

    public Term key() {
        return Term.key(toString()).as(toString());
    }

    /** Returns the exception for a mistake here. Its parts have the cause and the remedy. */
    public PipelineException error(Object... text) {
        // A connector's problem keeps its code: an unreachable database is no mistake of the file.
        Code code = text[text.length - 1] instanceof Problem cause ? cause.code() : Code.INVALID_PIPELINE;
        return new PipelineException(
                Problem.of(code, at(), ": ", key(), ": ", Text.of(text)).about(key()));
    }

    /** Returns the keys with dots. The line tells the items of a list apart. */
    @Override
    public String toString() {
        boolean isItem = path.size() > 1 && name().matches("[0-9]+");
        return String.join(".", isItem ? path.subList(0, path.size() - 1) : path);
    }
}
