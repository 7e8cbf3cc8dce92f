package dev.millrace.connector.iceberg.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The index of one data file, with an entry for each row. A data file never changes, so its index is never outdated.
 *
 * <p>The entries form runs of consecutive rows, each sorted by hash. An entry's first number has a prefix of the hash above the row's place in its run.
 * Each block of entries ends with a checksum, so the file needs no flush.
 */
public record KeyFile(Path path, long entries) {

    static final int RUN_BITS = 18;
    static final int RUN_ENTRIES = 1 << RUN_BITS;
    static final int BLOCK_ENTRIES = 128;
    static final int BLOCK_BYTES = BLOCK_ENTRIES * KeyEntry.BYTES + Integer.BYTES;

    /** An index file that is missing or damaged. It is deleted, so the next attempt makes it again. */
    public static final class LostException extends IOException {
        LostException(Path path) {
            super("the index " + path + " is lost or damaged");
        }
    }

    /** Returns the name for the index of a data file by some key. It begins with {@link #namePrefix}. */
    public static String name(String dataFile, String key) {
        return namePrefix(dataFile) + "." + namePrefix(KeyHasher.VERSION + key);
    }

    public static String namePrefix(String dataFile) {
        return UUID.nameUUIDFromBytes(dataFile.getBytes(UTF_8)).toString();
    }

    public boolean isWhole() {
        return path.toFile().length() == (entries + BLOCK_ENTRIES - 1) / BLOCK_ENTRIES * BLOCK_BYTES;
    }

    LostException lose() throws IOException {
        Files.deleteIfExists(path);
        return new LostException(path);
    }

    static int checksum(ByteBuffer block) {
        var crc = new CRC32C();
        crc.update(block.slice(0, BLOCK_BYTES - Integer.BYTES));
        return (int) crc.getValue();
    }
}
