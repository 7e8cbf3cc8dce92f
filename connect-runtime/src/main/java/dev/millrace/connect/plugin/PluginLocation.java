package dev.millrace.connect.plugin;

import java.io.IOException;
import java.net.URL;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unit of a class loader: a folder with a plugin's archives, a folder of classes, or a single archive.
 *
 * @param parts its archives and class folders
 */
record PluginLocation(Path path, List<Path> parts) {

    private static final Logger LOG = LoggerFactory.getLogger(PluginLocation.class);

    /**
     * Returns the locations on a plugin path. An entry is an archive, a folder of locations, or a location itself if it
     * contains class files.
     *
     * @throws ConfigException when an entry does not exist
     */
    static List<Path> on(List<String> pluginPath) {
        List<Path> locations = new ArrayList<>();
        for (String entry : pluginPath) {
            Path path = Path.of(entry).toAbsolutePath().normalize();
            if (!Files.exists(path)) {
                throw new ConfigException(
                        "plugin.path names " + path + ", which does not exist: create it or take it out.");
            }
            try {
                if (isArchive(path) || holdsClasses(path)) {
                    locations.add(path);
                } else {
                    list(path).stream()
                            .filter(child -> Files.isDirectory(child) || isArchive(child))
                            .filter(child -> !PluginFolders.isUnfinished(child))
                            .forEach(locations::add);
                }
            } catch (IOException e) {
                LOG.warn(
                        "An entry of plugin.path cannot be read and is left out. path={} error={}", path, e.toString());
            }
        }
        return locations;
    }

    /** Moves the folders of JDBC drivers to the front, since other locations get their archives. */
    static List<Path> driversFirst(Collection<Path> locations) {
        List<Path> ordered = new ArrayList<>(locations);
        ordered.sort(Comparator.comparing(location -> !location.endsWith(PluginFolders.DRIVERS)));
        return ordered;
    }

    /**
     * Reads a location.
     *
     * @throws IOException when the folder can't be read
     */
    static PluginLocation of(Path path) throws IOException {
        if (isArchive(path)) {
            return new PluginLocation(path, List.of(path));
        }
        List<Path> parts = archives(path);
        if (parts.isEmpty() || holdsClasses(path)) {
            parts.add(path);
        }
        return new PluginLocation(path, parts);
    }

    /** Returns the archives at any depth, sorted by name, without unreadable folders. */
    private static List<Path> archives(Path folder) throws IOException {
        List<Path> archives = new ArrayList<>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isArchive(file)) {
                    archives.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (file.equals(folder)) {
                    throw e;
                }
                LOG.warn(
                        "Part of a plugin folder cannot be read and is left out. path={} error={}", file, e.toString());
                return FileVisitResult.CONTINUE;
            }
        });
        Collections.sort(archives);
        return archives;
    }

    /** Returns whether one of Millrace's own archives declares that its service files name all plugins. That saves the scan. */
    boolean declaresAllServices() {
        return parts.stream()
                .filter(part -> isArchive(part) && part.getFileName().toString().startsWith("millrace-"))
                .anyMatch(PluginLocation::declaresAllServices);
    }

    private static boolean declaresAllServices(Path archive) {
        try (var jar = new JarFile(archive.toFile(), false)) {
            Manifest manifest = jar.getManifest();
            return manifest != null
                    && "complete".equals(manifest.getMainAttributes().getValue("Millrace-Plugin-Services"));
        } catch (IOException e) {
            return false; // The scan reports the archive.
        }
    }

    /**
     * Returns the location without the archives that a folder has too, under the same name and with the same bytes.
     *
     * @throws IOException when an archive can't be read
     */
    PluginLocation withoutCopiesOf(Path libraries) throws IOException {
        List<Path> own = new ArrayList<>();
        for (Path part : parts) {
            Path library = libraries.resolve(String.valueOf(part.getFileName()));
            if (!isArchive(library) || Files.mismatch(part, library) >= 0) {
                own.add(part);
            }
        }
        return new PluginLocation(path, own);
    }

    List<URL> urls() {
        return parts.stream().map(ExitGuardClassLoader::url).toList();
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.sorted().toList();
        }
    }

    private static boolean holdsClasses(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        return Files.isDirectory(folder.resolve("META-INF"))
                || list(folder).stream().anyMatch(child -> child.toString().endsWith(".class"));
    }

    private static boolean isArchive(Path path) {
        String name = path.toString().toLowerCase(Locale.ROOT);
        return (name.endsWith(".jar") || name.endsWith(".zip")) && Files.isRegularFile(path);
    }
}
