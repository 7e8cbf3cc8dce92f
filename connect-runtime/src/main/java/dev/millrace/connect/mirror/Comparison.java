package dev.millrace.connect.mirror;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the records that turn a topic's rows into those of a snapshot, in steps of bounded size. All tombstones come first: a target
 * may take an old key and a new one for the same, as 'a' and 'A', or 7 as an int and as a bigint.
 */
public final class Comparison {

    private static final Logger LOG = LoggerFactory.getLogger(Comparison.class);

    /** A place has a partition and an offset, or a block and an index. */
    private static final int LOW_BITS = 40;

    private static final int FINGERPRINTS_PER_STEP = 50_000;
    private static final int RECORDS_PER_STEP = 1_000;
    private static final int CHANGED_BYTES_MAX = 16 << 20;
    private static final int CHANGE_OVERHEAD_BYTES = 128;

    /** A seek costs about as much as reading so many records. */
    private static final int SKIPPED_RECORDS_MAX = 20_000;

    /** Does one step, and returns the phase of the next; null after the last. */
    private interface Phase {
        @Nullable
        Phase step();
    }

    private final Snapshot snapshot;
    private final TopicReader topic;
    private final MirrorRecords records;
    private final Consumer<ProducerRecord<byte[], byte[]>> out;
    private final Difference difference;

    /** The keys that a log has changed too late for the difference. */
    private final Set<ByteBuffer> changed = new HashSet<>();

    private long changedBytes;

    private @Nullable Phase phase = () -> addRows(0);
    private boolean hasForeignRows;
    private boolean ignoresTopic;

    /** The offsets from which the topic's records are changes that {@link #onChange} has not been told of; null if there are none. */
    private @Nullable List<Long> changesFrom;

    public Comparison(
            Snapshot snapshot,
            TopicReader topic,
            Scratch scratch,
            MirrorRecords records,
            Consumer<ProducerRecord<byte[], byte[]>> out) {
        this(snapshot, topic, new Difference(scratch, ExternalSort.Limits.USUAL), records, out);
    }

    Comparison(
            Snapshot snapshot,
            TopicReader topic,
            Difference difference,
            MirrorRecords records,
            Consumer<ProducerRecord<byte[], byte[]>> out) {
        this.snapshot = snapshot;
        this.topic = topic;
        this.records = records;
        this.out = record -> {
            if (!changed.contains(ByteBuffer.wrap(record.key()))) {
                out.accept(record);
            }
        };
        this.difference = difference;
    }

    /** Leaves a key as it is, because the topic has got a change of it that is not older than the snapshot's row. */
    void onChange(byte[] key) {
        if (!difference.addChange(key) && changed.add(ByteBuffer.wrap(key))) {
            changedBytes += CHANGE_OVERHEAD_BYTES + key.length;
        }
    }

    /** Leaves the keys of all records from these offsets on as they are. Call it before the first step. */
    void keepChangesFrom(List<Long> offsets) {
        changesFrom = offsets;
    }

    /** Returns whether further changes should wait for the end. */
    boolean isFull() {
        return changedBytes > CHANGED_BYTES_MAX;
    }

    /** Takes the topic as empty, since uncommitted tombstones have deleted its rows. Call it before the first step. */
    void ignoreTopic() {
        ignoresTopic = true;
    }

    /** See {@link Difference#sendAll}. Call it before the first step. */
    void sendAll() {
        difference.sendAll();
    }

    /** See {@link Difference#keepMissingRows}. Call it before the first step. */
    void keepMissingRows() {
        difference.keepMissingRows();
    }

    /** Returns whether further steps are needed. */
    public boolean step() {
        phase = phase == null ? null : phase.step();
        return phase != null;
    }

