package dev.millrace.connect.task.convert;

import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.RecordSkippedException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.rows.contract.batch.BatchConverter;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.producer.RecordBlock;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a connector's records and the broker's. Task's thread only: fields hold the record being converted, so
 * that each step allocates its result only.
 */
public final class Converters {

    private final Converter keys;
    private final Converter values;
    private final HeaderConversion headers;
    private final Class<?> keyClass;
    private final Class<?> valueClass;
    private final Class<?> headerClass;

    private RecordHeaders outgoing = new RecordHeaders();

    private final Function<ConnectRecord<?>, Headers> headersOut = this::headersOut;
    private final Function<ConnectRecord<?>, byte @Nullable []> keyOut = this::keyOut;
    private final Function<ConnectRecord<?>, byte @Nullable []> valueOut = this::valueOut;
    private final Function<ConsumerRecord<byte[], byte[]>, SchemaAndValue> keyIn = this::keyIn;
    private final Function<ConsumerRecord<byte[], byte[]>, SchemaAndValue> valueIn = this::valueIn;
    private final Function<ConsumerRecord<byte[], byte[]>, ConnectHeaders> headersIn = this::headersIn;

    /** @param classOf returns the class to name in errors */
    public Converters(Converter keys, Converter values, HeaderConverter headers, Function<Object, Class<?>> classOf) {
        this.keyClass = classOf.apply(keys);
        this.valueClass = classOf.apply(values);
        this.headerClass = classOf.apply(headers);
        this.keys = keys;
        this.values = values;
        this.headers = new HeaderConversion(headers);
    }

    public ProducerRecord<byte[], byte[]> toBroker(SourceRecord record, ErrorHandler errors)
            throws RecordSkippedException {
        Headers converted = errors.run(Stage.HEADER_CONVERTER, headerClass, headersOut, record);
        byte[] key = errors.run(Stage.KEY_CONVERTER, keyClass, keyOut, record);
        byte[] value = errors.run(Stage.VALUE_CONVERTER, valueClass, valueOut, record);
        return new ProducerRecord<>(
                record.topic(), record.kafkaPartition(), timestamp(record.timestamp()), key, value, converted);
    }

    /** Converts a record outside a task, without an error policy. */
    public ProducerRecord<byte[], byte[]> toBroker(SourceRecord record) {
        Headers converted = headersOut(record);
        return new ProducerRecord<>(
                record.topic(),
                record.kafkaPartition(),
                timestamp(record.timestamp()),
                keyOut(record),
                valueOut(record),
                converted);
    }

    /** Converts a record outside a task, without an error policy. */
    public SinkRecord fromBroker(ConsumerRecord<byte[], byte[]> record) {
        return sinkRecord(record, keyIn(record), valueIn(record), headersIn(record));
    }

    public SinkRecord fromBroker(ConsumerRecord<byte[], byte[]> record, ErrorHandler errors)
            throws RecordSkippedException {
        SchemaAndValue key = errors.run(Stage.KEY_CONVERTER, keyClass, keyIn, record);
        SchemaAndValue value = errors.run(Stage.VALUE_CONVERTER, valueClass, valueIn, record);
        ConnectHeaders converted = errors.run(Stage.HEADER_CONVERTER, headerClass, headersIn, record);
        return sinkRecord(record, key, value, converted);
    }

    public boolean takeBatches() {
        return keys instanceof BatchConverter && values instanceof BatchConverter && headers.isSimple();
    }

    /** Returns null if the rows have to be converted one by one. The converters must {@link #takeBatches}. */
    public @Nullable RecordBlock toBlock(ColumnarSourceRecords batch) {
        SourceRecord model = batch.model();
        SchemaAndRows keyRows = batch.keys();
        ColumnVector keyBytes = keyRows == null ? null : ((BatchConverter) keys).fromRows(model.topic(), keyRows);
        ColumnVector valueBytes = keyRows != null && keyBytes == null
                ? null
                : ((BatchConverter) values).fromRows(model.topic(), batch.values());
        if (valueBytes == null) {
            return null;
        }
        var block = new RecordBlock(
                model.topic(),
                model.kafkaPartition(),
                timestamp(model.timestamp()),
                keyBytes,
                valueBytes,
                batch.size());
        headersOut(model).forEach(block::addHeader);
        return block;
    }

