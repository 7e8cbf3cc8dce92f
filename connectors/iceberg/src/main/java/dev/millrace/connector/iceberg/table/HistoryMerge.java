package dev.millrace.connector.iceberg.table;

import dev.millrace.connector.iceberg.index.Effect;
import dev.millrace.connector.iceberg.index.KeyMerge;
import dev.millrace.connector.iceberg.type.Columns;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.history.Timeline;
import dev.millrace.rows.connect.history.Version;
import java.io.Closeable;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.List;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.kafka.common.utils.Utils;
import org.roaringbitmap.RoaringBitmap;

/**
 * Applies changes to a history table. Each change was written as a current version. This deletes the rows that add nothing, and
 * rewrites those whose periods change. One thread.
 */
final class HistoryMerge implements Closeable {
    private final LakeTable table;
    private final Contents contents;
    private final Timeline.Rules rules;
    /** By the deleted positions of their files. */
    private final IdentityHashMap<RoaringBitmap, Periods> loaded = new IdentityHashMap<>();

    private final class VersionsOfKey implements KeyMerge.Rows {
        private final Timeline<Periods.Place> timeline =
                new Timeline<>(rules, version -> version.place().periods().put(version));

        @Override
        public void onEarlier(RoaringBitmap deleted, int position) throws IOException {
            timeline.add(periodsOf(deleted).get(position));
        }

        @Override
        public void onChange(RoaringBitmap deleted, int position, long change) throws IOException {
            timeline.apply(periodsOf(deleted).get(position));
        }
    }

    HistoryMerge(LakeTable table, Contents contents, Timeline.Rules rules) {
        this.table = table;
        this.contents = contents;
        this.rules = rules;
    }

    /** @param earliest the time of the earliest change. A file whose versions end before it is not read */
    void apply(List<Segment> segments, long earliest) throws IOException {
        Expression isCurrent = Expressions.isNull(History.TO);
        if (rules.renews()) {
            for (LiveFile file : contents.files(isCurrent)) {
                periodsOf(file.deleted);
            }
        }
        for (Segment segment : segments) {
            segment.applyTo(
                    contents,
                    contents.files(Expressions.or(isCurrent, Expressions.greaterThanOrEqual(History.TO, earliest))),
                    VersionsOfKey::new);
        }
        try (Segment rewritten = contents.newSegment()) {
            for (Periods periods : loaded.values()) {
                rewrite(periods, rewritten);
            }
            rewritten.finish();
            rewritten.applyTo(contents);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each file has its own instance.
    private Periods periodsOf(RoaringBitmap deleted) throws IOException {
        Periods periods = loaded.get(deleted);
        if (periods == null) {
            LiveFile file = contents.files().stream()
                    .filter(each -> each.deleted == deleted)
                    .findFirst()
                    .orElseThrow();
            periods = new Periods(file, table.indexFolder());
            loaded.put(deleted, periods);
            periods.load(table.files, contents.columns(), rules.renews() && file.addedWith == null);
        }
        return periods;
    }

    private void rewrite(Periods periods, Segment rewritten) throws IOException {
        LiveFile file = periods.file;
        RoaringBitmap positions = RoaringBitmap.andNot(periods.edited, file.deleted);
        if (positions.isEmpty()) {
            return;
        }
        Columns columns = contents.columns();
        int from = columns.placeOf(History.FROM);
        int to = columns.placeOf(History.TO);
        table.files.read(file.data, columns.fields(), columns.former(), positions::contains, (position, row) -> {
            Version<?> version = periods.get(position);
            long end = version.to() == Version.UNCONFIRMED
                    ? Math.max(rules.nowMicros(), version.from() + 1)
                    : version.to();
            row[from] = version.from();
            row[to] = end == Version.OPEN ? null : end;
            rewritten.add(new Change(columns, Effect.ADD, List.of(), row, 0));
        });
        file.deleted.or(positions);
    }

    @Override
    public void close() throws IOException {
        Utils.closeAll(loaded.values().toArray(Periods[]::new));
    }
}
