package dev.millrace.connect.worker.code;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the folder of {@link CodeCache#ofUser}. */
final class UserCache {

    private static final Logger LOG = LoggerFactory.getLogger(UserCache.class);

    private static @Nullable CodeCache cache;

    private UserCache() {}

    static synchronized CodeCache get() {
        if (cache == null) {
            cache = new CodeCache(
                    lasting(System.getenv(), System.getProperty("user.home")).orElseGet(UserCache::temporary),
                    InstantSource.system());
        }
        return cache;
    }

    /** Returns the folder by the XDG Base Directory Specification, if it can be written. */
    static Optional<Path> lasting(Map<String, String> environment, String userHome) {
        Path caches = Path.of(environment.getOrDefault("XDG_CACHE_HOME", ""));
        if (!caches.isAbsolute()) {
            caches = Path.of(environment.getOrDefault("HOME", userHome), ".cache");
        }
        if (!caches.isAbsolute()) { // The home of a user without an account is "?".
            return Optional.empty();
        }
        try {
            return Optional.of(createPrivate(caches.resolve("millrace/code"))).filter(Files::isWritable);
        } catch (IOException e) {
            LOG.debug("Code is cached in a temporary folder: error={}", e.toString());
            return Optional.empty();
        }
    }

    /** Creates a missing folder so that other users can't replace the code in it. */
    static Path createPrivate(Path folder) throws IOException {
        return folder.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? Files.createDirectories(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
                : Files.createDirectories(folder);
    }

    private static Path temporary() {
        try {
            Path folder = Files.createTempDirectory("millrace-code");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder.toFile()), "code-cache-removal"));
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException("no folder for code can be written: set XDG_CACHE_HOME to one", e);
        }
    }

    private static void delete(File folder) {
        try {
            Utils.delete(folder);
        } catch (IOException e) {
            LOG.debug("A temporary folder stays: folder={} error={}", folder, e.toString());
        }
    }
}
