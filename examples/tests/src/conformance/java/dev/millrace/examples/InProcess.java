package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.main.Millrace;
import dev.millrace.connect.plugin.Plugins;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.IntSupplier;

/**
 * Runs commands for a server in the test's JVM, where their classes are loaded already. Only {@code apply} has plugins here, so a command that decodes
 * Avro needs a {@link Terminal}.
 */
final class InProcess {

    private InProcess() {}

    /** Runs {@code millrace} with the words of a line, requires the status, and returns the output. Paths must be absolute. */
    static String run(int status, String line) {
        var out = new StringWriter();
        IntSupplier command = () -> new Millrace(new PrintWriter(out), new PrintWriter(out)).execute(line.split(" "));
        int ended = line.startsWith("apply ") ? withPlugins(command) : command.getAsInt();
        assertThat(ended).as("%s: %s", line, out).isEqualTo(status);
        return out.toString();
    }

    private static synchronized int withPlugins(IntSupplier command) {
        String before = System.setProperty(Plugins.BUNDLED, BuiltCheckout.PLUGIN_PATH);
        try {
            return command.getAsInt();
        } finally {
            System.getProperties().compute(Plugins.BUNDLED, (name, own) -> before);
        }
    }
}
