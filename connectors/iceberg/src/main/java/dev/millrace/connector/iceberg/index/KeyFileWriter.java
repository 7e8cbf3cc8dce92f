package dev.millrace.connector.iceberg.index;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** Writes a {@link KeyFile}, with one run in memory. It keeps no file open. One thread. */
public final class KeyFileWriter {

    private final Path path;
    private long[] places = {};
    private long[] lows = {};
    private long[] changes = {};
    private int size;
    private long written;

    public KeyFileWriter(Path path) {
        this.path = path;
    }

    /** Adds the entry of the next row. */
    public void add(KeyEntry entry) throws IOException {
        if (size == places.length) {
            places = Arrays.copyOf(places, Math.max(KeyFile.BLOCK_ENTRIES, 2 * size));
            lows = Arrays.copyOf(lows, places.length);
            changes = Arrays.copyOf(changes, places.length);
        }
        places[size] = ((entry.high() >>> 1) & -KeyFile.RUN_ENTRIES) | size;
        lows[size] = entry.low();
        changes[size++] = entry.change();
        if (size == KeyFile.RUN_ENTRIES) {
            writeRun();
        }
    }

    public KeyFile finish() throws IOException {
        writeRun();
        return new KeyFile(path, written);
    }

    private void writeRun() throws IOException {
        Arrays.sort(places, 0, size);
        Files.createDirectories(path.getParent());
        ByteBuffer block = ByteBuffer.allocate(KeyFile.BLOCK_BYTES);
        try (OutputStream out = Files.newOutputStream(
                path,
                StandardOpenOption.CREATE,
                written == 0 ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND)) {
            for (int first = 0; first < size; first += KeyFile.BLOCK_ENTRIES) {
                block.clear();
                for (int i = first; i < Math.min(size, first + KeyFile.BLOCK_ENTRIES); i++) {
                    int row = (int) places[i] & (KeyFile.RUN_ENTRIES - 1);
                    block.putLong(places[i]).putLong(lows[row]).putLong(changes[row]);
                }
                out.write(block.putInt(KeyFile.BLOCK_BYTES - Integer.BYTES, KeyFile.checksum(block))
                        .array());
            }
        }
        written += size;
        size = 0;
    }
}
