package dev.millrace.connector.jdbc.duckdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;

/** Makes URLs that a test can open beside a connector. All connections of a process to one file need the same settings. */
public final class DuckDbFiles {
    private DuckDbFiles() {}

    public static String newDatabase() {
        try {
            Path folder = Files.createTempDirectory("millrace");
            Path file = folder.resolve("test.duckdb");
            folder.toFile().deleteOnExit();
            file.toFile().deleteOnExit();
            var url = new StringJoiner(";").add(DuckDbDialect.PREFIX + file);
            DuckDbDialect.DEFAULTS.forEach((name, value) -> url.add(name + "=" + value));
            return url.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
