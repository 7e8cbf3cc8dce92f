package dev.millrace.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.command.Environment;
import dev.millrace.cli.main.Millrace;
import dev.millrace.server.logging.Logs;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs commands in the test's JVM, where their classes are loaded and compiled already. They have the plugins of the {@link Installation}. */
final class InProcess {

    /** A word whose meaning needs no shell: it has quotes, but no variables, globs or operators. */
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"$`\\\\]*\"|[^\\s'\"$`\\\\*?|&;<>()])++");

    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
    private static final Pattern REDIRECTED_ERRORS = Pattern.compile("(.*) 2>>(\\S+)");

    private final Path realFolder;

    /** Leads from the JVM's working folder to the commands' one. A path that a command keeps relative begins with it. */
    private final Path relativeFolder;

    InProcess(Path folder) throws IOException {
        this.realFolder = folder.toRealPath();
        this.relativeFolder = Path.of("").toRealPath().relativize(realFolder);
    }

    /** Runs {@code millrace} for a server, requires the status, and returns the output. Paths must be absolute. */
    static String run(int status, String arguments) {
        var out = new StringWriter();
        int ended = new Millrace(new PrintWriter(out), new PrintWriter(out)).execute(words(arguments));
        assertThat(ended).as("%s: %s", arguments, out).isEqualTo(status);
        return out.toString();
    }

    /**
     * Runs {@code millrace} in the folder, requires the status, and returns the output that a process would have, with its log lines.
     *
     * @param arguments may end with {@code 2>>FILE}
     * @param log gets the output
     */
    String run(int status, String arguments, Map<String, String> variables, Path log) throws IOException {
        Matcher redirected = REDIRECTED_ERRORS.matcher(arguments);
        Path errors = redirected.matches() ? realFolder.resolve(redirected.group(2)) : log;
        String[] words = words(redirected.matches() ? redirected.group(1) : arguments);
        int ended;
        try (var out = appendingTo(log);
                var err = appendingTo(errors)) {
            ended = execute(words, new Environment(relativeFolder, Map.copyOf(variables)), out, err);
        }
        String printed = printed(log);
        assertThat(ended)
                .as("%s: %s%s", arguments, printed, errors.equals(log) ? "" : printed(errors))
                .isEqualTo(status);
        return printed;
    }

    private static PrintStream appendingTo(Path file) throws IOException {
        return new PrintStream(new FileOutputStream(file.toFile(), true), true, UTF_8);
    }

    /** Runs one command at a time, since each takes over the JVM's standard error and its logging. */
    private static synchronized int execute(String[] words, Environment environment, PrintStream out, PrintStream err) {
        PrintStream ofTests = System.err;
        System.setErr(err);
        try {
            return new Millrace(new PrintWriter(out, true, UTF_8), new PrintWriter(err, true, UTF_8), environment)
                    .execute(words);
        } finally {
            System.setErr(ofTests);
            Logs.toStandardError();
        }
    }

    private String printed(Path log) throws IOException {
        return Files.readString(log)
                .replace(relativeFolder.toAbsolutePath().toString(), realFolder.toString())
                .replace(relativeFolder + "/", "");
    }

    private static String[] words(String line) {
        assertThat(WORD.matcher(line).replaceAll(""))
                .as("the part of '%s' that needs a shell", line)
                .isBlank();
        return WORD.matcher(line)
                .results()
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
                .toArray(String[]::new);
    }
}
