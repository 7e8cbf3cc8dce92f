package dev.millrace.cli.secure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes files that only their owner can read, from the moment of their creation. The texts are ISO-8859-1. */
public final class PrivateFiles {

    private static final FileAttribute<?> FILE = only("rw-------");
    private static final FileAttribute<?> FOLDER = only("rwx------");

    private PrivateFiles() {}

    private static FileAttribute<?> only(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    /**
     * Creates all of these files and their missing folders, or none.
     *
     * @throws java.nio.file.FileAlreadyExistsException when one exists
     */
    public static void create(Map<Path, String> texts) throws IOException {
        Deque<Path> created = new ArrayDeque<>();
        try {
            for (Map.Entry<Path, String> file : texts.entrySet()) {
                Path path = file.getKey().toAbsolutePath().normalize();
                createFolder(path.getParent(), created);
                try (FileChannel channel =
                        FileChannel.open(path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), FILE)) {
                    created.push(path);
                    write(channel, file.getValue());
                }
            }
        } catch (IOException e) {
            for (Path path : created) {
                try {
                    Files.delete(path);
                } catch (IOException left) {
                    e.addSuppressed(left);
                }
            }
            throw e;
        }
    }

    private static void createFolder(@Nullable Path folder, Deque<Path> created) throws IOException {
        if (folder != null && !Files.exists(folder)) {
            createFolder(folder.getParent(), created);
            created.push(Files.createDirectory(folder, FOLDER));
        }
    }

    /** Replaces a file in one step, so that a running node reads the old text or the new one. The owner stays. */
    static void replace(Path file, String text) throws IOException {
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        Path next = Files.createTempFile(folder, ".", ".new", FILE);
        try {
            try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
                write(channel, text);
            }
            if (Files.exists(file) && !Files.getOwner(file).equals(Files.getOwner(next))) {
                Files.setOwner(next, Files.getOwner(file));
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    private static void write(FileChannel channel, String text) throws IOException {
        for (ByteBuffer bytes = ISO_8859_1.encode(text); bytes.hasRemaining(); ) {
            channel.write(bytes);
        }
        channel.force(true);
    }
}
