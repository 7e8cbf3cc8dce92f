package dev.millrace.streams.kafka.store;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.TableOwner;
import dev.millrace.streams.state.table.Tables;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.internals.InternalProcessorContext;
import org.apache.kafka.streams.processor.internals.ProcessorContextUtils;
import org.apache.kafka.streams.processor.internals.RecordBatchingStateRestoreCallback;
import org.apache.kafka.streams.processor.internals.metrics.TaskMetrics;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.state.internals.PositionSerde;
import org.apache.kafka.streams.state.internals.StoreQueryUtils;
import org.jspecify.annotations.Nullable;

/** The life cycle, position and table that all byte stores have. The task's thread writes; any thread may read. */
abstract class TableStore implements StateStore, TableOwner {

    /** Queries lock it to see rows and position in step. */
    final Position position = Position.emptyPosition();

    private final String name;
    private final Tables tables;
    private final Thread taskThread = Thread.currentThread();
    private @Nullable InternalProcessorContext<?, ?> context;
    private @Nullable Sensor dropped;
    private volatile @Nullable ByteTable table;

    TableStore(String name, Tables tables) {
        this.name = name;
        this.tables = tables;
    }

    /** Applies records of the changelog, whose values are in the store's format. */
    abstract void restore(Collection<ConsumerRecord<byte[], byte[]>> records);

    /** Returns the state besides rows and position, for a checkpoint. */
    long[] attributes() {
        return new long[0];
    }

    /** Continues from the result of {@link #attributes}. */
    void resume(long[] attributes) {}

    @Override
    public void init(StateStoreContext given, StateStore root) {
        context = ProcessorContextUtils.asInternalProcessorContext(given);
        dropped = TaskMetrics.droppedRecordsSensor(
                taskThread.getName(), given.taskId().toString(), context.metrics());
        table = tables.open(context.changelogFor(name), this);
        given.register(root, (RecordBatchingStateRestoreCallback) this::restore);
    }

    @Override
    public final byte[] prepareCheckpoint() {
        long[] attributes = attributes();
        ByteBuffer offsets = PositionSerde.serialize(position);
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + attributes.length * Long.BYTES + offsets.remaining());
        out.putInt(attributes.length);
        Arrays.stream(attributes).forEach(out::putLong);
        return out.put(offsets).array();
    }

    @Override
    public final void onResume(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long[] attributes = new long[in.getInt()];
        Arrays.setAll(attributes, index -> in.getLong());
        position.merge(PositionSerde.deserialize(in));
        resume(attributes);
    }

    final ByteTable table() {
        ByteTable open = table;
        if (open == null) {
            throw new InvalidStateStoreException(
                    "Store " + name + " is closed: its task may have moved, so look the store up again.");
        }
        return open;
    }

    /** Returns a copy of the value. The table keeps the key. */
    final byte @Nullable [] read(byte[] key) {
        try {
            return copy(table().get(key));
        } catch (DeliveryException e) {
            throw lost(e);
        }
    }

    /** Writes a row for the current record. The table keeps both arrays. */
    final void write(byte[] key, byte @Nullable [] value) {
        synchronized (position) {
            try {
                table().put(key, value);
            } catch (DeliveryException e) {
                throw lost(e);
            }
            StoreQueryUtils.updatePosition(position, context);
        }
    }

    final Cursor scan(KeyRange range, boolean forward) {
        try {
            return table().scan(range, forward);
        } catch (DeliveryException e) {
            throw lost(e);
        }
    }

    final @Nullable ByteRow next(Cursor cursor) {
        try {
            return cursor.next();
        } catch (DeliveryException e) {
            throw lost(e);
        }
    }

    final void countExpiredWrite() {
        requireNonNull(dropped).record(1, requireNonNull(context).currentSystemTimeMs());
        StoreQueryUtils.updatePosition(position, context);
    }

    /** Translates the loss of the table: nodes pass it on without calling the user's handler, and queries try again. */
    final RuntimeException lost(DeliveryException cause) {
        return Thread.currentThread() == taskThread
                ? new TaskMigratedException(cause.getMessage(), cause)
                : new InvalidStateStoreException(cause.getMessage(), cause);
    }

    /** Serdes may return or keep the very array, and the program may change it. */
    static byte @Nullable [] copy(byte @Nullable [] bytes) {
        return bytes == null ? null : bytes.clone();
    }

    @Override
    public <R> QueryResult<R> query(Query<R> query, PositionBound bound, QueryConfig config) {
        return StoreQueryUtils.handleBasicQueries(query, bound, config, this, position, context);
    }

    @Override
    public Position getPosition() {
        return position;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean persistent() {
        return true;
    }

    @Override
    public boolean isOpen() {
        return table != null;
    }

    @Override
    public void close() {
        table = null;
    }
}
