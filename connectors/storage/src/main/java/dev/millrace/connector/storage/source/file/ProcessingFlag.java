package dev.millrace.connector.storage.source.file;

import dev.millrace.connector.storage.store.Location;
import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An empty file that stands beside a file while it is read, for other programs to see. One that a killed task left is reused:
 * the offsets show where to go on.
 */
public final class ProcessingFlag implements Closeable {

    /** Null without {@code processing.file.extension}. */
    private final @Nullable Location flag;

    /** @param extension empty for no flag */
    public ProcessingFlag(Location file, String extension) throws IOException {
        this.flag = extension.isEmpty()
                ? null
                : Objects.requireNonNull(file.parent()).resolve(file.name() + extension);
        if (flag != null && !flag.exists()) {
            flag.createEmpty();
        }
    }

    @Override
    public void close() throws IOException {
        if (flag != null) {
            flag.deleteIfExists();
        }
    }
}
