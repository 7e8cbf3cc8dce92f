package dev.millrace.pipeline.code;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The class path of this program, against which jobs are compiled. Stateless. */
final class ProgramClassPath {

    private ProgramClassPath() {}

    /** Adds a job's jars, in the order in which {@link JobClassLoader} finds classes. */
    static List<Path> with(List<Path> jars) {
        return (JobClassLoader.hasOwnAvro(jars)
                        ? Stream.concat(jars.stream(), entries().map(File::toPath))
                        : Stream.concat(entries().map(File::toPath), jars.stream()))
                .toList();
    }

    /** Returns texts that change with the compiler and with the program's jars. */
    static List<String> fingerprints() {
        return Stream.concat(
                        Stream.of(Runtime.version().toString()),
                        entries().map(entry -> entry + " " + entry.length() + " " + entry.lastModified()))
                .toList();
    }

    private static Stream<File> entries() {
        return Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getProperty("java.class.path"))
                .filter(entry -> !entry.isEmpty())
                .map(File::new);
    }
}
