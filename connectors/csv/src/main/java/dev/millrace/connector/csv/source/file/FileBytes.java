package dev.millrace.connector.csv.source.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;

/** The bytes of an open file, uncompressed. One thread at a time. */
public interface FileBytes extends Closeable {

    /** Opens a file. One that begins as gzip does is uncompressed while it is read, whatever its name. */
    static FileBytes open(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path);
        try {
            PlainBytes plain = new PlainBytes(channel);
            return GzipBytes.isGzip(plain.read(0, GzipBytes.MAGIC_LENGTH)) ? new GzipBytes(channel) : plain;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Returns the bytes from an offset, fewer than asked for only at the end of the file. */
    byte[] read(long offset, int lengthMax) throws IOException;

    /** Returns a channel from an offset. Ends the one that was returned before. */
    ReadableByteChannel from(long offset) throws IOException;

    /** Returns whether the file is at least so long. */
    boolean reaches(long offset) throws IOException;

    /** Returns whether rows can be added to the file. */
    boolean mayGrow();

    /** Returns the bytes on the disk that the channel of {@link #from} has not reached. */
    long unread() throws IOException;
}
