package dev.millrace.cli.plugin;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.millrace.connect.plugin.PluginFolders;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * An entry of the plugin path, with a folder for each installed artifact. A folder appears and disappears in one rename, so a
 * worker that starts meanwhile sees all of its jars or none.
 */
public record PluginFolder(Path path) {

    /** The file in an artifact's folder that has its coordinates. */
    private static final String RECEIPT = "artifact.txt";

    /** Returns the artifact of a folder; empty if it was filled by hand. */
    static Optional<Coordinates> artifactIn(Path folder) throws IOException {
        Path receipt = folder.resolve(RECEIPT);
        return Files.isRegularFile(receipt) ? Coordinates.parse(Files.readString(receipt)) : Optional.empty();
    }

    /** Returns the folders of an artifact's installed versions. */
    Map<Path, Coordinates> versionsOf(Coordinates artifact) throws IOException {
        Map<Path, Coordinates> versions = new LinkedHashMap<>();
        for (Path parent : List.of(path, path.resolve(PluginFolders.DRIVERS))) {
            for (Path folder : children(parent)) {
                artifactIn(folder).filter(artifact::isVersionOf).ifPresent(version -> versions.put(folder, version));
            }
        }
        return versions;
    }

    /** Returns a folder's entries by name, without unfinished ones; none if it does not exist. */
    static List<Path> children(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(parent)) {
            return children.filter(child -> !PluginFolders.isUnfinished(child))
                    .sorted()
                    .toList();
        }
    }

    /** Copies an artifact's jars into a new folder, and returns it. */
    Path add(Coordinates artifact, List<Path> jars, boolean driver) throws IOException {
        Path parent = driver ? path.resolve(PluginFolders.DRIVERS) : path;
        Path folder = parent.resolve(artifact.folderName());
        if (Files.exists(folder)) {
            throw new UserError(folder + " exists already: remove it, or name another folder with --to");
        }
        Files.createDirectories(parent);
        Path unfinished = Files.createDirectory(unfinished());
        try {
            for (Path jar : jars) {
                force(Files.copy(jar, unfinished.resolve(jar.getFileName())));
            }
            force(Files.writeString(unfinished.resolve(RECEIPT), artifact + "\n"));
            Files.move(unfinished, folder, ATOMIC_MOVE);
        } finally {
            Utils.delete(unfinished.toFile());
        }
        return folder;
    }

    void remove(Path folder) throws IOException {
        Utils.delete(Files.move(folder, unfinished(), ATOMIC_MOVE).toFile());
    }

    private Path unfinished() {
        return path.resolve(PluginFolders.UNFINISHED + UUID.randomUUID());
    }

    static void force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }
}
