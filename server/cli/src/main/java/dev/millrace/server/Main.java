package dev.millrace.server;

import dev.millrace.cli.main.Millrace;
import dev.millrace.connect.worker.supervision.HeapWatch;
import dev.millrace.server.assembly.HeapDeadline;
import dev.millrace.server.logging.StopHook;

/** The entry point of {@code millrace}. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) {
        StopHook.keepLoggingOpen();
        try {
            int status = Millrace.ofProcess().execute(arguments);
            if (status != 0 && HeapWatch.OF_PROCESS.isExhausted()) {
                // The JVM reports each thread that dies now. The line that names the heap must stay the last.
                System.err.close();
            }
            System.exit(status);
        } catch (OutOfMemoryError e) {
            HeapDeadline.haltNow(e);
        }
    }
}
