package dev.millrace.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the Javadoc of the libraries, which is a folder of the site. */
final class Javadoc {

    static final String FOLDER = "javadoc/";

    private Javadoc() {}

    /** Returns the content of each file by its path in the site. A checkout has none until its package is built. */
    @SuppressWarnings("MixedMutabilityReturnType")
    static Map<String, byte[]> files(Path home) throws IOException {
        Path packaged = home.resolve("javadoc.jar");
        Path jar = Files.exists(packaged) ? packaged : home.resolve("distribution/target/javadoc.jar");
        if (!Files.exists(jar)) {
            return Map.of();
        }
        Map<String, byte[]> files = new HashMap<>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.isDirectory()) {
                    files.put(
                            FOLDER + entry.getName(), zip.getInputStream(entry).readAllBytes());
                }
            }
        }
        return files;
    }

    /** Returns the path that the page of a source file has in the site, if the file is part of the API. */
    static String pageOf(String source) {
        return source.replaceFirst(".*/src/main/java/(.*)\\.java$", FOLDER + "$1.html")
                .replace("package-info", "package-summary");
    }
}
