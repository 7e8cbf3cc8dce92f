package dev.millrace.broker;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Owns the locks on all usable log.dirs and checks that they belong to one node of one cluster. The directory with the
 * metadata log keeps a list of them all, so that a directory that returns empty, usually because of a missing mount, is
 * not mistaken for a new one.
 */
final class DataDirectories implements AutoCloseable {

    private final Map<Path, DataDirectory> directories = new LinkedHashMap<>();
    private final Map<Path, ConfigException> unusable = new LinkedHashMap<>();
    private final Path metadataLogDir;
    private final Map<String, String> registered;

    /**
     * Opens and locks the directories.
     *
     * @param metadataLogDir the one directory that the broker can't run without
     * @throws ConfigException when that directory is unusable, or when any directory is in use; releases all locks then
     */
    DataDirectories(Collection<Path> paths, Path metadataLogDir) {
        this.metadataLogDir = metadataLogDir;
        try {
            paths.forEach(this::open);
            registered = Objects.requireNonNull(directories.get(metadataLogDir)).registered();
            for (Path path : paths) {
                String id = registered.get(path.toString());
                DataDirectory directory = directories.get(path);
                if (id != null && directory != null && directory.clusterId() == null) {
                    directories.remove(path);
                    directory.close();
                    unusable.put(path, emptied(path, id));
                }
            }

        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Returns the id of the directory with the metadata log (KIP-853); zero for a directory that was formatted without
     * an id.
     */
    Uuid metadataDirectoryId() {
        String id = Objects.requireNonNull(directories.get(metadataLogDir)).id();
        return id == null ? Uuid.ZERO_UUID : Uuid.fromString(id);
    }

    /** Returns the ids of the usable ones among the directories, by path. */
    Map<String, Uuid> ids(Collection<Path> paths) {
        Map<String, Uuid> ids = new LinkedHashMap<>();
        directories.forEach((path, directory) -> {
            if (directory.id() == null) {
                throw new ConfigException("log.dirs=" + path
                        + ": its meta.properties has no directory.id. Start Apache Kafka 3.7 or later on it once");
            }
            if (paths.contains(path)) {
                ids.put(path.toString(), Uuid.fromString(directory.id()));
            }
        });
        return ids;
    }

    private static ConfigException emptied(Path path, String id) {
        return new DataDirectory.UnusableException("log.dirs=" + path + ": is empty, but held directory.id=" + id
                + " at the last start. Mount or restore it; to give up its records, start once without it");
    }

    private void open(Path path) {
        try {
            directories.put(path, DataDirectory.open(path));
        } catch (DataDirectory.UnusableException e) {
            markUnusable(path, e);
        }
    }

    /**
     * Assigns the new directories to this node, and returns the cluster id.
     *
     * @param knownClusterId null to create a new one
     * @throws ConfigException when a directory belongs to another node or cluster
     */
    String claim(@Nullable String knownClusterId, int nodeId) {
        String clusterId = knownClusterId == null ? Uuid.randomUuid().toString() : knownClusterId;
        List.copyOf(directories.keySet()).forEach(path -> claim(path, clusterId, nodeId));
        register(Objects.requireNonNull(directories.get(metadataLogDir)));
        return clusterId;
    }

    private void claim(Path path, String clusterId, int nodeId) {
        DataDirectory directory = directories.get(path);
        if (directory == null) {
            return;
        }
        try {
            directory.claim(clusterId, nodeId);
        } catch (DataDirectory.UnusableException e) {
            markUnusable(path, e);
            directories.remove(path);
            directory.close();
        }
    }

    private void markUnusable(Path path, DataDirectory.UnusableException cause) {
        if (path.equals(metadataLogDir)) {
            throw cause;
        }
        unusable.put(path, cause);
    }

    private void register(DataDirectory registry) {
        Map<String, String> now = new TreeMap<>();
        directories.forEach((path, directory) -> {
            String id = directory.id();
            if (id != null) {
                now.put(path.toString(), id);
            }
        });
        for (Path path : unusable.keySet()) {
            String id = registered.get(path.toString());
            if (id != null) {
                now.put(path.toString(), id);
            }
        }
        if (now.size() < 2 && registered.isEmpty()) {
            // With a single directory there is nothing to compare with.
            return;
        }
        try {
            registry.register(now);
        } catch (IOException e) {
            throw new ConfigException("log.dirs=" + metadataLogDir + ": can't write to it: " + e);
        }
    }

    /** Returns null while all directories are new. */
    @Nullable
    String clusterId() {
        return directories.values().stream()
                .map(DataDirectory::clusterId)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the directories that the broker can't use, each with its cause. */
    Map<Path, ConfigException> unusable() {
        return unusable;
    }

    @Override
    public void close() {
        directories.values().forEach(DataDirectory::close);
    }
}
