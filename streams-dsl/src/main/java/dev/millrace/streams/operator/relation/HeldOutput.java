package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Holds the records of a program's table until their step ends, and writes the last one of each key. Its child serializes them, and calls {@link #write}. */
public final class HeldOutput extends Operator {
    /** Takes the serialized records of one topic. */
    @FunctionalInterface
    public interface TopicWriter {
        void write(byte @Nullable [] key, byte @Nullable [] value, long timestampMs, @Nullable Headers headers);
    }

    /** The heap that a pending record takes besides its bytes. */
    private static final int RECORD_BYTES = 250;

    private final TopicWriter topic;
    private final boolean isExactlyOnce;
    private final RowStore store;
    private final StoredChanges stored;

    /** A record's row has its value, and then the name and the value of each header. */
    private final Map<ByteKey, ResultChange> pending = new LinkedHashMap<>();

    private long pendingBytes;

    /** @param isExactlyOnce if not, the operator only sends the records that an earlier run has left */
    public HeldOutput(OperatorSetup setup, StoreSpec spec, TopicWriter topic, boolean isExactlyOnce) {
        super(setup);
        this.topic = topic;
        this.isExactlyOnce = isExactlyOnce;
        this.store = setup.openStore(spec, opened -> new RowStore(opened, context.memory()));
        this.stored = new StoredChanges(store, "", context);
    }

    @Override
    public void start() {
        stored.start();
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        forward(key, value, timestampMs);
    }

    public void write(byte @Nullable [] key, byte @Nullable [] value, long timestampMs, @Nullable Headers headers) {
        if (key == null || (!holds() && changesAwaitingPosition() == 0)) {
            topic.write(key, value, timestampMs, headers);
            return;
        }
        Object[] keyRow = {key.clone()}; // A serializer may use its array again.
        var row = new ArrayList<@Nullable Object>();
        row.add(value == null ? null : value.clone());
        if (headers != null) {
            headers.forEach(header -> Collections.addAll(row, header.key(), header.value()));
        }
        pending.put(
                new ByteKey(StoredRows.toBytes(keyRow)), new ResultChange(keyRow, null, row.toArray(), timestampMs));
        long bytes = RECORD_BYTES + 2L * key.length;
        for (Object part : row) {
            bytes += part instanceof byte[] array ? array.length : 0;
        }
        pendingBytes += bytes;
        context.memory().onGrowth(bytes);
        context.memory().relieve(null);
    }

    @Override
    public long heldBytes() {
        return pendingBytes;
    }

    @Override
    public long spillableBytes(boolean maySend) {
        return Math.max(pendingBytes, store.spillableBytes(true));
    }

    @Override
    public void spill(boolean maySend) {
        if (pendingBytes > store.spillableBytes(true)) {
            storePending();
        } else {
            store.spill(true, context.wallClockMs());
        }
    }

    private boolean holds() {
        return isExactlyOnce && context.stepping() == Stepping.UNDER_WAY;
    }

    @Override
    public void afterStep() {
        if (stored.size() > 0 && context.stepping() == Stepping.NONE) {
            context.requestCommit();
        }
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        if (!holds() && stored.size() > 0) {
            storePending();
            stored.sendSome(this::send);
        } else if (!holds()) {
            pending.values().forEach(this::send);
            pending.clear();
            pendingBytes = 0;
        }
        return true;
    }

    @Override
    public void beforeCommit() {
        storePending();
        store.flush(context.wallClockMs());
    }

    @Override
    public long changesAwaitingPosition() {
        return stored.size() + pending.size();
    }

    private void storePending() {
        if (!pending.isEmpty()) {
            stored.add(pending);
            pending.clear();
        }
        pendingBytes = 0;
    }

    private void send(ResultChange change) {
        @Nullable Object[] row = requireNonNull(change.after());
        var headers = new RecordHeaders();
        for (int at = 1; at < row.length; at += 2) {
            headers.add((String) row[at], (byte[]) row[at + 1]);
        }
        topic.write((byte[]) change.key()[0], (byte[]) row[0], change.timestampMs(), headers);
    }
}
