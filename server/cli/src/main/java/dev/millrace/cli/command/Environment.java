package dev.millrace.cli.command;

import java.nio.file.Path;
import java.util.Map;

/**
 * The working folder and the environment variables of a command. They apply to the command line; servers and plugins use those of the process.
 *
 * @param folder the start of relative paths. Messages show it as a part of those paths.
 */
public record Environment(Path folder, Map<String, String> variables) {

    public static Environment ofProcess() {
        return new Environment(Path.of(""), System.getenv());
    }
}
