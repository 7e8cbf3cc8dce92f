package dev.millrace.connector.storage.store.local;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Creates folders and moves files so that both survive a power failure. */
final class Folders {

    private Folders() {}

    /** Creates a folder and those above it, as far as they are missing. */
    static void create(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null) {
            create(parent);
        }
        Files.createDirectories(folder);
        flush(parent);
    }

    /** Waits until the names in a folder are on the disk. */
    static void flush(@Nullable Path folder) throws IOException {
        if (folder == null || File.separatorChar == '\\') {
            return; // Windows opens no folders, and stores names by itself.
        }
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
