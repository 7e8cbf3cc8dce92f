package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;

/** Owns the snapshots of the metadata log, under Apache Kafka's file names. Any thread. */
final class SnapshotFiles {
    private static final Pattern NAME = Pattern.compile("(\\d{20})-(\\d{10})\\.checkpoint");
    private static final String PARTIAL = ".part";

    private final Disk disk;
    private final String directory;
    private final NavigableSet<OffsetAndEpoch> ids = new ConcurrentSkipListSet<>();
    private final AtomicInteger writers = new AtomicInteger();

    SnapshotFiles(Disk disk, String directory) throws IOException {
        this.disk = disk;
        this.directory = directory;
        for (Disk.Entry entry : disk.list(directory)) {
            Matcher name = NAME.matcher(entry.name());
            if (name.matches()) {
                ids.add(new OffsetAndEpoch(Long.parseLong(name.group(1)), Integer.parseInt(name.group(2))));
            } else if (entry.name().endsWith(Snapshots.SUFFIX + PARTIAL)
                    || entry.name().endsWith(Snapshots.DELETE_SUFFIX)) {
                disk.delete(directory + '/' + entry.name());
            }
        }
    }

    /** Returns the complete snapshots, oldest first. */
    NavigableSet<OffsetAndEpoch> ids() {
        return ids;
    }

    Optional<RawSnapshotReader> read(OffsetAndEpoch id) {
        return ids.contains(id) ? Optional.of(new SnapshotSource(disk, path(id), id)) : Optional.empty();
    }

    /** Returns empty if the snapshot exists. */
    Optional<RawSnapshotWriter> create(OffsetAndEpoch id) {
        return ids.contains(id) ? Optional.empty() : Optional.of(DiskAccess.get(() -> new SnapshotTarget(id)));
    }

    void deleteBefore(OffsetAndEpoch kept) throws IOException {
        delete(ids.headSet(kept));
    }

    void deleteBetween(OffsetAndEpoch firstKept, OffsetAndEpoch nextKept) throws IOException {
        if (firstKept.compareTo(nextKept) < 0) {
            delete(ids.subSet(firstKept, false, nextKept, false));
        }
    }

    private void delete(Iterable<OffsetAndEpoch> obsolete) throws IOException {
        for (OffsetAndEpoch id : obsolete) {
            ids.remove(id);
            disk.delete(path(id));
        }
    }

    private String path(OffsetAndEpoch id) {
        return directory + '/' + Snapshots.filenameFromSnapshotId(id) + Snapshots.SUFFIX;
    }

    /** Opens the file for each read, since kafka-raft never closes a reader. */
    private record SnapshotSource(Disk disk, String path, OffsetAndEpoch snapshotId) implements RawSnapshotReader {
        @Override
        public long sizeInBytes() {
            return DiskAccess.get(() -> {
                try (DiskFile file = disk.open(path, false)) {
                    return file.size();
                }
            });
        }

        @Override
        public UnalignedRecords slice(long position, int size) {
            return new UnalignedMemoryRecords(read(position, size));
        }

        @Override
        public Records records() {
            return MemoryRecords.readableRecords(read(0, Math.toIntExact(sizeInBytes())));
        }

        private ByteBuffer read(long position, int size) {
            return DiskAccess.get(() -> {
                try (DiskFile file = disk.open(path, false)) {
                    ByteBuffer bytes = ByteBuffer.allocate(size);
                    file.read(bytes, position);
                    return bytes.flip();
                }
            });
        }
    }

    private final class SnapshotTarget implements RawSnapshotWriter {
        private final OffsetAndEpoch id;
        private final String partial;
        private final DiskFile file;
        private long size;
        private boolean frozen;

        SnapshotTarget(OffsetAndEpoch id) throws IOException {
            this.id = id;
            this.partial = directory
                    + '/'
                    + Snapshots.filenameFromSnapshotId(id)
                    + writers.incrementAndGet()
                    + Snapshots.SUFFIX
                    + PARTIAL;
            this.file = disk.open(partial, true);
        }

        @Override
        public OffsetAndEpoch snapshotId() {
            return id;
        }

        @Override
        public long sizeInBytes() {
            return size;
        }

        @Override
        public void append(MemoryRecords records) {
            write(records.buffer());
        }

        @Override
        public void append(UnalignedMemoryRecords records) {
            write(records.buffer());
        }

        private void write(ByteBuffer bytes) {
            long position = size;
            size += bytes.remaining();
            DiskAccess.perform(() -> file.write(bytes, position));
        }

        @Override
        public boolean isFrozen() {
            return frozen;
        }

        @Override
        public void freeze() {
            DiskAccess.perform(() -> {
                file.force();
                file.close();
                disk.rename(partial, path(id));
                disk.syncDirectory(directory);
            });
            frozen = true;
            ids.add(id);
        }

        @Override
        public void close() {
            if (!frozen) {
                DiskAccess.perform(file::close);
                DiskAccess.perform(() -> disk.delete(partial));
            }
        }
    }
}
