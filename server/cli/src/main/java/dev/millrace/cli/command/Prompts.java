package dev.millrace.cli.command;

import dev.millrace.server.TerminalText;
import dev.millrace.server.UserError;
import java.io.Console;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.cli.Option;

/** Asks the user at the terminal. */
public final class Prompts {

    private Prompts() {}

    /** Returns the terminal; empty in a script. Java 22 to 24 have a console without one, so the launcher decides. */
    public static Optional<Console> terminal() {
        return Boolean.getBoolean("millrace.terminal") ? Optional.ofNullable(System.console()) : Optional.empty();
    }

    public static Option yes() {
        return Command.flag("yes", "Don't ask first. Needed without a terminal.");
    }

    /**
     * Shows what a command destroys, and returns if the user agrees or has given {@link #yes}.
     *
     * @param action such as {@code remove user alice}
     */
    public static void confirm(Invocation invocation, List<String> details, String action) throws UsageException {
        if (invocation.has("yes")) {
            return;
        }
        Console terminal = terminal()
                .orElseThrow(
                        () -> new UsageException("no terminal to ask at: add --yes to " + action + ", or --dry-run"));
        details.forEach(invocation::progress);
        String answer = terminal.readLine("%s? [y/N] ", TerminalText.line(action));
        if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).matches("y|yes")) {
            throw new UserError("nothing is changed");
        }
    }
}
