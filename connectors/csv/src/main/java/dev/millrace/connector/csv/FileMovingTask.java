package dev.millrace.connector.csv;

import dev.millrace.connector.csv.source.offset.RecordOffset;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Reads files that are moved or deleted once all their records are written. */
public final class FileMovingTask extends CsvSourceTask {

    @Override
    public void commit() {
        onOffsetsCommitted();
    }

    /**
     * Notes that a record needs no more care.
     *
     * @param metadata null for a record that was dropped
     */
    @Override
    public void commitRecord(SourceRecord record, @Nullable RecordMetadata metadata) {
        if (record.sourceOffset() instanceof RecordOffset offset) {
            offset.settled(metadata != null);
        }
    }
}
