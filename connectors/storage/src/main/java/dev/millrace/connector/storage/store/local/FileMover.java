package dev.millrace.connector.storage.store.local;

import dev.millrace.connector.storage.store.Location;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Moves files into a folder without replacing any other, also between file systems. After a crash, the file is complete at
 * its old place, at its new place, or at both; then another move only deletes the old one.
 */
final class FileMover {

    /** Throws when another file has taken the place of the one to move. A copy leaves much time for that. */
    interface Unchanged {
        void require() throws IOException;
    }

    private FileMover() {}

    /**
     * Moves a file.
     *
     * @return its new path; {@code a_2.csv} when the folder has another {@code a.csv}
     */
    static Path move(Path file, Path folder, Unchanged unchanged) throws IOException {
        Files.createDirectories(folder);
        for (int number = 1; ; number++) {
            Path target = folder.resolve(Location.numbered(file.getFileName().toString(), number));
            try {
                // Java can't rename without replacing. An empty file keeps the name free of other tasks' files.
                Files.createFile(target);
            } catch (FileAlreadyExistsException e) {
                if (isCopy(target, file)) {
                    unchanged.require();
                    Files.delete(file);
                    return target;
                }
                continue;
            }
            boolean isCopied;
            try {
                unchanged.require();
                isCopied = renameOrCopy(file, target);
            } catch (IOException | RuntimeException e) {
                Files.deleteIfExists(target);
                throw e;
            }
            if (isCopied) {
                unchanged.require();
                Files.delete(file);
            }
            return target;
        }
    }

    /** Returns whether the file is still at its old place, too. */
    private static boolean renameOrCopy(Path file, Path target) throws IOException {
        try {
            Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
            return false;
        } catch (AtomicMoveNotSupportedException e) {
            copy(file, target);
            return true;
        }
    }

    /** Copies to another file system. The copy has its name only once it is complete and on the disk. */
    private static void copy(Path file, Path target) throws IOException {
        Path partial = target.resolveSibling("." + target.getFileName() + ".partial");
        try {
            Files.copy(file, partial, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Returns whether an earlier move was interrupted before it deleted the old file. Copies keep milliseconds at least. */
    private static boolean isCopy(Path target, Path file) throws IOException {
        return Files.isRegularFile(target)
                && Files.getLastModifiedTime(target).toMillis()
                        == Files.getLastModifiedTime(file).toMillis()
                && Files.mismatch(target, file) < 0;
    }
}
