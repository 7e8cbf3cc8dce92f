package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.sink.offset.Progress;
import dev.millrace.connector.jdbc.sink.row.Item;
import dev.millrace.rows.contract.SinkStep;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;

/** A step that the sink makes of a single batch. All its records are in memory, so it can start over without the worker's help. */
final class HeldStep implements SinkStep {

    /**
     * The most restarts before the step is split into smaller ones. If a row has many bad versions in the batch, each attempt may find just one of them. Each
     * attempt also writes the whole batch again, so restarts without a limit could take very long.
     */
    private static final int RESTARTS_MAX = 10;

    /** The offset of the last record of each key. */
    private final Map<List<Object>, Long> lastOffsets = new HashMap<>();

    private int restarts;
    private boolean isSplit;

    /**
     * Notes the offset of each key's last record before an attempt, for {@link #isSuperseded}. The first attempt skips no records, and needs no offsets. Items
     * without a row don't count, so that a bad record does not supersede an earlier good one.
     */
    void hold(List<Item> items) {
        lastOffsets.clear();
        if (restarts > 0) {
            items.stream()
                    .filter(item -> item.row() != null)
                    .map(Item::record)
                    .filter(record -> record.key() != null)
                    .forEach(record -> lastOffsets.put(keyOf(record), record.originalKafkaOffset()));
        }
    }

    private static List<Object> keyOf(SinkRecord record) {
        Object key = record.key() instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : record.key();
        return List.of(Progress.partition(record), record.topic(), key);
    }

    @Override
    public boolean isSuperseded(SinkRecord record) {
        return record.key() != null && record.originalKafkaOffset() < lastOffsets.getOrDefault(keyOf(record), -1L);
    }

    @Override
    public boolean isLastBatch() {
        return true;
    }

    @Override
    public void putOff(SinkRecord record) {
        throw new IllegalStateException("a step of one batch needs no further pass");
    }

    @Override
    public void restart() {
        restarts++;
    }

    @Override
    public int restarts() {
        return restarts;
    }

    @Override
    public boolean hasPlainInput() {
        return true;
    }

    @Override
    public void split(String reason) {
        isSplit = true;
    }

    boolean isSplit() {
        return isSplit || restarts > RESTARTS_MAX;
    }
}
