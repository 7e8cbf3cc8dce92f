package dev.millrace.connector.jdbc;

import dev.millrace.connector.jdbc.duckdb.DuckDbFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** The kinds of databases that tests run on. */
enum TestDatabase {
    H2 {
        @Override
        String newDatabase() {
            return "jdbc:h2:mem:test" + COUNT.incrementAndGet();
        }
    },
    SQLITE {
        @Override
        String newDatabase() {
            try {
                Path file = Files.createTempFile("millrace", ".sqlite");
                file.toFile().deleteOnExit();
                return "jdbc:sqlite:" + file;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    },
    DUCKDB {
        @Override
        String newDatabase() {
            return DuckDbFiles.newDatabase();
        }
    },
    POSTGRESQL {
        @Override
        String newDatabase() {
            return PostgresServer.newDatabase();
        }
    },
    MARIADB {
        @Override
        String newDatabase() {
            return MariaDbServer.newDatabase();
        }
    };

    private static final AtomicInteger COUNT = new AtomicInteger();

    /** Returns the URL of a new, empty database. */
    abstract String newDatabase();

    /** Returns the URL with a short wait for locks. */
    String impatient(String url) {
        return switch (this) {
            case H2 -> url + ";LOCK_TIMEOUT=100";
            case SQLITE -> url + "?busy_timeout=100";
            case DUCKDB -> url; // It never waits.
            case POSTGRESQL -> url + "&options=-c%20lock_timeout=100";
            case MARIADB -> url; // The least is a second, which the sink's default is near.
        };
    }
}
