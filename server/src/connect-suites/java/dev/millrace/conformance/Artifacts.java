package dev.millrace.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Installs the plugins of {@code plugins.txt}, each in a folder with its unchanged jars. */
final class Artifacts {

    private Artifacts() {}

    /** Returns a {@code plugin.path} with the artifacts whose coordinates contain the text. */
    static String pluginPath(String text) throws IOException, InterruptedException {
        List<String> folders = new ArrayList<>();
        for (String coordinates : Files.readAllLines(Folders.SOURCES.resolve("plugins.txt"))) {
            if (coordinates.contains(text)) {
                String[] parts = coordinates.split(":");
                folders.add(install(parts[0], parts[1], parts[2]).toString());
            }
        }
        return String.join(",", folders);
    }

    private static Path install(String group, String artifact, String version)
            throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Folders.OUT.resolve("plugins/" + artifact + "-" + version));
        if (!Files.exists(folder.resolve(artifact))) {
            System.err.println("Downloading " + artifact + " " + version);
            Path partial = Folders.scratch(artifact);
            Process maven = new ProcessBuilder(
                            "mvn",
                            "-B",
                            "-q",
                            "-f",
                            Folders.SOURCES.resolve("artifact.xml").toString(),
                            "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies",
                            "-DincludeScope=runtime",
                            "-Dwanted.group=" + group,
                            "-Dwanted.artifact=" + artifact,
                            "-Dwanted.version=" + version,
                            "-DoutputDirectory=" + partial)
                    .inheritIO()
                    .start();
            assertThat(maven.waitFor()).as("the download of %s", artifact).isZero();
            Files.move(partial, folder.resolve(artifact));
        }
        return folder;
    }

    /** Returns a {@code plugin.path} with the suites' own connector. */
    static String unrulyPlugin() throws IOException {
        Path folder = Folders.scratch("unruly");
        int status = java.util.spi.ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(
                        System.out,
                        System.err,
                        "cf",
                        folder.resolve("unruly.jar").toString(),
                        "-C",
                        Folders.OUT.resolve("classes").toString(),
                        "com/example");
        assertThat(status).isZero();
        return folder.toString();
    }
}
