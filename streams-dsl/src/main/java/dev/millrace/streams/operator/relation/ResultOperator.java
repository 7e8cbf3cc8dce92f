package dev.millrace.streams.operator.relation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.Rows;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteKey;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Makes records of changes. Those of a key are combined until the commit, so that an update is one record, and no tombstone. */
final class ResultOperator extends RelationOperator {

    private static final int PENDING_MAX = 50_000;

    /** A result of endless input counts as empty after this time. Most have a row by then, and their readers meet no description. */
    private static final long EMPTY_AFTER_MS = 10_000;

    private record Change(
            @Nullable Object[] key,
            @Nullable Object @Nullable [] before,
            @Nullable Object @Nullable [] after,
            long timestampMs) {}

    private final RelationStep.Result step;
    private final Map<ByteKey, Change> pending = new LinkedHashMap<>();
    private final long startMs;

    /** Is 0 while this task owes the topic its first record. */
    private final CommittedLong begun;

    /** The header of the records from the first tombstone of a row id up to the commit. */
    private @Nullable Header commit;

    ResultOperator(OperatorSetup setup, RelationStep.Result step) {
        super(setup);
        this.step = step;
        this.startMs = context.wallClockMs();
        this.begun = step.empty() != null && step.empty().partition() == setup.partition()
                ? setup.committedLong("begun")
                : new CommittedLong(1);
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        @Nullable Object[] key = Rows.select(row, step.key());
        @Nullable Object[] value = row.length == step.width() ? row : Arrays.copyOf(row, step.width());
        if (!step.retracts()) {
            for (long copy = 0; copy < weight; copy++) {
                write(key.length == 0 ? null : key, value, timestampMs);
            }
            return;
        }
        pending.merge(
                new ByteKey(StoredRows.toBytes(key)),
                new Change(key, weight < 0 ? value : null, weight < 0 ? null : value, timestampMs),
                (first, last) -> new Change(last.key, first.before, last.after, last.timestampMs));
        if (pending.size() >= PENDING_MAX) {
            writePending();
        }
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        writePending();
        commit = null;
        if (context.wallClockMs() - startMs >= EMPTY_AFTER_MS) {
            describeIfEmpty();
        }
        return true;
    }

    @Override
    public void onIdle(Idleness idleness) {
        if (idleness.isEndOfInput()) {
            flush(() -> false);
            describeIfEmpty();
        }
    }

    private void describeIfEmpty() {
        RelationStep.EmptyResult empty = step.empty();
        if (empty != null && begun.get() == 0) {
            writeWith(empty.description(), empty.key().length == 0 ? null : empty.key(), null, 0);
        }
    }

    /** Writes tombstones first, since a target may take two keys for equal, such as 1.0 and 1.00. */
    private void writePending() {
        String commitHeader = step.commitHeader();
        for (Change change : pending.values()) {
            if (change.after == null && change.before != null) {
                if (commit == null && commitHeader != null) {
                    commit = new RecordHeader(
                            commitHeader, Long.toString(context.wallClockMs()).getBytes(UTF_8));
                }
                var removed = commitHeader == null ? null : new RelationStep.Removed(change.key, change.before);
                writeWith(commit, change.key, removed, change.timestampMs);
            }
        }
        for (Change change : pending.values()) {
            if (change.after != null && !Arrays.deepEquals(change.before, change.after)) {
                writeWith(
                        change.before == null ? commit : step.replaces(), change.key, change.after, change.timestampMs);
            }
        }
        pending.clear();
    }

    private void writeWith(@Nullable Header header, @Nullable Object key, @Nullable Object value, long timestampMs) {
        Origin origin = context.origin();
        context.setOrigin(header == null ? origin : origin.withHeaders(new RecordHeaders().add(header)));
        write(key, value, timestampMs);
        context.setOrigin(origin);
    }

    /** Brokers refuse a time far ahead, and would soon delete a record of the time 0. */
    private void write(@Nullable Object key, @Nullable Object value, long timestampMs) {
        begun.set(1);
        long nowMs = context.wallClockMs();
        forward(key, value, timestampMs <= 0 ? nowMs : Math.min(timestampMs, nowMs));
    }
}
