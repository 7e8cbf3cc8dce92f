package dev.millrace.streams.operator.foreignkey;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.PlainTableOwner;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.SizedBytes;
import dev.millrace.streams.state.StoreSetup;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The left rows that refer to each right row. A subscription is a row of its own, so those of one right row need not fit into the memory. Its key is
 * the length of the foreign key, the foreign key and the left row's key. Its value is the left row's partition.
 */
final class Subscriptions implements RestorableStore {

    static final Bytes LOWEST_KEY = Bytes.wrap(Bytes.EMPTY);

    private final StoreSetup setup;
    private final ByteTable table;

    Subscriptions(StoreSetup setup) {
        this.setup = setup;
        this.table = PlainTableOwner.open(setup, setup.spec().layout());
    }

    void add(Bytes foreignKey, Bytes rowKey, int partition, long timestampMs) {
        byte[] key = keyOf(foreignKey, rowKey);
        byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(partition).array();
        if (!Arrays.equals(table.get(key), value)) {
            put(key, value, timestampMs);
        }
    }

    void remove(Bytes foreignKey, Bytes rowKey, long timestampMs) {
        put(keyOf(foreignKey, rowKey), null, timestampMs);
    }

    /**
     * Passes the key and the partition of some subscribers to the action, in the order of the keys.
     *
     * @param first the lowest key
     * @return the key of the next subscriber, or null if there is none
     */
    @Nullable
    Bytes scan(Bytes foreignKey, Bytes first, int subscribersMax, ObjIntConsumer<byte[]> action) {
        byte[] prefix = keyOf(foreignKey, LOWEST_KEY);
        try (Cursor rows = table.scan(
                new KeyRange(
                        keyOf(foreignKey, first), KeyRange.withPrefix(prefix).to()),
                true)) {
            int passed = 0;
            for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                byte[] rowKey = Arrays.copyOfRange(row.key(), prefix.length, row.key().length);
                if (passed++ == subscribersMax) {
                    return Bytes.wrap(rowKey);
                }
                action.accept(
                        rowKey, ByteBuffer.wrap(requireNonNull(row.value())).getInt());
            }
            return null;
        }
    }

    private void put(byte[] key, byte @Nullable [] value, long timestampMs) {
        table.put(key, value);
        setup.changelog().append(key, value, timestampMs);
    }

    private static byte[] keyOf(Bytes foreignKey, Bytes rowKey) {
        return SizedBytes.write(foreignKey, ByteBuffer.allocate(SizedBytes.length(foreignKey) + rowKey.get().length))
                .put(rowKey.get())
                .array();
    }

    @Override
    public void restore(List<ConsumerRecord<byte[], byte[]>> records) {
        records.forEach(record -> table.restore(record.key(), record.value()));
    }
}
