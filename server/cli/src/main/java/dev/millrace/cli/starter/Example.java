package dev.millrace.cli.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes the pipeline of {@code millrace init}: sample data, a job and its test. */
public final class Example {

    private static final String PACKAGE = "package com.example;\n\n";

    private final Path folder;
    private final Map<Path, String> texts = new LinkedHashMap<>();

    private Example(Path folder, Path home, String pipeline) {
        this.folder = folder;
        String schema = home.resolve("config/pipeline.schema.json").toUri().toString();
        add("pipeline.yaml", template(pipeline).replace("@SCHEMA@", schema));
        add("orders.csv", template("orders.csv"));
        add("customers.csv", template("customers.csv"));
    }

    public static Example inSql(Path folder, Path home) {
        return new Example(folder, home, "sql/pipeline.yaml")
                .add("sales.sql", template("sql/sales.sql"))
                .add("tests.yaml", template("sql/tests.yaml"));
    }

    public static Example inJava(Path folder, Path home) {
        return new Example(folder, home, "java/pipeline.yaml")
                .add("Sales.java", template("java/Sales.java"))
                .add("tests.yaml", template("java/tests.yaml"));
    }

    public static Example withMaven(Path folder, Path home) {
        var example = new Example(folder, home, "maven/pipeline.yaml")
                .add("pom.xml", MavenPom.fill(template("maven/pom.xml"), folder, home))
                .add("job/pom.xml", MavenPom.fill(template("maven/job-pom.xml"), folder, home))
                .add("job/src/main/java/com/example/Sales.java", PACKAGE + template("java/Sales.java"))
                .add("job/src/test/java/com/example/SalesTest.java", PACKAGE + template("maven/SalesTest.java"));
        // A new Git repository often has one.
        return Files.exists(folder.resolve(".gitignore"))
                ? example
                : example.add(".gitignore", template("maven/gitignore"));
    }

    private Example add(String file, String text) {
        texts.put(folder.resolve(file), text);
        return this;
    }

    /**
     * Writes all files or none.
     *
     * @return the files
     * @throws UserError when one of them exists, or can't be written
     */
    public List<Path> write() {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw new UserError(folder + " is a file: name a folder");
        }
        for (Path file : texts.keySet()) {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new UserError(file + " exists already: name an empty or new folder");
            }
        }
        Deque<Path> created = new ArrayDeque<>();
        try {
            for (Map.Entry<Path, String> file : texts.entrySet()) {
                createParents(file.getKey(), created);
                created.push(Files.createFile(file.getKey()));
                Files.writeString(file.getKey(), file.getValue(), StandardOpenOption.WRITE);
            }
            return List.copyOf(texts.keySet());
        } catch (IOException e) {
            created.forEach(each -> each.toFile().delete());
            throw new UserError(folder + " can't be written (" + e + "): check its rights and free space", e);
        }
    }

    private static void createParents(Path path, Deque<Path> created) throws IOException {
        Path parent = path.getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            createParents(parent, created);
            created.push(Files.createDirectories(parent));
        }
    }

    /** The suffix keeps compilers and editors from taking the resources for sources. */
    private static String template(String name) {
        try (InputStream text = requireNonNull(Example.class.getResourceAsStream(name + ".txt"), name)) {
            return new String(text.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