    private Phase addRows(int block) {
        if (block == snapshot.blockCount()) {
            if (ignoresTopic) {
                return this::compare;
            }
            if (topic.hasLostRecords(snapshot.topic())) {
                Code.LOST_RECORDS.warn(
                        "Topic {} has lost its first records, so this mirror can't tell which of their rows are deleted by now;"
                                + " if the topic has a retention, remove it; then reload the mirror",
                        Term.table(snapshot.topic()));
            }
            return addRecords(new TopicScan(topic, snapshot.topic()));
        }
        long place = place(block, 0);
        for (ProducerRecord<byte[], byte[]> row : snapshot.read(block)) {
            difference.addRow(place++, row.key(), MirrorRecords.content(row.value(), row.headers()));
        }
        return () -> addRows(block + 1);
    }

    private Phase addRecords(TopicScan scan) {
        return scan.step(this::addRecord) ? () -> addRecords(scan) : this::compare;
    }

    private void addRecord(ConsumerRecord<byte[], byte[]> record) {
        if (records.owns(record)) {
            if (changesFrom != null
                    && (record.partition() >= changesFrom.size()
                            || record.offset() >= changesFrom.get(record.partition()))) {
                difference.addChange(record.key());
            }
            byte[] keyless = MirrorRecords.keylessRow(record);
            difference.addRecord(
                    place(record.partition(), record.offset()),
                    record.key(),
                    record.value() == null ? null : MirrorRecords.content(record.value(), record.headers()),
                    keyless == null ? null : MirrorRecords.content(keyless, record.headers()));
        } else if (record.value() != null && !hasForeignRows) {
            hasForeignRows = true;
            LOG.warn(
                    "Topic {} has rows of another writer, which this mirror never deletes; give the mirror a topic of its own.",
                    record.topic());
        }
    }

    private Phase compare() {
        return difference.compare(FINGERPRINTS_PER_STEP) ? this::compare : new Deletes();
    }

    /** Reads the deleted records again, for their keys and headers. */
    private final class Deletes implements Phase {

        private final ExternalSort.Cursor deletes = difference.deletes();
        private int partition = -1;
        private long position;
        private long missing;

        @Override
        public Phase step() {
            if (!deletes.hasNext()) {
                return new Sends();
            }
            long next = deletes.peek()[0];
            if (high(next) != partition || low(next) > position + SKIPPED_RECORDS_MAX) {
                partition = high(next);
                position = low(next);
            }
            position = topic.read(new TopicPartition(snapshot.topic(), partition), position, Long.MAX_VALUE, record -> {
                skipTo(record.offset());
                if (deletes.hasNext() && deletes.peek()[0] == place(partition, record.offset())) {
                    out.accept(records.tombstone(record, deletes.next()[1]));
                }
            });
            skipTo(position);
            return this;
        }

        /** Compaction removes the record of a key that has changed meanwhile. */
        private void skipTo(long offset) {
            for (; deletes.hasNext() && deletes.peek()[0] < place(partition, offset); deletes.next()) {
                if (++missing > changed.size()) {
                    throw new ConnectException(
                            "Topic " + snapshot.topic()
                                    + " has lost a row that its targets must delete; remove its own retention and its other writers");
                }
            }
        }
    }

    private final class Sends implements Phase {

        private final ExternalSort.Cursor sends = difference.sends();
        private long copiesSent;

        /** Reads one block. */
        @Override
        public @Nullable Phase step() {
            if (!sends.hasNext()) {
                return null;
            }
            int block = high(sends.peek()[0]);
            List<ProducerRecord<byte[], byte[]>> rows = snapshot.read(block);
            for (int i = 0;
                    i < RECORDS_PER_STEP + rows.size() && sends.hasNext() && high(sends.peek()[0]) == block;
                    i++) {
                long[] send = sends.peek();
                out.accept(
                        records.row(rows.get((int) low(send[0])), send[2] == Difference.NONE ? null : high(send[2])));
                if (++copiesSent == send[1]) {
                    copiesSent = 0;
                    sends.next();
                }
            }
            return this;
        }
    }

    private static long place(int high, long low) {
        return ((long) high << LOW_BITS) | low;
    }

    private static int high(long place) {
        return (int) (place >> LOW_BITS);
    }

    private static long low(long place) {
        return place & ((1L << LOW_BITS) - 1);
    }
}