    /**
     * Returns null if the records have to be converted one by one. The converters must {@link #takeBatches}.
     *
     * @param first the first record, just converted, with the topic that all get
     */
    public @Nullable ColumnarSinkRecords toRows(FetchedBlock records, SinkRecord first) {
        boolean lacksKeys = records.keys().isNull(0);
        // Runs may differ in a header that sinks don't see, such as the number of a mirror's transaction.
        for (int row = 0; row < records.size(); row = records.runEnd(row)) {
            if (records.values().isNull(row)
                    || records.keys().isNull(row) != lacksKeys
                    || (row > 0 && !headersIn(records.get(row)).equals(first.headers()))) {
                return null;
            }
        }
        SchemaAndRows keyRows = lacksKeys ? null : toRows(keys, records, records.keys());
        SchemaAndRows rows = lacksKeys || keyRows != null ? toRows(values, records, records.values()) : null;
        return rows == null
                ? null
                : new ColumnarSinkRecords(keyRows, rows, row -> {
                    ConsumerRecord<byte[], byte[]> consumed = records.get(row);
                    return new ConsumedRecord(
                            consumed,
                            consumed,
                            new SinkRecord(
                                    first.topic(),
                                    consumed.partition(),
                                    first.keySchema(),
                                    keyRows == null ? null : keyRows.value(row),
                                    first.valueSchema(),
                                    rows.value(row),
                                    consumed.offset(),
                                    timestamp(consumed.timestamp()),
                                    consumed.timestampType(),
                                    first.headers().duplicate()));
                });
    }

    private static @Nullable SchemaAndRows toRows(Converter converter, FetchedBlock records, ColumnVector part) {
        return ((BatchConverter) converter)
                .toRows(records.partition().topic(), records.headers(0), part, records.size());
    }

    private static SinkRecord sinkRecord(
            ConsumerRecord<byte[], byte[]> record, SchemaAndValue key, SchemaAndValue value, ConnectHeaders converted) {
        return new ConsumedRecord(record, key, value, timestamp(record.timestamp()), converted);
    }

    /** Returns the consumed record of a sink record, or an equivalent one for a record that the connector created. */
    public ConsumerRecord<byte[], byte[]> asConsumed(SinkRecord record) {
        Headers converted = headersOut(record);
        Long timestamp = record.timestamp();
        byte[] key = keyOut(record);
        byte[] value = valueOut(record);
        return new ConsumerRecord<>(
                record.topic(),
                record.kafkaPartition() == null ? -1 : record.kafkaPartition(),
                record.kafkaOffset(),
                timestamp == null ? -1 : timestamp,
                record.timestampType() == null ? TimestampType.NO_TIMESTAMP_TYPE : record.timestampType(),
                key == null ? -1 : key.length,
                value == null ? -1 : value.length,
                key,
                value,
                converted,
                Optional.empty());
    }

    private static @Nullable Long timestamp(@Nullable Long timestamp) {
        return timestamp == null || timestamp < 0 ? null : timestamp;
    }

    private Headers headersOut(ConnectRecord<?> record) {
        outgoing = headers.toBroker(record);
        return outgoing;
    }

    private byte @Nullable [] keyOut(ConnectRecord<?> record) {
        return write(keys, record.topic(), record.keySchema(), record.key());
    }

    private byte @Nullable [] valueOut(ConnectRecord<?> record) {
        return write(values, record.topic(), record.valueSchema(), record.value());
    }

    /** Reads the key of a record that these converters have written. */
    public SchemaAndValue key(String topic, Headers written, byte[] key) {
        return read(keys, topic, written, key);
    }

    private SchemaAndValue keyIn(ConsumerRecord<byte[], byte[]> record) {
        return read(keys, record.topic(), record.headers(), record.key());
    }

    /** The tombstone of a mirror's keyless row passes the transformations as that row. */
    private SchemaAndValue valueIn(ConsumerRecord<byte[], byte[]> record) {
        return read(
                values,
                record.topic(),
                record.headers(),
                record.value() == null ? MirrorRecords.keylessRow(record) : record.value());
    }

    private ConnectHeaders headersIn(ConsumerRecord<byte[], byte[]> record) {
        ConnectHeaders converted = headers.fromBroker(record);
        Header deleted = record.value() == null ? record.headers().lastHeader(Mirror.ROW) : null;
        if (deleted != null && converted.lastWithName(Mirror.ROW_ID) != null) {
            converted.add(Mirror.ROW, read(values, record.topic(), record.headers(), deleted.value()));
        }
        return converted;
    }

    private byte @Nullable [] write(
            Converter converter, String topic, @Nullable Schema schema, @Nullable Object value) {
        ClassLoader before = PluginScope.enter(converter);
        try {
            return converter.fromConnectData(topic, outgoing, schema, value);
        } finally {
            PluginScope.leave(before);
        }
    }

    private static SchemaAndValue read(Converter converter, String topic, Headers headers, byte @Nullable [] bytes) {
        ClassLoader before = PluginScope.enter(converter);
        try {
            return converter.toConnectData(topic, headers, bytes);
        } finally {
            PluginScope.leave(before);
        }
    }
}
