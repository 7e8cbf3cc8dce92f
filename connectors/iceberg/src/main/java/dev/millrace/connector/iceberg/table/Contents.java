package dev.millrace.connector.iceberg.table;

import dev.millrace.connector.iceberg.catalog.Lake;
import dev.millrace.connector.iceberg.catalog.StagedCommit;
import dev.millrace.connector.iceberg.file.NewFile;
import dev.millrace.connector.iceberg.index.Effect;
import dev.millrace.connector.iceberg.type.Columns;
import dev.millrace.connector.iceberg.type.FieldNames;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.RowLevelOperationMode;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** The rows of one version of a table, as its files and their deleted positions. They are changed in memory, and then committed as one snapshot. One thread. */
public final class Contents {

    /** Takes the rows of a table. */
    public interface Rows {
        /** Returns whether the row is to be deleted. */
        boolean visit(@Nullable Object[] row) throws IOException, ValueException;
    }

    private final LakeTable table;
    private final StagedCommit staged;
    private final Columns columns;
    private final List<LiveFile> files = new ArrayList<>();

    /** Reads the manifests of a version, and gives it these columns. */
    public Contents(LakeTable table, BaseTable version, Columns columns) throws IOException {
        this.table = table;
        this.columns = columns;
        this.staged = new StagedCommit(version);
        staged.setSchema(columns.schema());
        try (CloseableIterable<FileScanTask> tasks =
                staged.table().newScan().planWith(Lake.POOL).planFiles()) {
            for (FileScanTask task : tasks) {
                files.add(
                        new LiveFile(task.file(), task.deletes(), table.deletes.of(task.file(), task.deletes()), null));
            }
        }
        table.deletes.retain(
                files.stream().flatMap(file -> file.deleteFiles.stream()).toList());
    }

    /** Returns the files that have rows left. */
    List<LiveFile> files() {
        return files.stream().filter(file -> file.rows() > 0).toList();
    }

    /** Returns those that are new, or whose statistics allow a row that meets a condition. */
    List<LiveFile> files(Expression condition) throws IOException {
        return matching(condition).stream().filter(file -> file.rows() > 0).toList();
    }

    private List<LiveFile> matching(Expression condition) throws IOException {
        Set<String> found = new HashSet<>();
        try (CloseableIterable<FileScanTask> tasks =
                staged.table().newScan().planWith(Lake.POOL).filter(condition).planFiles()) {
            tasks.forEach(task -> found.add(task.file().location()));
        }
        return files.stream()
                .filter(file -> file.addedWith != null || found.contains(file.data.location()))
                .toList();
    }

    /** Begins new files with the present columns and partitions. */
    Segment newSegment() {
        return new Segment(table, staged.current().spec(), columns, List.of());
    }

    public Columns columns() {
        return columns;
    }

    /** Returns whether the table's owner prefers rewritten files to delete files. */
    boolean copiesOnWrite() {
        return RowLevelOperationMode.COPY_ON_WRITE
                .modeName()
                .equalsIgnoreCase(staged.current().properties().get(TableProperties.MERGE_MODE));
    }

    long targetBytes() {
        return table.files.targetBytes();
    }

    /** Returns whether a sink has written a file. */
    boolean isOwn(LiveFile file) {
        return file.data.location().contains(StagedCommit.filePrefix(staged.table()));
    }

    /** Returns the commits after that of a file, or the intervals since then if those are more. The oldest snapshot stands for an expired one. */
    long ageOf(LiveFile file, long intervalMs) {
        Long number = file.data.dataSequenceNumber();
        if (number == null) {
            return 0;
        }
        long writtenMs = staged.current().snapshots().stream()
                .filter(snapshot -> snapshot.sequenceNumber() >= number)
                .mapToLong(Snapshot::timestampMillis)
                .min()
                .orElseGet(table::nowMs);
        return Math.max(staged.current().lastSequenceNumber() - number, (table.nowMs() - writtenMs) / intervalMs);
    }

    /** Returns whether the commit deletes or replaces rows of earlier snapshots. */
    public boolean overwrites() {
        return overwrites(files);
    }

    private static boolean overwrites(List<LiveFile> some) {
        return some.stream().anyMatch(file -> file.addedWith == null && file.hasNewDeletes());
    }

