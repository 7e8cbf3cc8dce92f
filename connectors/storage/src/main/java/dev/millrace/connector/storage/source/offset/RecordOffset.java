package dev.millrace.connector.storage.source.offset;

import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.rows.contract.problem.RowPlace;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The source offset of one record. Creates its entries only on demand: a runtime stores the offset of the last record and drops
 * thousands of others. Immutable. Any thread.
 */
public final class RecordOffset extends AbstractMap<String, Object> implements RowPlace {

    private final FileLook file;
    private final FilePosition position;
    private final long line;
    private final long skipped;
    private final @Nullable SharedFile shared;
    private final @Nullable Delivery delivery;

    /**
     * Creates an offset.
     *
     * @param line the first line of the record's row
     * @param skipped malformed rows up to there that were left out
     * @param shared null for a file of one task
     * @param delivery of the file's records; null when nothing waits for them
     */
    public RecordOffset(
            FileLook file,
            FilePosition position,
            long line,
            long skipped,
            @Nullable SharedFile shared,
            @Nullable Delivery delivery) {
        this.file = file;
        this.position = position;
        this.line = line;
        this.skipped = skipped;
        this.shared = shared;
        this.delivery = delivery;
    }

    public void returned() {
        if (delivery != null) {
            delivery.returned(position);
        }
    }

    public void settled(boolean isWritten) {
        if (delivery != null) {
            delivery.settled(position, isWritten);
        }
    }

    @Override
    public Set<Map.Entry<String, Object>> entrySet() {
        Map<String, Object> offset = KnownFile.toOffset(file, position, skipped);
        if (shared != null) {
            offset.putAll(shared.toOffset());
        }
        return offset.entrySet();
    }

    @Override
    public String place() {
        return file.path() + ":" + line;
    }

    /** Kafka Connect prints this in its messages about a record. */
    @Override
    public String toString() {
        return place();
    }
}
