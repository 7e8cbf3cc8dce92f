package dev.millrace.broker.log.index;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.directory.ChecksummedNumbers;
import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.directory.SegmentLocation;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Crc32C;
import org.jspecify.annotations.Nullable;

/**
 * The {@code .txnindex} file of a segment, in Apache Kafka's format. The format has no checksum, and a wrong entry
 * would show aborted records to consumers or hide committed ones. Millrace therefore stores a checksum in a second
 * file. If it is missing or does not match, the index is rebuilt from the log. A segment without aborted transactions
 * has neither file.
 */
public final class TransactionIndexFile {
    private static final short VERSION = 0;
    private static final int ENTRY_BYTES = Short.BYTES + 4 * Long.BYTES;
    private static final String CHECKSUM_HEADER = "txnindex-checksum 1";

    private final Disk disk;
    private final String path;
    private final String checksumPath;

    public TransactionIndexFile(SegmentLocation location) {
        this(location, "");
    }

    /** @param stage a suffix for the file names during a cleaning */
    public TransactionIndexFile(SegmentLocation location, String stage) {
        this.disk = location.disk();
        this.path = location.path(LogFileNames.TRANSACTION_INDEX + stage);
        this.checksumPath = location.path(LogFileNames.TRANSACTION_CHECKSUM + stage);
    }

    boolean exists() throws IOException {
        return disk.exists(path) || disk.exists(checksumPath);
    }

    /** Returns the entries, or null if the file does not match its checksum. */
    public AbortedTransactions.Entry @Nullable [] read() throws IOException {
        ByteBuffer found = AtomicFile.read(disk, path);
        ByteBuffer bytes = found == null ? ByteBuffer.allocate(0) : found;
        if (!disk.exists(checksumPath)) {
            return bytes.hasRemaining() ? null : new AbortedTransactions.Entry[0];
        }
        long[] sums = ChecksummedNumbers.read(disk, checksumPath, CHECKSUM_HEADER, 2);
        if (sums == null || sums[0] != bytes.remaining() || sums[1] != Crc32C.compute(bytes, 0, bytes.remaining())) {
            return null;
        }
        AbortedTransactions.Entry[] entries = new AbortedTransactions.Entry[bytes.remaining() / ENTRY_BYTES];
        for (int i = 0; i < entries.length; i++) {
            if (bytes.getShort() != VERSION) {
                return null;
            }
            entries[i] =
                    new AbortedTransactions.Entry(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
        }
        return entries;
    }

    /** @param from the index of the first entry that is not in the file yet */
    public void write(AbortedTransactions.Entry[] entries, int from) throws IOException {
        ByteBuffer bytes = encode(entries);
        long checksum = Crc32C.compute(bytes, 0, bytes.remaining());
        long size = bytes.remaining();
        long keep = (long) from * ENTRY_BYTES;
        try (DiskFile file = disk.open(path, true)) {
            file.truncate(keep);
            file.write(bytes.position((int) keep), keep);
        }
        AtomicFile.writeUnforced(disk, checksumPath, ChecksummedNumbers.encode(CHECKSUM_HEADER, size, checksum));
    }

    public void force() throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            file.force();
        }
        try (DiskFile file = disk.open(checksumPath, false)) {
            file.force();
        }
    }

    /** Returns the path of the file, for messages. */
    String description() {
        return disk.describe(path);
    }

    private static ByteBuffer encode(AbortedTransactions.Entry[] entries) {
        ByteBuffer bytes = ByteBuffer.allocate(entries.length * ENTRY_BYTES);
        for (AbortedTransactions.Entry entry : entries) {
            bytes.putShort(VERSION)
                    .putLong(entry.producerId())
                    .putLong(entry.firstOffset())
                    .putLong(entry.lastOffset())
                    .putLong(entry.lastStableOffset());
        }
        return bytes.flip();
    }
}
