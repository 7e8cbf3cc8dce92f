package dev.millrace.connector.storage.store.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Opens a new file for writing. Tests put a failing disk behind it. */
@FunctionalInterface
public interface FileOpener {

    FileOpener DISK = path -> FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

    FileChannel open(Path path) throws IOException;
}
