package dev.millrace.cli.command.pipeline;

/** Writes the arguments of commands that the user can paste into a shell. */
final class ShellText {

    private ShellText() {}

    static String quote(String path) {
        String argument = path.startsWith("-") ? "./" + path : path;
        return argument.matches("[\\p{L}\\p{N}_./+-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
