package dev.millrace.cli.plugin;

import dev.millrace.pipeline.code.JobClassLoader;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates class loaders for the libraries in plugin folders, after the program's own classes. Stateless. */
final class PluginClassPath {

    private PluginClassPath() {}

    /** Returns a loader for jars, and for folders of jars or classes. */
    static URLClassLoader loader(List<Path> entries) {
        List<Path> paths = new ArrayList<>();
        for (Path entry : entries) {
            if (Files.isDirectory(entry)) {
                paths.addAll(children(entry, "*.jar"));
            }
            paths.add(entry);
        }
        return JobClassLoader.of(paths);
    }

    private static List<Path> children(Path folder, String glob) {
        List<Path> found = new ArrayList<>();
        try (var children = Files.newDirectoryStream(folder, glob)) {
            children.forEach(found::add);
        } catch (IOException e) {
            throw new UserError(folder + " can't be read (" + e + "): check its name and permissions", e);
        }
        return found;
    }
}
