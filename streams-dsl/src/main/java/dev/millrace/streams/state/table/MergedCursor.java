package dev.millrace.streams.state.table;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads stored rows with newer changes applied. */
public final class MergedCursor implements Cursor {

    private final Cursor stored;
    private final Cursor changes;
    private final int direction;
    private @Nullable ByteRow nextStored;
    private @Nullable ByteRow nextChange;

    public MergedCursor(Cursor stored, Cursor changes, boolean forward) {
        this.stored = stored;
        this.changes = changes;
        this.direction = forward ? 1 : -1;
        this.nextStored = stored.next();
        this.nextChange = changes.next();
    }

    @Override
    public @Nullable ByteRow next() {
        while (nextChange != null) {
            ByteRow change = nextChange;
            int order = nextStored == null ? 1 : direction * Arrays.compareUnsigned(nextStored.key(), change.key());
            if (order < 0) {
                break;
            }
            if (order == 0) {
                nextStored = stored.next();
            }
            nextChange = changes.next();
            if (change.value() != null) {
                return change;
            }
        }
        ByteRow row = nextStored;
        if (row != null) {
            nextStored = stored.next();
        }
        return row;
    }

    @Override
    public void close() {
        changes.close();
        stored.close();
    }
}
