package dev.millrace.schemas.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles jobs from {@code src/conformance/jobs}. */
final class JobJar {

    private static final Path JOBS = Path.of("src/conformance/jobs");

    private JobJar() {}

    /** Makes {@code jobs.jar}. The job's own libraries come before the server's. */
    static void compile(Path folder, List<Path> libraries, String... sources) throws IOException {
        String classPath = Stream.concat(libraries.stream(), jars(Program.SERVER_LIB).stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        String classes = folder.resolve("classes").toString();
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", classes));
        Stream.of(sources).forEach(source -> arguments.add(JOBS.resolve(source).toString()));
        tool("javac", arguments.toArray(String[]::new));
        tool("jar", "cf", folder.resolve("jobs.jar").toString(), "-C", classes, ".");
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .as(name)
                .isZero();
    }

    static List<Path> jars(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }
}
