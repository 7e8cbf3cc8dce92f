package dev.millrace.connector.csv.source.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An empty file that stands beside a file while it is read, for other programs to see. One that a killed task left is reused:
 * the offsets show where to go on.
 */
public final class ProcessingFlag implements Closeable {

    /** Null without {@code processing.file.extension}. */
    private final @Nullable Path flag;

    /** @param extension empty for no flag */
    public ProcessingFlag(Path file, String extension) throws IOException {
        this.flag = extension.isEmpty() ? null : file.resolveSibling(file.getFileName() + extension);
        if (flag != null && !Files.exists(flag)) {
            Files.createFile(flag);
        }
    }

    @Override
    public void close() throws IOException {
        if (flag != null) {
            Files.deleteIfExists(flag);
        }
    }
}
