package dev.millrace.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Owns one of log.dirs: holds Kafka's lock file while open, and reads and writes its meta.properties in Kafka's format.
 */
final class DataDirectory implements AutoCloseable {

    private static final String META = "meta.properties";

    /** Prefix of the keys that register a directory: {@code log.dir.<directory.id>=<path>}. Kafka ignores them. */
    private static final String REGISTERED_PREFIX = "log.dir.";

    private final Path path;
    private final FileChannel lockFile;
    private @Nullable Properties meta;

    private DataDirectory(Path path, FileChannel lockFile, @Nullable Properties meta) {
        this.path = path;
        this.lockFile = lockFile;
        this.meta = meta;
    }

    /**
     * Thrown when the directory can't be created, read or written. The broker can still run with its other directories.
     */
    static final class UnusableException extends ConfigException {
        private static final long serialVersionUID = 1L;

        UnusableException(String message) {
            super(message);
        }
    }

    /**
     * Locks the directory; creates it if it is missing.
     *
     * @throws UnusableException when the directory can't be created, read or written; the message names it
     * @throws ConfigException when another process holds the lock; the message names the directory
     */
    static DataDirectory open(Path path) {
        FileChannel lockFile = null;
        try {
            Files.createDirectories(path);
            lockFile = FileChannel.open(
                    path.resolve(".lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.READ);
            if (!lock(lockFile)) {
                throw new ConfigException("log.dirs=" + path
                        + ": another process uses this directory. Stop that process, or choose another directory.");
            }
            return new DataDirectory(path, lockFile, MetaProperties.read(path.resolve(META)));
        } catch (IOException e) {
            close(lockFile);
            throw new UnusableException("log.dirs=" + path + ": can't use it: " + e);
        } catch (RuntimeException e) {
            close(lockFile);
            throw e;
        }
    }

    private static boolean lock(FileChannel file) throws IOException {
        try {
            FileLock lock = file.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            // Another broker in this process holds the lock.
            return false;
        }
    }

    /** cluster.id; null for a new directory. */
    @Nullable
    String clusterId() {
        return meta == null ? null : meta.getProperty("cluster.id");
    }

    /**
     * Assigns a new directory to this node, or checks that an existing one belongs to it.
     *
     * @throws ConfigException when the directory belongs to another node or cluster
     */
    void claim(String clusterId, int nodeId) {
        if (meta == null) {
            writeMeta(clusterId, nodeId);
        } else if (!Integer.toString(nodeId).equals(meta.getProperty("node.id"))) {
            throw new ConfigException("log.dirs=" + path + ": holds the data of node.id=" + meta.getProperty("node.id")
                    + ", not of " + nodeId);
        } else if (!clusterId.equals(meta.getProperty("cluster.id"))) {
            throw new ConfigException("log.dirs=" + path + ": holds data of cluster " + meta.getProperty("cluster.id")
                    + ", the other directories of " + clusterId);
        }
    }

    private void writeMeta(String clusterId, int nodeId) {
        Properties fresh = new Properties();
        fresh.setProperty("version", "1");
        fresh.setProperty("cluster.id", clusterId);
        fresh.setProperty("node.id", Integer.toString(nodeId));
        fresh.setProperty("directory.id", Uuid.randomUuid().toString());
        try {
            MetaProperties.write(path.resolve(META), fresh);
            meta = fresh;
        } catch (IOException e) {
            throw new UnusableException("log.dirs=" + path + ": can't write to it: " + e);
        }
    }

    /** directory.id; null for a new directory. */
    @Nullable
    String id() {
        return meta == null ? null : meta.getProperty("directory.id");
    }

    /** Returns the node's directories as registered at the last start: directory.id by path. */
    Map<String, String> registered() {
        Map<String, String> registered = new TreeMap<>();
        if (meta != null) {
            for (String key : meta.stringPropertyNames()) {
                if (key.startsWith(REGISTERED_PREFIX)) {
                    registered.put(meta.getProperty(key), key.substring(REGISTERED_PREFIX.length()));
                }
            }
        }
        return registered;
    }

    /** Registers the node's directories: directory.id by path. Call after {@link #claim}. */
    void register(Map<String, String> directories) throws IOException {
        Properties current = Objects.requireNonNull(meta);
        if (directories.equals(registered())) {
            return;
        }
        Properties next = new Properties();
        current.stringPropertyNames().stream()
                .filter(key -> !key.startsWith(REGISTERED_PREFIX))
                .forEach(key -> next.setProperty(key, current.getProperty(key)));
        directories.forEach((path, id) -> next.setProperty(REGISTERED_PREFIX + id, path));
        MetaProperties.write(path.resolve(META), next);
        meta = next;
    }

    @Override
    public void close() {
        close(lockFile);
    }

    private static void close(@Nullable FileChannel lockFile) {
        if (lockFile == null) {
            return;
        }
        try {
            lockFile.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
