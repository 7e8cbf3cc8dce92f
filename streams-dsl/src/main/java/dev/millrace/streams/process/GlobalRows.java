package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.state.ReadOnlyKeyValueStore;
import dev.millrace.streams.state.SizedBytes;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * One task's typed view of a global table. A row keeps the value and the headers as the topic has them, so stored rows stay right when the
 * program reads further fields.
 *
 * <p>A row is the timestamp, the number of headers, the name and value of each with their lengths, and the value.
 */
public final class GlobalRows implements TableLookup, ReadOnlyKeyValueStore<Object, Object> {

    private final String topic;
    private final @Nullable UnaryOperator<Object> keyOfValue;
    private final ByteTable rows;
    private final Serializer<Object> keySerializer;
    private final Deserializer<?> keyDeserializer;
    private final Deserializer<?> valueDeserializer;

    /** @param table a node with a {@link Step.GlobalTable} */
    @SuppressWarnings("unchecked") // The API has checked the types.
    public GlobalRows(PlanNode table, ByteTable rows, Defaults defaults) {
        var step = (Step.GlobalTable) table.step();
        Serde<?> keySerde = defaults.keySerde(step.store().keySerde());
        Serde<?> valueSerde = defaults.forInput(step.store().valueSerde(), false, table.name());
        this.topic = step.topic();
        this.keyOfValue = step.keyOfValue();
        this.rows = rows;
        this.keySerializer = (Serializer<Object>) keySerde.serializer();
        this.keyDeserializer = keySerde.deserializer();
        this.valueDeserializer = valueSerde.deserializer();
    }

    /** Makes the record the row of the key. */
    void put(Object key, ConsumerRecord<byte[], byte[]> record) {
        Header[] headers = record.headers().toArray();
        int size = Long.BYTES + Integer.BYTES + record.value().length;
        for (Header header : headers) {
            size += Integer.BYTES + Utils.utf8Length(header.key()) + SizedBytes.length(header.value());
        }
        ByteBuffer row = ByteBuffer.allocate(size).putLong(record.timestamp()).putInt(headers.length);
        for (Header header : headers) {
            SizedBytes.write(Utils.utf8(header.key()), row);
            SizedBytes.write(header.value(), row);
        }
        rows.restore(
                keySerializer.serialize(topic, key), row.put(record.value()).array());
    }

    void delete(Object key) {
        rows.restore(keySerializer.serialize(topic, key), null);
    }

    /** Returns whether a row that an earlier program has stored would get the same key again. Throws the failures of its serde and function. */
    public boolean keepsKey(ByteRow row) {
        if (keyOfValue == null) {
            return true;
        }
        Object value = read(requireNonNull(row.value())).value();
        return Arrays.equals(row.key(), keySerializer.serialize(topic, keyOfValue.apply(value)));
    }

    @Override
    public @Nullable Found find(Object key) {
        byte[] row = rows.get(keySerializer.serialize(topic, key));
        return row == null ? null : read(row);
    }

    @Override
    public @Nullable Object get(Object key) {
        Found found = find(key);
        return found == null ? null : found.value();
    }

    @Override
    public List<KeyValue<Object, Object>> all() {
        var all = new ArrayList<KeyValue<Object, Object>>();
        try (Cursor cursor = rows.scan(KeyRange.ALL, true)) {
            for (ByteRow row = cursor.next(); row != null; row = cursor.next()) {
                Object key = keyDeserializer.deserialize(topic, row.key().clone());
                all.add(KeyValue.pair(key, read(requireNonNull(row.value())).value()));
            }
        }
        return all;
    }

    List<Object> someKeys(int keysMax) {
        return rows.firstKeys(KeyRange.ALL, keysMax).stream()
                .<Object>map(key -> keyDeserializer.deserialize(topic, key.clone()))
                .toList();
    }

    private Found read(byte[] row) {
        ByteBuffer in = ByteBuffer.wrap(row);
        long timestampMs = in.getLong();
        var headers = new RecordHeaders();
        for (int left = in.getInt(); left > 0; left--) {
            headers.add(Utils.utf8(SizedBytes.read(in).get()), SizedBytes.readNullable(in));
        }
        byte[] value = Arrays.copyOfRange(row, in.position(), row.length);
        return new Found(valueDeserializer.deserialize(topic, headers, value), timestampMs);
    }
}
