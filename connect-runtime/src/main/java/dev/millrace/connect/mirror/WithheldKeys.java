package dev.millrace.connect.mirror;

import dev.millrace.rows.MessageDigests;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.BitSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Knows the keys of one partition whose rows a sink's filter has kept from the target. Their tombstones could only delete rows of others.
 * An unknown key counts as delivered, since compaction or an earlier filter may hide its row. One thread.
 */
public final class WithheldKeys {

    /** A rewind by up to so many offsets repeats the earlier answers, and needs no new reading. */
    private static final int REMEMBERED_OFFSETS = 1 << 20;

    private static final long DELIVERED_BIT = 2;

    private final MessageDigest digest = MessageDigests.sha256();
    private final BitSet answers = new BitSet();
    private final HashFile hashes;
    private final byte[] salt;
    private long end;
    private long timestampMax;

    /** @param number tells this set from the others in the file */
    public WithheldKeys(HashFile hashes, int number, long start) {
        this.hashes = hashes;
        this.salt = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        this.end = start;
    }

    /** Returns the offset after the noted records. */
    public long end() {
        return end;
    }

    /** Returns false after a far rewind, and for a topic that was created again. */
    public boolean canAnswer(ConsumerRecord<?, ?> record) {
        return record.offset() >= end
                || (record.offset() >= end - REMEMBERED_OFFSETS && record.timestamp() <= timestampMax);
    }

    /** Notes the next record. Returns whether it has become the tombstone of a withheld key. */
    public boolean note(ConsumerRecord<byte[], byte[]> record, Outcome outcome) {
        int index = (int) (record.offset() % REMEMBERED_OFFSETS);
        if (record.offset() >= end) {
            answers.set(index, record.key() != null && update(record, outcome));
            end = record.offset() + 1;
            timestampMax = Math.max(timestampMax, record.timestamp());
        }
        return answers.get(index) && outcome == Outcome.TOMBSTONE;
    }

    private boolean update(ConsumerRecord<byte[], byte[]> record, Outcome outcome) {
        digest.update(salt);
        long delivered = ByteBuffer.wrap(digest.digest(record.key())).getLong() | DELIVERED_BIT | 1;
        long withheld = delivered ^ DELIVERED_BIT;
        boolean wasWithheld = hashes.remove(withheld);
        boolean wasDelivered =
                hashes.remove(delivered) || (!wasWithheld && record.headers().lastHeader(Mirror.REPLACES) != null);
        if (record.value() != null) {
            hashes.add(outcome == Outcome.OTHER || (outcome == Outcome.DROPPED && wasDelivered) ? delivered : withheld);
        }
        return wasWithheld;
    }

    /** The result of a record's transformations. */
    public enum Outcome {
        DROPPED,
        TOMBSTONE,
        /** A row, a change of the table, or a failure whose letter may be replayed. */
        OTHER;

        public static Outcome of(@Nullable SinkRecord result) {
            if (result == null) {
                return DROPPED;
            }
            return result.value() == null
                            && !TableDescription.isAllOf(result)
                            && result.headers().lastWithName(Mirror.REKEYED) == null
                    ? TOMBSTONE
                    : OTHER;
        }
    }
}
