package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.mirror.ExternalSort;
import dev.millrace.connect.verify.RowComparison;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.factory.ScratchFile;
import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.connect.verify.TargetRow;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads the rows that topics have at some offsets. Keys are sorted in a file in the folder. */
record TopicSnapshot(BoundedReader reader, Map<TopicPartition, Long> ends, Path folder, Pulse pulse) {

    /** Passes on the records with a value. Of a changing table, these are the last ones of their keys. */
    void read(QueryTable rows, Consumer<ConsumerRecord<byte[], byte[]>> out) {
        for (TopicPartition partition : reader.partitions(rows.table.topic())) {
            try (var file = new ScratchFile(folder)) {
                ExternalSort.Cursor replaced = replacedOffsets(rows, partition, file);
                read(partition, record -> {
                    boolean isReplaced = false;
                    while (replaced.hasNext() && replaced.peek()[0] <= record.offset()) {
                        isReplaced = replaced.next()[0] == record.offset();
                    }
                    if (!isReplaced && record.value() != null) {
                        out.accept(record);
                        pulse.onRow();
                    }
                });
            }
        }
    }

    private ExternalSort.Cursor replacedOffsets(QueryTable rows, TopicPartition partition, ScratchFile file) {
        var byKey = new ExternalSort(file, 2, ExternalSort.Limits.USUAL);
        if (rows.table.changing()) {
            read(partition, record -> {
                long hash = 0;
                TargetRow key = rows.row(record.headers(), record.key(), null);
                for (int i = 0; i < key.layout().keys(); i++) {
                    hash = RowHashes.hash(hash, key.values()[i] == null ? "" : "=" + key.values()[i]);
                }
                byKey.add(hash, record.offset());
            });
        }
        var replaced = new ExternalSort(file, 1, ExternalSort.Limits.USUAL);
        for (ExternalSort.Cursor sorted = byKey.sorted(); sorted.hasNext(); ) {
            long[] keyAndOffset = sorted.next();
            if (sorted.hasNext() && sorted.peek()[0] == keyAndOffset[0]) {
                replaced.add(keyAndOffset[1]);
            }
        }
        return replaced.sorted();
    }

    private void read(TopicPartition partition, Consumer<ConsumerRecord<byte[], byte[]>> out) {
        long end = ends.getOrDefault(partition, 0L);
        for (long next = 0; next < end; pulse.show()) {
            next = reader.read(partition, next, end, out);
        }
    }

    RowComparison newComparison() {
        return new RowComparison(System.nanoTime(), () -> new ScratchFile(folder));
    }

    /** Makes the rows of a topic the found side of a comparison. */
    void addTo(RowComparison comparison, QueryTable rows, Findings findings) {
        pulse.step("reading topic " + rows.table.topic());
        Findings.Table figures = findings.table(rows.table.topic());
        read(rows, record -> {
            figures.rows++;
            comparison.found(rows.withoutId(rows.row(record.headers(), record.key(), record.value())));
        });
    }
}
