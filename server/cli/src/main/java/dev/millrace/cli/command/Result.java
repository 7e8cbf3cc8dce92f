package dev.millrace.cli.command;

import java.util.List;

/**
 * The outcome of a command.
 *
 * @param json the value for {@code --output json}
 * @param lines the text form
 * @param status the exit status
 */
public record Result(Object json, List<String> lines, int status) {
    public Result(Object json, List<String> lines) {
        this(json, lines, 0);
    }
}
