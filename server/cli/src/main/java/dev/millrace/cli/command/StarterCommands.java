package dev.millrace.cli.command;

import java.util.List;

/** The commands for first steps: they need neither a server nor a pipeline file. */
final class StarterCommands {

    private StarterCommands() {}

    static List<Command> all() {
        return List.of(new CopyCommand(), new InitCommand(), new PluginInstallCommand(), new PluginListCommand());
    }
}
