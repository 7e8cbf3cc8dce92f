package dev.millrace.cli.survey;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The whole screen of a terminal. It is restored at the close, and when a signal ends the process. Java can't set a terminal's
 * modes, so {@code stty} does. Any thread.
 */
public final class Terminal implements AutoCloseable {
    /** The alternate screen, without the cursor and without wrapping. */
    private static final String ENTER = "\033[?1049h\033[?25l\033[?7l";

    private static final String LEAVE = "\033[?7h\033[?25h\033[?1049l";
    private static final Size USUAL = new Size(80, 24);

    /** A size in characters. */
    public record Size(int columns, int rows) {}

    private final PrintWriter out;
    private final Thread hook = new Thread(this::restore, "terminal-restore");

    /** Empty if standard input is no terminal. There are no keys then, and Ctrl-C ends the view. */
    private final Optional<String> modes = stty(Redirect.INHERIT, "-g");

    private boolean restored;

    public Terminal(PrintWriter out) {
        this.out = out;
        Runtime.getRuntime().addShutdownHook(hook);
        // A suspended process would leave the shell on this screen.
        modes.ifPresent(saved -> stty(Redirect.INHERIT, "-icanon", "-echo", "min", "1", "susp", "undef"));
        write(ENTER);
    }

    public Size size() {
        return stty(modes.isPresent() ? Redirect.INHERIT : Redirect.from(new File("/dev/tty")), "size")
                .filter(size -> size.matches("[1-9]\\d{0,4} [1-9]\\d{0,4}"))
                .map(size -> size.split(" "))
                .map(size -> new Size(Integer.parseInt(size[1]), Integer.parseInt(size[0])))
                .orElse(USUAL);
    }

    /** Replaces the screen's lines, without the flicker of clearing it. */
    public void draw(List<String> lines) {
        write("\033[H\033[2K" + String.join("\r\n\033[2K", lines) + "\033[J");
    }

    /** Returns whether the user has typed q. Never waits. */
    public boolean wantsToQuit() {
        try {
            while (modes.isPresent() && System.in.available() > 0) {
                if (Character.toLowerCase(System.in.read()) == 'q') {
                    return true;
                }
            }
            return out.checkError();
        } catch (IOException e) {
            return true; // The terminal is gone.
        }
    }

    private synchronized void write(String text) {
        if (!restored) {
            out.print(text);
            out.flush();
        }
    }

    private synchronized void restore() {
        if (!restored) {
            write(LEAVE);
            restored = true;
            modes.ifPresent(saved -> stty(Redirect.INHERIT, saved));
        }
    }

    /** Returns the output; empty without {@code stty} or without a terminal. */
    private static Optional<String> stty(Redirect input, String... arguments) {
        try {
            Process stty = new ProcessBuilder(Stream.concat(Stream.of("stty"), Stream.of(arguments))
                            .toList())
                    .redirectInput(input)
                    .redirectError(Redirect.DISCARD)
                    .start();
            String output = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            return stty.onExit().join().exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        restore();
    }
}
