package dev.millrace.cli.command;

import java.util.List;

/** The commands that show what a pipeline does, and that test and replay records. */
final class RecordCommands {
    private RecordCommands() {}

    static List<Command> all() {
        return List.of(
                new ExplainCommand(),
                new PreviewCommand(),
                new TestCommand(),
                new DlqListCommand(),
                new DlqShowCommand(),
                new DlqReplayCommand());
    }
}
