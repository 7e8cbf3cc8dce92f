package dev.millrace.connector.storage.store;

import java.io.IOException;
import java.nio.file.attribute.FileTime;

/** The name, size, modification time and id of a file at one moment. Any later write changes it. */
public record FileLook(Location path, long bytes, FileTime modified, FileId id) {

    /** @throws ChangedFileException when the file has been written or replaced since */
    public void requireCurrent() throws IOException {
        if (!path.look().equals(this)) {
            throw new ChangedFileException(path);
        }
    }
}
