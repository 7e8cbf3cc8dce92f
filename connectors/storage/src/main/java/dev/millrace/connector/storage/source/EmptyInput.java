package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.connect.TableDescription;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Makes the record that stands for a finite input without rows. Its offset keeps later runs from making another. */
final class EmptyInput {
    private static final Map<String, String> PARTITION = FilePosition.partition("#columns");

    private EmptyInput() {}

    /** Returns null if the record has been written, or the files have no columns. */
    static @Nullable SourceRecord record(SourceFormat format, List<Location> files, OffsetStorageReader offsets)
            throws IOException {
        RecordShape shape = offsets.offset(PARTITION) == null ? format.describe(files) : null;
        if (shape == null) {
            return null;
        }
        format.onEmptyInput();
        return new TableDescription(shape.valueSchema(), shape.keyNames())
                .toRecord(
                        PARTITION,
                        new FilePosition(0, 0, 0, 0, 0, true).toOffset(),
                        format.config().topic(),
                        shape.keySchema());
    }
}
