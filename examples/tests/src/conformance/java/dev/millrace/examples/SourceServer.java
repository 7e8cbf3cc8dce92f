package dev.millrace.examples;

import java.io.IOException;
import java.nio.file.Path;

/** A database server with its log turned on, which a test restarts. */
interface SourceServer extends AutoCloseable {

    /** Returns the URL of its database. */
    String url();

    /** Stops the server, in order or as a power cut would, and waits for its next start. */
    void restart(boolean crash) throws IOException;

    @Override
    void close() throws IOException;

    /** Returns the programs that {@code .ci/run} has installed under a name. */
    static Path installed(String name) {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        return Path.of(cache, "millrace-ci", name, "bin");
    }
}
