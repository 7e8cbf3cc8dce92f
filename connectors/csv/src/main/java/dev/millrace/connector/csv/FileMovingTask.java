package dev.millrace.connector.csv;

import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Reads files that are moved or deleted once all their records are written. */
public final class FileMovingTask extends CsvSourceTask {

    @Override
    public void commit() {
        onOffsetsCommitted();
    }

    @Override
    public void commitRecord(SourceRecord record, @Nullable RecordMetadata metadata) {
        onSettled(record, metadata);
    }
}
