package dev.millrace.connect.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.rows.producer.RecordBlock;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and reads the headers of a mirror's records. A job may pass headers on to its results, so those that change a record's
 * meaning name the topic in which they hold.
 */
public final class MirrorRecords {

    /** Names the connector, which deletes only its own rows. */
    public static final String OWNER = "__mirror";

    private static final Logger LOG = LoggerFactory.getLogger(MirrorRecords.class);

    private final Header owner;
    private final boolean ownsUnmarked;
    private final Function<String, ProducerRecord<byte[], byte[]>> newKey;

    /**
     * @param ownsUnmarked whether the connector has run as a plain source before
     * @param newKey returns a record of a topic with a key that no other has had, and the headers of its converter
     */
    public MirrorRecords(
            String connector, boolean ownsUnmarked, Function<String, ProducerRecord<byte[], byte[]>> newKey) {
        this.owner = new RecordHeader(OWNER, connector.getBytes(UTF_8));
        this.ownsUnmarked = ownsUnmarked;
        this.newKey = newKey;
    }

    /**
     * Marks a row as this mirror's, in place if it can.
     *
     * @param partition that of the key's last record, behind which the row must stay; null for a new key
     */
    public ProducerRecord<byte[], byte[]> row(ProducerRecord<byte[], byte[]> row, @Nullable Integer partition) {
        ProducerRecord<byte[], byte[]> keyed = row.key() == null ? newKey.apply(row.topic()) : row;
        var record = row.key() != null && Objects.equals(partition, row.partition())
                ? row
                : new ProducerRecord<>(
                        row.topic(), partition, row.timestamp(), keyed.key(), row.value(), row.headers());
        record.headers().add(owner);
        if (row.key() == null) {
            keyed.headers().forEach(record.headers()::add);
            record.headers().add(Mirror.KEYLESS, row.topic().getBytes(UTF_8));
        } else if (partition != null) {
            record.headers().add(Mirror.REPLACES, row.topic().getBytes(UTF_8));
        }
        return record;
    }

    /** Marks rows with new keys as this mirror's. */
    void mark(RecordBlock rows) {
        rows.addHeader(owner);
    }

    /** Marks a record from a log as this mirror's. */
    ProducerRecord<byte[], byte[]> change(ProducerRecord<byte[], byte[]> record) {
        record.headers().add(owner);
        Header replaces = record.headers().lastHeader(Mirror.REPLACES);
        if (replaces != null && !names(replaces, record.topic())) {
            // Whatever the converter of headers has made of it.
            record.headers()
                    .remove(Mirror.REPLACES)
                    .add(Mirror.REPLACES, record.topic().getBytes(UTF_8));
        }
        return record;
    }

    /** The headers of the row name its table, its key's column and its schemas. */
    ProducerRecord<byte[], byte[]> tombstone(ConsumerRecord<byte[], byte[]> row, long equalRows) {
        // A sink may compute a column from the time of a row, and must find that row again.
        Long timestamp = isKeyless(row) && row.timestamp() >= 0 ? row.timestamp() : null;
        var record = new ProducerRecord<byte[], byte[]>(
                row.topic(), row.partition(), timestamp, row.key(), null, row.headers());
        record.headers()
                .remove(TableDescription.HEADER)
                .remove(Mirror.TRANSACTION)
                .remove(Mirror.TIME)
                .remove(OWNER)
                .add(owner);
        if (isKeyless(row)) {
            record.headers()
                    .add(Mirror.ROW, Base64.getEncoder().encode(row.value()))
                    .add(Mirror.EQUAL_ROWS, Long.toString(equalRows).getBytes(UTF_8));
        }
        return record;
    }

    /** Returns a value with its revision and its schema, which plain JSON has in a header. A target must get all rows of a column with a new type. */
    static byte[] content(byte[] value, Headers headers) {
        byte[] schema = SchemaHeader.find(headers, false, value);
        Header revision = headers.lastHeader(Mirror.REVISION);
        return join(join(value, schema), revision == null ? null : revision.value());
    }

    private static byte[] join(byte[] first, byte @Nullable [] second) {
        return second == null
                ? first
                : ByteBuffer.allocate(first.length + second.length)
                        .put(first)
                        .put(second)
                        .array();
    }

    boolean owns(ConsumerRecord<byte[], byte[]> record) {
        Header mark = record.headers().lastHeader(OWNER);
        return record.key() != null && (mark == null ? ownsUnmarked : Arrays.equals(mark.value(), owner.value()));
    }

    /** Returns the row that a record with a made-up key adds or deletes; null for any other record. */
    public static byte @Nullable [] keylessRow(ConsumerRecord<byte[], byte[]> record) {
        if (!isKeyless(record)) {
            return null;
        }
        Header deleted = record.headers().lastHeader(Mirror.ROW);
        return record.value() != null || deleted == null
                ? record.value()
                : Base64.getDecoder().decode(deleted.value());
    }

    /** Restores the tombstone of a keyless row, which has passed the transformations as that row. Returns any other record as it is. */
    public static SinkRecord forSink(ConsumerRecord<byte[], byte[]> original, SinkRecord row) {
        if (original.value() != null || !Mirror.isKeyless(row) || row.value() == null) {
            return row;
        }
        SinkRecord tombstone = row.newRecord(
                row.topic(), row.kafkaPartition(), row.keySchema(), row.key(), null, null, row.timestamp());
        tombstone.headers().add(Mirror.ROW, row.value(), row.valueSchema());
        return tombstone;
    }

    /**
     * Applies a sink's transformations to the old row in a query's tombstone, so that it matches the row in the target.
     *
     * @param transformed gets the new header, or loses it if the row has never reached the sink
     */
    public static void transformDeletedRow(
            SinkRecord converted, SinkRecord transformed, Function<SinkRecord, @Nullable SinkRecord> transformations) {
        Mirror.rowInHeader(converted).ifPresent(deleted -> {
            transformed.headers().remove(Mirror.ROW);
            try {
                SinkRecord row = transformations.apply(deleted);
                if (row != null && row.value() != null) {
                    transformed.headers().add(Mirror.ROW, row.value(), row.valueSchema());
                }
            } catch (RetriableException e) {
                throw e;
            } catch (RuntimeException e) {
                LOG.debug("a deleted row was a bad record: topic={} error={}", converted.topic(), e.getClass());
            }
        });
    }

    private static boolean isKeyless(ConsumerRecord<byte[], byte[]> record) {
        Header header = record.headers().lastHeader(Mirror.KEYLESS);
        return header != null && names(header, record.topic());
    }

    /** Returns whether a header of a topic's record is no business of a sink, as it stands. */
    public static boolean hides(Header header, String topic) {
        return header.key().startsWith(OWNER)
                && switch (header.key()) {
                    case OWNER, Mirror.ROW, Mirror.REVISION, Mirror.TRANSACTION -> true;
                    case Mirror.KEYLESS, Mirror.ROW_ID, Mirror.REPLACES -> !names(header, topic);
                    case Mirror.REKEYED, Mirror.TIME ->
                        header.value() == null || !new String(header.value(), UTF_8).startsWith(topic + "@");
                    default -> false;
                };
    }

    private static boolean names(Header header, String topic) {
        return Arrays.equals(header.value(), topic.getBytes(UTF_8));
    }
}
