package dev.millrace.connector.iceberg.table;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.iceberg.file.NewFile;
import dev.millrace.connector.iceberg.index.KeyEntry;
import dev.millrace.connector.iceberg.index.KeyFile;
import dev.millrace.connector.iceberg.index.KeyFileWriter;
import dev.millrace.rows.contract.batch.RowBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Writes the new rows of one partition to data files, and their keys to the index. It also takes the deletes of a {@link Segment}, which have only keys. One thread. */
final class PartitionWriter implements AutoCloseable {

    /** A partition asks for an open file whenever so many more bytes wait. */
    private static final int BUSY_BYTES = 256 << 10;

    /** Equal rows take almost no bytes, and a position must fit an int. */
    private static final int FILE_ROWS_MAX = 1 << 24;

    private record Spilled(long position, int length) {}

    private final Segment segment;
    private final Workspace workspace;
    private final @Nullable List<@Nullable Object> partition;
    private final List<Spilled> spilled = new ArrayList<>();
    private ByteBuffer waiting = ByteBuffer.allocate(0);
    private long bytesSinceRequest;
    private long requestTick;
    private long lastTick;
    private boolean isAdmitted;
    private @Nullable NewFile file;
    private @Nullable KeyFileWriter keys;
    private int rows;

    /** @param partition null for deletes */
    PartitionWriter(Segment segment, @Nullable List<@Nullable Object> partition) {
        this.segment = segment;
        this.workspace = segment.table.workspace;
        this.partition = partition;
        this.requestTick = workspace.tick();
    }

    long lastTick() {
        return lastTick;
    }

    /** Returns whether rows go to a file at once, which a batch needs. */
    boolean isAdmitted() {
        return isAdmitted;
    }

    /** @param key null in a segment without a key */
    void add(byte[] row, @Nullable KeyEntry key) throws IOException {
        lastTick = workspace.tick();
        if (isAdmitted) {
            write(row, key);
            return;
        }
        int bytes = Integer.BYTES + row.length + (key == null ? 0 : KeyEntry.BYTES);
        if (waiting.remaining() < bytes) {
            waiting = ByteBuffer.allocate(2 * waiting.position() + bytes).put(waiting.flip());
        }
        waiting.putInt(row.length).put(row);
        if (key != null) {
            waiting.putLong(key.high()).putLong(key.low()).putLong(key.change());
        }
        workspace.onWaiting(this, bytes);
        bytesSinceRequest += bytes;
        if (bytesSinceRequest >= BUSY_BYTES) {
            isAdmitted = workspace.admit(this, requestTick);
            bytesSinceRequest = 0;
            requestTick = lastTick;
            if (isAdmitted) {
                writeWaiting();
            }
        }
    }

    void add(RowBatch stored, List<KeyEntry> entries) throws IOException {
        lastTick = workspace.tick();
        file().rows().write(stored);
        for (KeyEntry entry : entries) {
            keys().add(entry);
        }
        onWritten(stored.size());
    }

    void spill() throws IOException {
        if (waiting.position() > 0) {
            spilled.add(new Spilled(workspace.spillFile().position(), waiting.position()));
            Utils.writeFully(workspace.spillFile(), waiting.flip());
            waiting = ByteBuffer.allocate(0);
        }
    }

    private void writeWaiting() throws IOException {
        for (Spilled part : spilled) {
            ByteBuffer bytes = ByteBuffer.allocate(part.length);
            Utils.readFullyOrFail(workspace.spillFile(), bytes, part.position, "spilled rows");
            writeAll(bytes.flip());
        }
        spilled.clear();
        writeAll(waiting.flip());
        waiting = ByteBuffer.allocate(0);
    }

    private void writeAll(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            byte[] row = new byte[bytes.getInt()];
            bytes.get(row);
            write(row, segment.hasKey() ? new KeyEntry(bytes.getLong(), bytes.getLong(), bytes.getLong()) : null);
        }
    }

    private void write(byte[] row, @Nullable KeyEntry key) throws IOException {
        if (key != null) {
            keys().add(key);
        }
        if (partition != null) {
            file().rows().write(row);
            onWritten(1);
        }
    }

    private void onWritten(int count) throws IOException {
        rows += count;
        if (rows >= FILE_ROWS_MAX || file().rows().bytes() >= segment.targetBytes) {
            endFile();
        }
    }

    private NewFile file() throws IOException {
        if (file == null) {
            file = new NewFile(segment.table.files, segment.layout, workspace.newScratch());
        }
        return file;
    }

    private KeyFileWriter keys() throws IOException {
        if (keys == null) {
            keys = new KeyFileWriter(
                    segment.indexOf(partition == null ? UUID.randomUUID().toString() : file().url()));
        }
        return keys;
    }

    private void endFile() throws IOException {
        KeyFile index = keys == null ? null : keys.finish();
        keys = null;
        rows = 0;
        try (NewFile ended = file) {
            file = null;
            if (ended != null) {
                segment.onFile(ended.store(), requireNonNull(partition), index);
            } else if (index != null) {
                segment.onDeletes(index);
            }
        }
    }

    /** Stores all rows so far. More may follow. */
    void finish() throws IOException {
        writeWaiting();
        endFile();
        close();
    }

    @Override
    public void close() {
        Utils.closeQuietly(file, "an unfinished file");
        isAdmitted = false;
        workspace.release(this);
    }
}
