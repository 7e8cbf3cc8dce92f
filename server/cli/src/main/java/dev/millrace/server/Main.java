package dev.millrace.server;

import dev.millrace.cli.main.Millrace;
import dev.millrace.server.assembly.HeapDeadline;
import dev.millrace.server.logging.StopHook;

/** The entry point of {@code millrace}. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) {
        StopHook.keepLoggingOpen();
        try {
            System.exit(Millrace.ofProcess().execute(arguments));
        } catch (OutOfMemoryError e) {
            HeapDeadline.haltNow(e);
        }
    }
}
