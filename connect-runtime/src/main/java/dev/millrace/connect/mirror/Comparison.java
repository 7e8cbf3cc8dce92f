package dev.millrace.connect.mirror;

import java.util.List;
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
    private final List<Long> ends;
    private @Nullable Phase phase = () -> addRows(0);
    private boolean hasForeignRows;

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
        this.out = out;
        this.difference = difference;
        this.ends = topic.ends(snapshot.topic());
    }

    /** Returns whether further steps are needed. */
    public boolean step() {
        phase = phase == null ? null : phase.step();
        return phase != null;
    }

    private Phase addRows(int block) {
        if (block == snapshot.blockCount()) {
            return () -> beginPartition(0);
        }
        long place = place(block, 0);
        for (ProducerRecord<byte[], byte[]> row : snapshot.read(block)) {
            difference.addRow(place++, row.key(), row.value());
        }
        return () -> addRows(block + 1);
    }

    private Phase beginPartition(int partition) {
        if (partition == ends.size()) {
            return this::compare;
        }
        topic.seek(new TopicPartition(snapshot.topic(), partition), 0);
        return () -> addRecords(partition);
    }

    private Phase addRecords(int partition) {
        if (topic.position() >= ends.get(partition)) {
            return beginPartition(partition + 1);
        }
        for (ConsumerRecord<byte[], byte[]> record : topic.poll()) {
            if (records.owns(record)) {
                difference.addRecord(
                        place(partition, record.offset()),
                        record.key(),
                        record.value(),
                        MirrorRecords.keylessRow(record));
            } else if (record.value() != null && !hasForeignRows) {
                hasForeignRows = true;
                LOG.warn(
                        "Topic {} has rows of another writer, which this mirror never deletes; give the mirror a topic of its own.",
                        record.topic());
            }
        }
        return () -> addRecords(partition);
    }

    private Phase compare() {
        return difference.compare(FINGERPRINTS_PER_STEP) ? this::compare : new Deletes();
    }

    /** Reads the deleted records again, for their keys and headers. */
    private final class Deletes implements Phase {

        private final ExternalSort.Cursor deletes = difference.deletes();
        private int partition = -1;

        @Override
        public Phase step() {
            if (!deletes.hasNext()) {
                return new Sends();
            }
            long next = deletes.peek()[0];
            if (high(next) != partition || low(next) > topic.position() + SKIPPED_RECORDS_MAX) {
                partition = high(next);
                topic.seek(new TopicPartition(snapshot.topic(), partition), low(next));
            }
            for (ConsumerRecord<byte[], byte[]> record : topic.poll()) {
                if (deletes.hasNext() && deletes.peek()[0] == place(partition, record.offset())) {
                    out.accept(records.tombstone(record, deletes.next()[1]));
                }
            }
            if (deletes.hasNext() && deletes.peek()[0] < place(partition, topic.position())) {
                throw new ConnectException(
                        "Topic " + snapshot.topic()
                                + " has lost a row that its targets must delete; remove its own retention and its other writers");
            }
            return this;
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
