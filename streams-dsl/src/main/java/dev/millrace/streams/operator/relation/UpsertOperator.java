package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.UnfitValueException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Replaces the row of a record key. An unreadable record removes the row, and waits for its own replacement. */
final class UpsertOperator extends StatefulOperator {

    private final int width;

    /** Its keys begin with a deadline, unlike those of records. */
    private final @Nullable FailingRows unreadable;

    UpsertOperator(OperatorSetup setup, RelationStep.Upsert step) {
        super(setup, step);
        this.width = Objects.requireNonNullElse(step.width(), Integer.MAX_VALUE);
        this.unreadable = step.width() == null ? null : keepFailingRows(0, this::report);
    }

    @Override
    void onChange(@Nullable Object[] keyed, long weight, long timestampMs) {
        int last = keyed.length - 1;
        byte[] key = (byte[]) requireNonNull(keyed[last]);
        StoreEntry.Plain entry = store.entry(key, StoreEntry.Plain::new);
        @Nullable Object[] before = entry.row;
        @Nullable Object[] after = weight < 0 ? null : Arrays.copyOf(keyed, last);
        if (!Arrays.deepEquals(before, after) || (after != null && after.length > width)) {
            store.set(entry, after);
            replace(readable(key, before, -1), readable(key, after, 1), timestampMs);
        }
    }

    /** Returns a row, or else counts its unreadable record and returns null. */
    private @Nullable Object @Nullable [] readable(byte[] key, @Nullable Object @Nullable [] row, long weight) {
        if (row == null || row.length <= width) {
            return row;
        }
        requireNonNull(unreadable).add(new Object[] {key, row[width]}, weight);
        return null;
    }

    private void report(@Nullable Object[] keyAndReason) {
        if (keyAndReason[1] instanceof List<?> columns) {
            throw lackOf(columns);
        }
        onBadRow(keyAndReason, new UnfitValueException((String) requireNonNull(keyAndReason[1])));
    }

    /** No policy may skip this: all rows of the table would leave the result. */
    private RecordFailedException lackOf(List<?> columns) {
        ConsumerRecord<byte[], byte[]> record = context.origin().record();
        return new RecordFailedException(
                (record == null ? "A table" : "Table " + record.topic()) + " has lost the columns " + columns
                        + ", which the query reads; restore them in its source, or change the query and apply the pipeline with --recompute",
                new LostColumnsException(columns));
    }
}
