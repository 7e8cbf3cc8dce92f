package dev.millrace.cli;

/** Writes the arguments of commands that the user can paste into a shell. */
public final class ShellText {

    private ShellText() {}

    public static String quote(String path) {
        return word(path.startsWith("-") ? "./" + path : path);
    }

    /** Quotes any text as one word. */
    public static String word(String text) {
        return text.matches("[\\p{L}\\p{N}_./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
