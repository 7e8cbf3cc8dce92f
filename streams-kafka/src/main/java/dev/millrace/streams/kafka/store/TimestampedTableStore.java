package dev.millrace.streams.kafka.store;

import dev.millrace.streams.state.table.Tables;
import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.streams.state.TimestampedBytesStore;

/** A key-value store whose values begin with a timestamp. */
final class TimestampedTableStore extends KeyValueTableStore implements TimestampedBytesStore {

    private final boolean keepsTimestamps;

    /**
     * Creates a store.
     *
     * @param keepsTimestamps false if the user has chosen a plain store for a table: then each timestamp reads as unknown
     */
    TimestampedTableStore(String name, Tables tables, boolean keepsTimestamps) {
        super(name, tables);
        this.keepsTimestamps = keepsTimestamps;
    }

    @Override
    public String layout() {
        return keepsTimestamps ? "timestamped" : "unknown-timestamps";
    }

    @Override
    byte[] stored(byte[] value) {
        byte[] copy = value.clone();
        if (!keepsTimestamps) {
            ByteBuffer.wrap(copy).putLong(ConsumerRecord.NO_TIMESTAMP);
        }
        return copy;
    }
}
