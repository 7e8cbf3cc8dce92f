package dev.millrace.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Notes each start of a Millrace process, since CI limits their number. A line has the test's class, a tab, and the command. */
final class ProcessStarts {

    private static final Path FILE = Path.of("target", "process-starts.txt");

    private final String test;

    /** Call this in the test's own thread, whose stack has the test's class. */
    ProcessStarts() {
        this.test = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(frame -> frame.getDeclaringClass().getNestHost())
                        .map(Class::getSimpleName)
                        .filter(name -> name.endsWith("IT"))
                        .findFirst())
                .orElse("unknown");
    }

    void note(String command) throws IOException {
        Files.writeString(FILE, test + "\t" + command + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
