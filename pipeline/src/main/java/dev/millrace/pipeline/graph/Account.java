package dev.millrace.pipeline.graph;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The records of one connector or job in one run.
 *
 * @param written accepted by a topic or a sink's connector
 * @param filtered dropped on purpose: by a transform, or by a job as late, unmatched or invalid
 * @param setAside failed and skipped, with or without a dead letter
 * @param problems its warnings and notes
 * @param late the filtered records of a job whose windows were closed
 * @param unmatched the filtered records of a job for which an inner join found no partner
 * @param emptyTables the tables without rows that a source or sink has passed on
 */
public record Account(
        String name,
        Kind kind,
        long read,
        long written,
        long filtered,
        long setAside,
        List<Problem> problems,
        long late,
        long unmatched,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long emptyTables) {

    /** In the order of the records' way. */
    public enum Kind {
        SOURCE,
        JOB,
        SINK;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the figure that shows the part's progress. */
    public long progress() {
        return kind == Kind.SINK ? written : read;
    }

    /** Returns the word for {@link #progress}. */
    public String verb() {
        return switch (kind) {
            case SOURCE -> "read";
            case JOB -> "processed";
            case SINK -> "written";
        };
    }

    @JsonProperty
    public List<String> warnings() {
        return problems.stream()
                .filter(problem -> !problem.note())
                .map(Problem::toString)
                .toList();
    }

    public Account withWarnings(List<String> more) {
        Stream<Problem> added =
                more.stream().map(line -> Problem.of(Code.OTHER, line).asWarning());
        List<Problem> all = Stream.concat(problems.stream(), added).toList();
        return new Account(name, kind, read, written, filtered, setAside, all, late, unmatched, emptyTables);
    }
}
