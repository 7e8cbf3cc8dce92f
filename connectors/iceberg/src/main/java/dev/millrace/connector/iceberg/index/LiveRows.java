package dev.millrace.connector.iceberg.index;

import java.util.ArrayDeque;
import java.util.Queue;
import org.roaringbitmap.RoaringBitmap;

/** Deletes the rows of one key that its changes replace. */
public final class LiveRows implements KeyMerge.Rows {
    private record Row(RoaringBitmap deleted, int position) {
        void delete() {
            deleted.add(position);
        }
    }

    private final Queue<Row> rows = new ArrayDeque<>(1);

    @Override
    public void onEarlier(RoaringBitmap deleted, int position) {
        rows.add(new Row(deleted, position));
    }

    @Override
    public void onChange(RoaringBitmap deleted, int position, long change) {
        Effect effect = KeyEntry.effect(change);
        if (effect == Effect.REPLACE || effect == Effect.DELETE) {
            rows.forEach(Row::delete);
            rows.clear();
        } else if (effect == Effect.DELETE_ONE && rows.size() > KeyEntry.staying(change)) {
            rows.remove().delete();
        }
        if (effect.hasRow()) {
            rows.add(new Row(deleted, position));
        }
    }
}
