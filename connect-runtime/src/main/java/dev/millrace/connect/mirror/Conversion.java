package dev.millrace.connect.mirror;

import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** The transformations and converters of a mirror. A bad row is an unchecked exception: leaving it out would falsify its last version. */
public interface Conversion {

    boolean hasTransformations();

    /** Adds a read row to a round, unless it is filtered out. */
    void addRow(SourceRecord row, Round round);

    default void addRows(List<SourceRecord> rows, Round round) {
        rows.forEach(row -> addRow(row, round));
    }

    /** Returns the record of a change from a log: a tombstone if the row is filtered out; null if that is filtered out too. */
    @Nullable
    ProducerRecord<byte[], byte[]> change(SourceRecord change);
}
