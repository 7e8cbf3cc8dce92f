package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import java.util.List;

/**
 * A line of the help: a user's task and its commands.
 *
 * @param section the heading that adjacent tasks share
 */
record Task(String section, String purpose, List<Command> commands) {

    static Task of(String section, String purpose, Command... commands) {
        return new Task(section, purpose, List.of(commands));
    }
}
