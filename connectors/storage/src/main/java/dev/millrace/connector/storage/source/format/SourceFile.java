package dev.millrace.connector.storage.source.format;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.connector.storage.source.file.FileHead;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.text.FileEncoding;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The bytes of an open file, with their fingerprint.
 *
 * @param endIsFinal whether the file is complete
 */
public record SourceFile(Location path, FileBytes bytes, FileHead head, boolean endIsFinal) implements Closeable {

    public static SourceFile open(Location path, SourceConfig config) throws IOException {
        FileBytes bytes = FileBytes.open(path);
        try {
            return new SourceFile(path, bytes, FileHead.of(bytes), !config.awaitsRows() || !bytes.mayGrow());
        } catch (IOException | RuntimeException e) {
            bytes.close();
            throw e;
        }
    }

    /** @throws ConnectException for an unsupported charset */
    public FileEncoding encoding(Charset configured) {
        try {
            return head.encoding(configured);
        } catch (IllegalArgumentException e) {
            throw new ConnectException(path + ": " + e.getMessage(), e);
        }
    }

    /** Returns whether the file begins with the bytes that were read, and is at least as long. */
    public boolean continues(FilePosition position) throws IOException {
        return bytes.reaches(position.offset())
                && head.covers(position.headLength())
                && head.crc(position.headLength()) == position.headCrc();
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
