package dev.millrace.connector.iceberg.table;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.iceberg.file.UnfitRowsException;
import dev.millrace.connector.iceberg.index.Effect;
import dev.millrace.connector.iceberg.type.Columns;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.history.Timeline;
import dev.millrace.rows.contract.batch.RowBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.PartitionSpec;
import org.jspecify.annotations.Nullable;

/** The changes of a table since its last commit. One thread. */
public final class PendingChanges implements AutoCloseable {

    private final LakeTable table;
    private final boolean keepsHistory;
    private final List<Segment> segments = new ArrayList<>();
    private @Nullable Segment last;

    private boolean truncates;
    private boolean mayBeCommitted;

    // Of a history.
    private Timeline.Times times = Timeline.Times.OF_RECORDS;
    private long earliest = Long.MAX_VALUE;

    public PendingChanges(LakeTable table, boolean keepsHistory) {
        this.keepsHistory = keepsHistory;
        this.table = table;
    }

    public boolean hasRows() {
        return last != null;
    }

    public boolean truncates() {
        return truncates;
    }

    /** Deletes all rows so far, committed or not. In a history, this only ends the versions that don't come again before the commit. */
    public void truncate() {
        close();
        truncates = true;
    }

    public void add(Change change, PartitionSpec spec) throws IOException, ValueException {
        if (last == null || !last.takes(change)) {
            finish();

            last = new Segment(table, spec, change.columns(), change.key());
            segments.add(last);
        }
        last.add(change);
    }

    /** Adds the row for a record of {@link dev.millrace.rows.connect.history.VersionRecords}. */
    public void addVersion(Change row, Timeline.Times ofRecord, PartitionSpec spec) throws IOException, ValueException {
        Columns columns = row.columns();
        add(new Change(columns, Effect.REPLACE, List.of(columns.placeOf(History.KEY_HASH)), row.row(), 0), spec);
        earliest = Math.min(earliest, (Long) requireNonNull(row.row()[columns.placeOf(History.FROM)]));
        times = ofRecord;
    }

    public boolean takesBatch(Change like) {
        return last != null && last.takesBatch(like);
    }

    /** See {@link Segment#add(RowBatch, List)}. */
    public void add(RowBatch stored, List<@Nullable Object[]> keys) throws IOException {
        requireNonNull(last).add(stored, keys);
    }

    /** Stores all rows so far in the warehouse. After a failure, only {@link #close} may follow. */
    public void finish() throws IOException {
        if (last != null) {
            last.finish();
        }
    }

    /** Applies the finished changes to a version of the table. Can be repeated for another version. */
    public void applyTo(Contents contents, Columns columns) throws IOException {
        requireFiles();
        if (keepsHistory) {
            applyVersions(contents);
        } else {
            applyRows(contents);
        }
        if (!columns.former().isEmpty()) {
            List<LiveFile> outdated = contents.files().stream()
                    .filter(file ->
                            file.addedWith == null || !file.addedWith.former().equals(columns.former()))
                    .toList();
            if (columns.isNarrowed() && !outdated.isEmpty()) {
                throw new UnfitRowsException("some rows have not come again in the new type");
            }
            contents.rewrite(outdated);
        }
        mayBeCommitted = true;
    }

    private void applyRows(Contents contents) throws IOException {
        if (truncates) {
            contents.files().forEach(LiveFile::deleteAll);
        }
        for (Segment segment : segments) {
            segment.applyTo(contents);
        }
    }

    private void applyVersions(Contents contents) throws IOException {
        var rules = new Timeline.Rules(times, truncates, TimeUnit.MILLISECONDS.toMicros(table.nowMs()));
        try (var merge = new HistoryMerge(table, contents, rules)) {
            merge.apply(segments, earliest);
        }
    }

    /** Another engine may have removed them as orphans during an outage of the catalog. */
    private void requireFiles() throws IOException {
        for (String url : urls()) {
            if (!table.files.locate(url).isFile()) {
                throw new OutdatedException(table.name());
            }
        }
    }

    private List<String> urls() {
        return segments.stream().flatMap(segment -> segment.urls().stream()).toList();
    }

    /** Deletes the new files, unless a commit may have them: a request without an answer can take effect at any later time. */
    @Override
    public void close() {
        segments.forEach(Segment::close);
        if (!mayBeCommitted) {
            table.deleteUnused(urls());
        }
        segments.clear();
        last = null;
    }
}
