package dev.millrace.connector.iceberg.table;

import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Owns the local folder and the memory that all tables of a task share. A few busy partitions write their files at once. The rows of all others wait in
 * memory, and beyond a limit in a spill file. So each partition gets one file for a commit, however many there are. One thread.
 */
public final class Workspace implements AutoCloseable {

    private static final int WAITING_BYTES_MAX = 8 << 20;

    /** Each has a row group in memory. */
    private static final int OPEN_FILES_MAX = 2;

    private final Path folder;
    private final boolean isTemporary;
    private final Set<PartitionWriter> open = new HashSet<>();
    private final Set<PartitionWriter> waiting = new HashSet<>();
    private @Nullable FileChannel spill;
    private long waitingBytes;
    private long ticks;

    /** @param lasting null for a temporary folder */
    public Workspace(@Nullable String lasting) {
        try {
            isTemporary = lasting == null;
            folder = lasting == null ? Files.createTempDirectory("millrace-iceberg") : Path.of(lasting);
        } catch (IOException e) {
            throw Code.OTHER
                    .of("there is no folder for the index ({}); check java.io.tmpdir", e)
                    .toException(e);
        }
    }

    Path indexFolder(String table) {
        return folder.resolve(table);
    }

    /** Returns a file without a name, so that a kill leaves nothing behind. */
    FileChannel newScratch() throws IOException {
        return FileChannel.open(
                Files.createTempFile(Files.createDirectories(folder), ".", ".rows"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Returns a number that orders the writes of all partitions. */
    long tick() {
        return ++ticks;
    }

    /** Returns whether a partition may keep a file open. It takes the place of another that has had no row since a tick. */
    boolean admit(PartitionWriter busy, long sinceTick) throws IOException {
        for (PartitionWriter other : List.copyOf(open)) {
            if (open.size() == OPEN_FILES_MAX && other.lastTick() < sinceTick) {
                other.finish();
            }
        }
        return open.size() < OPEN_FILES_MAX && open.add(busy);
    }

    void onWaiting(PartitionWriter partition, int bytes) throws IOException {
        waiting.add(partition);
        waitingBytes += bytes;
        if (waitingBytes >= WAITING_BYTES_MAX) {
            for (PartitionWriter each : waiting) {
                each.spill();
            }
            waitingBytes = 0;
        }
    }

    FileChannel spillFile() throws IOException {
        if (spill == null) {
            spill = newScratch();
        }
        return spill;
    }

    /** Forgets a partition that has no rows left. */
    void release(PartitionWriter partition) {
        open.remove(partition);
        waiting.remove(partition);
        if (waiting.isEmpty()) {
            Utils.closeQuietly(spill, "the spill file");
            spill = null;
            waitingBytes = 0;
        }
    }

    @Override
    public void close() {
        if (isTemporary) {
            Utils.closeQuietly(() -> Utils.delete(folder.toFile()), "the folder of the index");
        }
    }
}
