package dev.millrace.connector.storage.source.file;

import dev.millrace.connector.storage.Compression;
import dev.millrace.connector.storage.store.Location;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SeekableByteChannel;
import java.util.OptionalLong;

/** The bytes of an open file, uncompressed. One thread at a time. */
public interface FileBytes extends Closeable {

    /** Opens a file. Its first bytes, not its name, tell whether it is read as gzip or zstd. */
    static FileBytes open(Location path) throws IOException {
        SeekableByteChannel channel = path.open();
        try {
            PlainBytes plain = new PlainBytes(channel, !path.isRemote());
            Compression compression = Compression.of(plain.read(0, Compression.MAGIC_LENGTH));
            return compression == Compression.NONE ? plain : new CompressedBytes(channel, compression);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Returns the file's length; empty for a compressed file. */
    OptionalLong size() throws IOException;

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
