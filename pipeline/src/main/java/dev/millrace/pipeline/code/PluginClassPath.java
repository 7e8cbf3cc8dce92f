package dev.millrace.pipeline.code;

import dev.millrace.pipeline.PipelineException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/** Creates class loaders for jars, and for folders of jars or classes. */
public final class PluginClassPath {

    private PluginClassPath() {}

    /**
     * Returns a loader for these entries.
     *
     * @throws PipelineException when an entry does not exist
     */
    public static URLClassLoader loader(List<Path> entries) {
        List<Path> paths = new ArrayList<>();
        for (Path entry : entries) {
            if (!Files.exists(entry)) {
                throw new PipelineException("classpath: " + entry + " is not there: build it, or correct the entry");
            }
            try {
                if (Files.isDirectory(entry)) {
                    try (var jars = Files.newDirectoryStream(entry, "*.jar")) {
                        for (Path jar : jars) {
                            paths.add(jar);
                        }
                    }
                }
                paths.add(entry);
            } catch (IOException e) {
                throw new PipelineException("classpath: " + entry + " can't be read: " + e.getMessage(), e);
            }
        }
        return JobClassLoader.of(paths);
    }

    /** Returns one loader for all jars on a plugin path. */
    public static URLClassLoader plugins(String pluginPath) {
        List<Path> folders = new ArrayList<>();
        for (String entry : pluginPath.split(",")) {
            if (entry.isBlank()) {
                continue;
            }
            try (var children = Files.newDirectoryStream(Path.of(entry.strip()))) {
                children.forEach(folders::add);
            } catch (IOException e) {
                throw new PipelineException("plugin path: " + entry + " can't be read: " + e.getMessage(), e);
            }
        }
        return loader(folders);
    }

    /** Returns the names of all classes in the loader's own jars and folders. */
    public static List<String> classNames(URLClassLoader loader) {
        List<String> names = new ArrayList<>();
        for (URL url : loader.getURLs()) {
            try {
                fileNames(Path.of(url.toURI())).stream()
                        .filter(name -> name.endsWith(".class"))
                        .forEach(name -> names.add(name.substring(0, name.length() - ".class".length())
                                .replace('/', '.')));
            } catch (IOException | UncheckedIOException | URISyntaxException e) {
                throw new PipelineException("classpath: " + url + " can't be read: " + e.getMessage(), e);
            }
        }
        return names;
    }

    private static List<String> fileNames(Path entry) throws IOException {
        if (Files.isDirectory(entry)) {
            try (var files = Files.walk(entry)) {
                return files.map(file -> entry.relativize(file).toString()).toList();
            }
        }
        try (var jar = new JarFile(entry.toFile())) {
            return jar.stream().map(ZipEntry::getName).toList();
        }
    }
}
