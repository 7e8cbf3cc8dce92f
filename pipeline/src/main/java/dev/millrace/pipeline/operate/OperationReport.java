package dev.millrace.pipeline.operate;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of an operation, or the plan of a dry run.
 *
 * @param summary lines without values of records
 * @param rows lines that may have such values: only an administrator sees them, and they are never stored
 * @param figures for programs, as JSON; without values of records
 * @param destroys what a user must agree to after this dry run, such as {@code delete 12 topics}; null if nothing
 */
public record OperationReport(
        boolean succeeded,
        List<String> summary,
        List<String> rows,
        Map<String, Object> figures,
        @Nullable String destroys) {

    /** The figure of a reload or recompute that lists the warnings of its summary. */
    public static final String WARNINGS = "warnings";

    public Collection<?> warnings() {
        return figures.get(WARNINGS) instanceof Collection<?> warnings ? warnings : List.of();
    }

    /** Returns the report as text. */
    public List<String> lines() {
        return Stream.concat(rows.stream(), summary.stream()).toList();
    }

    /** Returns the report with a further line in its summary. */
    public OperationReport with(String line) {
        return new OperationReport(
                succeeded, Stream.concat(summary.stream(), Stream.of(line)).toList(), rows, figures, destroys);
    }
}
