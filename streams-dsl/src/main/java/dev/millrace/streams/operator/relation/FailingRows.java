package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows of a changing relation on which a function fails, and reports those that outlast their step. With plain input, they must
 * outlast a delay or the input. A task that failed at once would never reach the record that corrects the row. An entry has the copies, their first time, and the input record that caused them.
 */
final class FailingRows {

    private static final long DELAY_MS = 30_000;

    private final RowStore store;
    private final byte[] prefix;
    private final OperatorContext context;
    private final Consumer<@Nullable Object[]> report;
    private long checkAtMs;
    private boolean mayHaveRows = true;
    private boolean hadPosition;
    private boolean changedInStep = true;

    /** @param report repeats the failure of a row, and applies the policy */
    FailingRows(RowStore store, byte[] prefix, OperatorContext context, Consumer<@Nullable Object[]> report) {
        this.store = store;
        this.prefix = prefix;
        this.context = context;
        this.report = report;
    }

    /** With plain input, a task that has failed for a row gets the time to read its correction. */
    void start() {
        checkAtMs = context.wallClockMs() + DELAY_MS;
    }

    void add(@Nullable Object[] row, long weight) {
        mayHaveRows = true;
        changedInStep = true;
        byte[] key = Member.concat(prefix, StoredRows.toBytes(row));
        var entry = new StoreEntry.Plain(store.get(key));
        long copies = entry.number(0) + weight;
        if (entry.row == null && copies <= 0) {
            return;
        }
        @Nullable
        Object[] value = entry.row == null
                ? new Object[] {copies, context.wallClockMs(), toParts(context.inputRecord())}
                : new Object[] {copies, entry.row[1], entry.row[2]};
        store.put(key, copies <= 0 ? null : StoredRows.toBytes(value), context.wallClockMs());
    }

    void onFlush() {
        Stepping stepping = context.stepping();
        if (stepping == Stepping.UNDER_WAY) {
            return;
        }
        changedInStep = false;
        if (stepping == Stepping.PARTLY_AT_POSITION && !hadPosition) {
            start(); // The plain input has waited for the first load.
        }
        hadPosition = true;
        long nowMs = context.wallClockMs();
        if (stepping == Stepping.AT_POSITION) {
            reportUpTo(Long.MAX_VALUE);
        } else if (nowMs >= checkAtMs) {
            checkAtMs = nowMs + DELAY_MS / 10;
            reportUpTo(nowMs - DELAY_MS);
        }
    }

    /** The newest position may be the one at which the job has failed, since a mirror that starts with the job has yet to announce another. */
    boolean awaitsCorrection() {
        if (hadPosition) {
            return false;
        }
        try (Cursor rows = store.scan(KeyRange.withPrefix(prefix), true)) {
            return rows.next() != null;
        }
    }

    boolean awaitsPosition() {
        return context.stepping() != Stepping.NONE
                && mayHaveRows
                && (changedInStep || context.wallClockMs() >= checkAtMs);
    }

    void onIdle(Idleness idleness) {
        if (idleness.isEndOfInput()) {
            reportUpTo(Long.MAX_VALUE);
        }
    }

    private void reportUpTo(long sinceMs) {
        if (!mayHaveRows) {
            return;
        }
        boolean hasLaterRows = false;
        Origin origin = context.origin();
        try (Cursor rows = store.scan(KeyRange.withPrefix(prefix), true)) {
            for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                var entry = new StoreEntry.Plain(row.value());
                if (entry.number(1) <= sinceMs) {
                    var cause = requireNonNull(entry.row)[2] instanceof List<?> parts ? ofParts(parts) : null;
                    context.setOrigin(new Origin(cause, null, origin.timestampMs(), origin.sourceTimeMs()));
                    report.accept(StoredRows.read(row.key(), prefix.length));
                    store.put(row.key(), null, context.wallClockMs());
                } else {
                    hasLaterRows = true;
                }
            }
        }
        mayHaveRows = hasLaterRows;
        context.setOrigin(origin);
    }

    /** Returns position, time, key and value, and then the name and the value of each header. */
    private static @Nullable List<?> toParts(@Nullable ConsumerRecord<byte[], byte[]> record) {
        if (record == null) {
            return null;
        }
        var parts = new ArrayList<@Nullable Object>(Arrays.asList(
                record.topic(), record.partition(), record.offset(), record.timestamp(), record.key(), record.value()));
        record.headers().forEach(header -> parts.addAll(Arrays.asList(header.key(), header.value())));
        return parts;
    }

    private static ConsumerRecord<byte[], byte[]> ofParts(List<?> parts) {
        var headers = new RecordHeaders();
        for (int at = 6; at < parts.size(); at += 2) {
            headers.add((String) parts.get(at), (byte[]) parts.get(at + 1));
        }
        return new ConsumerRecord<>(
                (String) parts.get(0),
                (Integer) parts.get(1),
                (Long) parts.get(2),
                (Long) parts.get(3),
                TimestampType.CREATE_TIME,
                ConsumerRecord.NULL_SIZE,
                ConsumerRecord.NULL_SIZE,
                (byte[]) parts.get(4),
                (byte[]) parts.get(5),
                headers,
                Optional.empty());
    }
}