    /** Returns whether the commit deletes or replaces rows of an earlier file whose statistics allow a value in one of these columns. */
    public boolean overwritesValuesOf(List<NestedField> some) throws IOException {
        Expression hasValue = some.stream()
                .<Expression>map(column -> Expressions.notNull(column.name()))
                .reduce(Expressions.alwaysFalse(), Expressions::or);
        return !some.isEmpty() && overwrites() && overwrites(matching(hasValue));
    }

    /** Has the commit keep the rows before it for some time, unless the tag exists. */
    public void tagEarlierRows(String tag, Duration time) {
        table.tag(staged.table(), tag, time);
    }

    public long rows() {
        return files.stream().mapToLong(LiveFile::rows).sum();
    }

    LiveFile add(NewFile.Stored file, int specId, List<@Nullable Object> partition, Columns ofFile) {
        PartitionSpec spec = staged.current().spec(specId);
        DataFile data = DataFiles.builder(spec)
                .withPath(file.url())
                .withFileSizeInBytes(file.bytes())
                .withMetrics(file.metrics())
                .withSplitOffsets(file.splitOffsets())
                .withPartition(Partitioning.structOf(partition, spec))
                .build();
        var added = new LiveFile(data, List.of(), new RoaringBitmap(), ofFile);
        files.add(added);
        return added;
    }

    public void scan(Rows rows) throws IOException {
        scan(files(), rows);
    }

    private void scan(List<LiveFile> some, Rows rows) throws IOException {
        for (LiveFile file : some) {
            table.files.read(
                    file.data,
                    columns.fields(),
                    columns.former(),
                    position -> !file.deleted.contains(position),
                    (position, row) -> {
                        if (rows.visit(row)) {
                            file.deleted.add(position);
                        }
                    });
        }
    }

    /** Moves the rows of some files to new ones, with the present columns and partitions. */
    void rewrite(List<LiveFile> old) throws IOException {
        try (Segment segment = newSegment()) {
            scan(old, row -> {
                segment.add(new Change(columns, Effect.ADD, List.of(), row, 0));
                return true;
            });
            segment.finish();
            segment.applyTo(this);
        }
    }

    /** Commits the changes, with the sink's state. See {@link StagedCommit#publish}. */
    public void commit(String state) throws IOException {
        RowDelta delta = staged.table().newRowDelta();
        boolean changesRows = false;
        for (LiveFile file : files) {
            boolean isNew = file.addedWith != null;
            boolean stays = file.rows() > 0;
            if (isNew && stays) {
                delta.addRows(file.data);
            } else if (!isNew && !stays) {
                delta.removeRows(file.data);
            }
            if (!stays || file.hasNewDeletes()) {
                file.ownDeleteFiles().forEach(delta::removeDeletes);
            }
            if (stays && file.hasNewDeletes()) {
                delta.addDeletes(table.deletes.write(file, staged.current().spec(file.data.specId()), table.workspace));
            }
            changesRows |= isNew || file.hasNewDeletes();
        }
        // Incremental readers stop at an overwrite, as which an empty delta would count.
        publish(changesRows ? delta : staged.table().newFastAppend(), state);
    }

    /** Commits {@linkplain #rewrite rewritten} files as a snapshot that incremental readers skip. */
    public void commitRewrite(String state) throws IOException {
        RewriteFiles rewrite = staged.table()
                .newRewrite()
                .validateFromSnapshot(staged.current().currentSnapshot().snapshotId());
        for (LiveFile file : files) {
            if (file.addedWith != null) {
                rewrite.addFile(file.data);
            } else if (file.rows() == 0) {
                rewrite.deleteFile(file.data);
                file.ownDeleteFiles().forEach(rewrite::deleteFile);
            }
        }
        publish(rewrite, state);
    }

    private void publish(SnapshotUpdate<?> snapshot, String state) throws IOException {
        snapshot.set(LakeTable.STATE, state);
        snapshot.scanManifestsWith(Lake.POOL);
        snapshot.writeManifestsWith(Lake.POOL, 1);
        snapshot.commit();
        staged.table()
                .updateProperties()
                .set(LakeTable.STATE, state)
                .set(LakeTable.NAME, table.name())
                .set(FieldNames.PROPERTY, FieldNames.toJson(columns))
                .commit();
        staged.publish();
        table.deleteUnused(files.stream()
                .filter(file -> file.addedWith != null && file.rows() == 0)
                .map(file -> file.data.location())
                .toList());
        table.retainIndexOf(files());
    }
}
