package dev.millrace.connector.storage.source.file;

import dev.millrace.connector.storage.text.FileEncoding;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * The fingerprint of a file's first bytes, which distinguishes it from another file of the same name. Covers only bytes
 * that have been read, so that it stays valid for a growing file.
 */
public final class FileHead {

    /** Long enough to distinguish files with the same header. */
    private static final int LENGTH_MAX = 4096;

    private final byte[] bytes;
    private long crcLength = -1;
    private long crc;

    private FileHead(byte[] bytes) {
        this.bytes = bytes;
    }

    public static FileHead of(FileBytes file) throws IOException {
        return new FileHead(file.read(0, LENGTH_MAX));
    }

    /** Returns the length of the fingerprint when the file is read up to the offset. */
    public long lengthUpTo(long offset) {
        return Math.min(offset, bytes.length);
    }

    /**
     * Returns the checksum.
     *
     * @param length from {@link #lengthUpTo}, or one that this head {@link #covers}
     */
    public long crc(long length) {
        if (length != crcLength) {
            CRC32C checksum = new CRC32C();
            checksum.update(bytes, 0, (int) length);
            crc = checksum.getValue();
            crcLength = length;
        }
        return crc;
    }

    /**
     * Returns the checksum of the first lines, or of the whole head when they are longer.
     *
     * @param isComplete whether the file has all its lines
     * @return empty while lines are missing
     */
    public OptionalLong crcOfLines(int count, boolean isComplete) {
        int lines = 0;
        for (int i = 0; i < bytes.length; i++) {
            boolean isLineEnd = bytes[i] == '\n' || (bytes[i] == '\r' && i + 1 < bytes.length && bytes[i + 1] != '\n');
            if (isLineEnd && ++lines == count) {
                return OptionalLong.of(crc(i + 1));
            }
        }
        return isComplete || bytes.length == LENGTH_MAX ? OptionalLong.of(crc(bytes.length)) : OptionalLong.empty();
    }

    public boolean covers(long length) {
        return length <= bytes.length;
    }

    /**
     * Returns the encoding.
     *
     * @throws IllegalArgumentException when it is not supported
     */
    public FileEncoding encoding(Charset configured) {
        return FileEncoding.of(bytes, configured);
    }
}
