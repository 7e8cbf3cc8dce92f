package dev.millrace.connector.storage.source;

import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Gathers the single records and the batches of one poll, in order. One thread. */
final class PolledRows {
    private final List<SourceEvent> events = new ArrayList<>();

    /** Those of the last event; null if that is a batch. */
    private @Nullable List<SourceRecord> singles;

    private int size;

    void add(SourceRecord record) {
        if (singles == null) {
            singles = new ArrayList<>();
            events.add(new SourceEvent.Rows(singles));
        }
        singles.add(record);
        size++;
    }

    void add(ColumnarSourceRecords batch) {
        events.addAll(SourceEvent.ofRows(batch));
        singles = null;
        size += batch.size();
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    List<SourceEvent> events() {
        return events;
    }
}
