package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.sink.offset.Progress;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.SinkStep;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;

/** A step that the sink makes of a single batch. All its records are in memory, so it can start over without the worker's help. */
final class HeldStep implements SinkStep {

    /** The offset of the last record of each key. */
    private final Map<List<Object>, Long> lastOffsets = new HashMap<>();

    private int restarts;
    private boolean isSplit;

    /** Notes the last offset of each key before an attempt. The first attempt skips no superseded records, and needs none. */
    void hold(List<SinkRecord> records) {
        lastOffsets.clear();
        if (restarts > 0) {
            records.stream()
                    .filter(record -> record.key() != null && !TableDescription.isAllOf(record))
                    .forEach(record -> lastOffsets.put(keyOf(record), record.originalKafkaOffset()));
        }
    }

    private static List<Object> keyOf(SinkRecord record) {
        Object key = record.key() instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : record.key();
        return List.of(Progress.partition(record), record.topic(), key);
    }

    @Override
    public boolean isSuperseded(SinkRecord record) {
        return record.key() != null
                && !TableDescription.isAllOf(record)
                && record.originalKafkaOffset() < lastOffsets.getOrDefault(keyOf(record), -1L);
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
        return isSplit;
    }
}
