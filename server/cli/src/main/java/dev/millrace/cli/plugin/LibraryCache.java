package dev.millrace.cli.plugin;

import dev.millrace.connect.plugin.FetchedLibraries;
import dev.millrace.rows.MessageDigests;
import dev.millrace.rows.contract.Library;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the jars that plugins fetch at their first use. One process fetches at a time, and a jar gets its name only when it is whole and checked.
 *
 * @param settings Maven's settings file; null for the user's own
 */
public record LibraryCache(
        Path folder, Resolver resolver, @Nullable Path settings, Consumer<String> progress)
        implements FetchedLibraries.Fetcher {
    /** Reports to standard error, which is a command's terminal and a server's log. */
    public LibraryCache() {
        this(
                Path.of(System.getProperty("millrace.cache", "cache"), "libraries"),
                new IsolatedResolver(),
                null,
                System.err::println);
    }

    @Override
    public Path fetch(Library library) throws IOException {
        Coordinates artifact = Coordinates.parse(library.coordinates()).orElseThrow();
        Path jar = folder.resolve(artifact.folderName() + ".jar");
        if (Files.exists(jar)) {
            return jar;
        }
        progress.accept("Fetching " + artifact + " for its first use");
        try (var lock = FileChannel.open(
                Files.createDirectories(folder).resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            return Files.exists(jar) ? jar : store(artifact, library.sha256(), jar);
        } catch (UserError | IOException e) {
            String cause = e instanceof UserError
                    ? e.getMessage()
                    : folder + " can't be written (" + e + "): set MILLRACE_CACHE";
            throw new IOException(cause + ". Without a network, put " + jar.getFileName() + " into " + folder, e);
        }
    }

    private Path store(Coordinates artifact, String sha256, Path jar) throws IOException {
        Path scratch = folder.resolve("unfinished");
        Utils.delete(scratch.toFile()); // A killed process leaves it.
        try {
            Path found = resolver.jar(
                    new Resolver.Request(artifact, List.of(), settings), Files.createDirectory(scratch), progress);
            Path copy = scratch.resolve(jar.getFileName());
            var digest = MessageDigests.sha256();
            try (OutputStream out = new DigestOutputStream(Files.newOutputStream(copy), digest)) {
                Files.copy(found, out);
            }
            if (!HexFormat.of().formatHex(digest.digest()).equals(sha256)) {
                throw new UserError(found + " does not have the SHA-256 " + sha256 + ": remove it from its repository");
            }
            PluginFolder.force(copy);
            return Files.move(copy, jar, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Utils.delete(scratch.toFile());
        }
    }
}
