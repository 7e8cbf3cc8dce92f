package dev.millrace.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folders of the suites. */
final class Folders {

    static final Path ROOT = Path.of(System.getProperty("millrace.root"));
    static final Path SOURCES = ROOT.resolve("server/src/connect-suites");
    static final Path OUT = ROOT.resolve("server/target/connect-suites");

    private Folders() {}

    /** Returns a folder that lasts until the next run. */
    static Path scratch(String name) throws IOException {
        return Files.createDirectories(OUT.resolve("run").resolve(name));
    }
}
