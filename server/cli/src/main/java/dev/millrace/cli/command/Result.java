package dev.millrace.cli.command;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;

/**
 * The outcome of a command.
 *
 * @param json the value for {@code --output json}
 * @param lines the text form
 * @param status the exit status
 * @param problems those in the lines
 */
public record Result(Object json, List<String> lines, int status, List<Problem> problems) {

    public Result(Object json, List<String> lines, int status) {
        this(json, lines, status, List.of());
    }

    public Result(Object json, List<String> lines) {
        this(json, lines, 0);
    }

    /** Returns the result of a command that fails if any row has failed. */
    public static Result ofRows(Object json, List<String> lines, long failed) {
        return failed == 0
                ? new Result(json, lines)
                : new Result(json, lines, 1, List.of(Code.BAD_ROW.of("{} failed", failed)));
    }
}
