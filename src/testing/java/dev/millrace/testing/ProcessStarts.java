package dev.millrace.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Notes each JVM that a test starts with one of Millrace's classes. A start costs seconds of CPU, so CI limits their number. */
public final class ProcessStarts {

    private static final Path FILE = Path.of("target", "process-starts.txt");

    private ProcessStarts() {}

    /** Starts a process, and notes it if it has a main class of Millrace. */
    public static Process start(ProcessBuilder builder) throws IOException {
        Optional<String> main = builder.command().stream()
                .filter(word -> word.startsWith("dev.millrace."))
                .findFirst();
        if (main.isPresent()) {
            note(main.get());
        }
        return builder.start();
    }

    /** Appends a line: the test's class, a tab, and the command. */
    public static void note(String command) throws IOException {
        Files.writeString(FILE, caller() + "\t" + command + "\n", CREATE, APPEND);
    }

    /** Returns the outermost of Millrace's classes on the stack. In a test's own thread, that is the test or its base class. */
    private static String caller() {
        List<String> classes = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(frame -> frame.getDeclaringClass().getNestHost())
                        .filter(type -> type.getName().startsWith("dev.millrace."))
                        .map(Class::getSimpleName)
                        .toList());
        return classes.get(classes.size() - 1);
    }
}
