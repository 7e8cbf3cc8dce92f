package dev.millrace.connect.worker.code;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns a folder of jars that can be made again. A file is named {@code KEY-DIGEST.jar}, appears by an atomic rename, and is
 * checked at each use. Several processes therefore share the folder without a lock. Any thread.
 */
public final class CodeCache {

    private static final Logger LOG = LoggerFactory.getLogger(CodeCache.class);

    static final long BYTES_MAX = 512L << 20;
    static final int FILES_MAX = 1_000;

    /** A file that was used within this time stays in any case: another process may have it on a class path. */
    static final Duration PROTECTION = Duration.ofDays(1);

    private final Path folder;
    private final InstantSource clock;

    /** A jar in the cache. */
    public record Entry(String digest, Path path) {}

    /** Fills an empty file. */
    public interface Writer {
        void write(Path file) throws IOException;
    }

    /** @param folder exists and is writable */
    public CodeCache(Path folder, InstantSource clock) {
        this.folder = folder;
        this.clock = clock;
    }

    /** Returns the cache in the user's cache folder or, if that can't be written, in a temporary folder. */
    public static CodeCache ofUser() {
        return UserCache.get();
    }

    /** Returns the intact jar with this key. */
    public Optional<Entry> find(String key) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, key + "-*.jar")) {
            for (Path file : files) {
                String digest = Digests.of(file);
                if (file.equals(path(key, digest))) {
                    touch(file);
                    return Optional.of(new Entry(digest, file));
                }
                LOG.warn("A damaged file is removed from the cache: file={}", file);
                Files.deleteIfExists(file);
            }
        } catch (NoSuchFileException e) {
            LOG.debug("Another process has just removed a file of the cache: file={}", e.getFile());
        }
        return Optional.empty();
    }

    /** Adds a jar, and removes the least recently used files beyond the limits. A failed writer leaves nothing. */
    public Entry put(String key, Writer writer) throws IOException {
        Path draft = Files.createTempFile(UserCache.createPrivate(folder), "draft", ".tmp");
        try {
            writer.write(draft);
            String digest = Digests.of(draft);
            Path file = Files.move(draft, path(key, digest), StandardCopyOption.ATOMIC_MOVE);
            touch(file);
            evict();
            return new Entry(digest, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Records a use of a file. */
    void touch(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(clock.instant()));
    }

    private Path path(String key, String digest) {
        return folder.resolve(key + "-" + digest + ".jar");
    }

    private void evict() throws IOException {
        record Cached(File file, long usedMs) {}
        List<Cached> newestFirst;
        try (Stream<Path> files = Files.list(folder)) {
            // The methods of File return 0 for a file that another process has removed.
            newestFirst = files.map(Path::toFile)
                    .map(file -> new Cached(file, file.lastModified()))
                    .sorted(Comparator.comparingLong(Cached::usedMs).reversed())
                    .toList();
        }
        long protectedFromMs = clock.millis() - PROTECTION.toMillis();
        long bytes = 0;
        int count = 0;
        for (Cached cached : newestFirst) {
            bytes += cached.file().length();
            count++;
            if ((bytes > BYTES_MAX || count > FILES_MAX) && cached.usedMs() < protectedFromMs) {
                Files.deleteIfExists(cached.file().toPath());
            }
        }
    }
}
