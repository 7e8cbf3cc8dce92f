package dev.millrace.connector.storage.source.file;

import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import java.util.Date;
import org.apache.kafka.connect.header.ConnectHeaders;

/** The headers about a record's file, with the names and types of spooldir. Immutable. */
// Connect's logical types are java.util.Date by contract.
public @SuppressWarnings("JavaUtilDate") final class FileMetadata {

    private final ConnectHeaders ofFile = new ConnectHeaders();

    public FileMetadata(FileLook file) {
        String name = file.path().name();
        int dot = name.lastIndexOf('.');
        ofFile.addString("file.name", name);
        ofFile.addString("file.name.without.extension", dot < 0 ? name : name.substring(0, dot));
        ofFile.addString("file.path", file.path().toString());
        Location folder = file.path().parent();
        ofFile.addString("file.parent.dir.name", folder == null ? "" : folder.name());
        ofFile.addLong("file.length", file.bytes());
        ofFile.addTimestamp("file.last.modified", new Date(file.modified().toMillis()));
    }

    /**
     * Returns the headers of a record.
     *
     * @param line the row's first line
     * @param row the number of the row, without the header
     */
    public ConnectHeaders headers(long line, long row) {
        ConnectHeaders headers = new ConnectHeaders(ofFile);
        headers.addLong("file.offset", row);
        headers.addLong("file.line", line);
        return headers;
    }
}
