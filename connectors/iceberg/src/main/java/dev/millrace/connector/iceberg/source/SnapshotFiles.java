package dev.millrace.connector.iceberg.source;

import dev.millrace.connector.iceberg.catalog.Lake;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.util.SnapshotUtil;

/** Finds the files of a reading: all of a snapshot, or those that were appended after an earlier one. */
final class SnapshotFiles {

    record Part(DataFile file, List<DeleteFile> deletes) {}

    private SnapshotFiles() {}

    /** Returns the same order at each call. Older files come first, so that a key's last record is its newest row. */
    static List<Part> of(BaseTable table, String name, SnapshotOffset reading) throws IOException {
        if (reading.snapshot() == reading.after()) {
            return List.of();
        }
        Snapshot snapshot = table.snapshot(reading.snapshot());
        if (snapshot == null) {
            throw lostSnapshot(name);
        }
        return reading.after() == SnapshotOffset.NONE ? all(table, snapshot) : appended(table, name, reading);
    }

    private static List<Part> all(BaseTable table, Snapshot snapshot) throws IOException {
        List<Part> parts = new ArrayList<>();
        try (CloseableIterable<FileScanTask> tasks = table.newScan()
                .useSnapshot(snapshot.snapshotId())
                .planWith(Lake.POOL)
                .planFiles()) {
            tasks.forEach(task -> parts.add(new Part(task.file(), task.deletes())));
        }
        // Format 1 has no sequence numbers, but writers list the newest manifest first.
        Map<String, Integer> ranks = new HashMap<>();
        snapshot.dataManifests(table.io()).forEach(manifest -> ranks.put(manifest.path(), -ranks.size()));
        parts.sort(Comparator.comparing(
                Part::file,
                Comparator.comparingLong((DataFile file) -> Objects.requireNonNullElse(file.dataSequenceNumber(), 0L))
                        .thenComparingInt(file -> ranks.getOrDefault(file.manifestLocation(), 0))
                        .thenComparing(DataFile::location)));
        return parts;
    }

    /** Iceberg's own incremental scan would silently skip the snapshots that change or delete rows. */
    private static List<Part> appended(BaseTable table, String name, SnapshotOffset reading) {
        List<Part> parts = new ArrayList<>();
        for (Snapshot snapshot : SnapshotUtil.ancestorsOf(reading.snapshot(), table::snapshot)) {
            if (!DataOperations.REPLACE.equals(snapshot.operation())) {
                SnapshotChanges changes =
                        SnapshotChanges.builderFor(table).snapshot(snapshot).build();
                if (changes.removedDataFiles().iterator().hasNext()
                        || changes.addedDeleteFiles().iterator().hasNext()) {
                    throw Code.STALE_OFFSETS.error(
                            "rows of table {} were changed or deleted after its last reading; use {mirror:} to follow such changes, or {start-again}",
                            Term.table(name));
                }
                parts.addAll(
                        0,
                        StreamSupport.stream(changes.addedDataFiles().spliterator(), false)
                                .sorted(Comparator.comparing(DataFile::location))
                                .map(file -> new Part(file.copyWithoutStats(), List.of()))
                                .toList());
            }
            if (hasParent(table, snapshot, reading.after())) {
                return parts;
            }
        }
        throw lostSnapshot(name);
    }

    /** When pyiceberg expires a snapshot, it removes the link to it. A manifest of that snapshot, with the preceding sequence number, proves the link. */
    private static boolean hasParent(BaseTable table, Snapshot snapshot, long parent) {
        return snapshot.parentId() != null
                ? snapshot.parentId() == parent
                : snapshot.dataManifests(table.io()).stream()
                        .anyMatch(manifest -> Objects.equals(manifest.snapshotId(), parent)
                                && manifest.sequenceNumber() + 1 == snapshot.sequenceNumber());
    }

    private static RuntimeException lostSnapshot(String name) {
        return Code.STALE_OFFSETS.error(
                "the snapshots of table {} since its last reading have expired, or the table was rolled back or replaced; use {mirror:} to compare it, or {start-again}",
                Term.table(name));
    }
}
