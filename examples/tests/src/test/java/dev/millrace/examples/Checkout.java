package dev.millrace.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Lists the project's own files, also in a checkout without git. */
final class Checkout {

    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /** The folders of builds and runs, and hidden ones other than that of the CI. */
    private static final Pattern SKIPPED = Pattern.compile("target|node_modules|data|cluster-data|\\.(?!ci$).*");

    private Checkout() {}

    /** Returns the files in and below a folder, in the order of their paths. */
    static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (var entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isRegularFile(entry)) {
                    files.add(entry);
                } else if (Files.isDirectory(entry) && !isSkipped(entry)) {
                    files.addAll(files(entry));
                }
            }
        }
        return files;
    }

    private static boolean isSkipped(Path folder) {
        return SKIPPED.matcher(String.valueOf(folder.getFileName())).matches();
    }
}
