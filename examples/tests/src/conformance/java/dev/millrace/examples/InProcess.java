package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.main.Millrace;
import java.io.PrintWriter;
import java.io.StringWriter;

/**
 * Runs commands for a server in the test's JVM, where their classes are loaded already. They have no plugins here, so a command that decodes
 * Avro needs a {@link Terminal}.
 */
final class InProcess {

    private InProcess() {}

    /** Runs {@code millrace} with the words of a line, requires the status, and returns the output. Paths must be absolute. */
    static String run(int status, String line) {
        var out = new StringWriter();
        int ended = new Millrace(new PrintWriter(out), new PrintWriter(out)).execute(line.split(" "));
        assertThat(ended).as("%s: %s", line, out).isEqualTo(status);
        return out.toString();
    }
}
