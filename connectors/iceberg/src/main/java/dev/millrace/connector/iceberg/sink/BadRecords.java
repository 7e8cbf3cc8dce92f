package dev.millrace.connector.iceberg.sink;

import dev.millrace.connector.support.RefusedRecord;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Handles the records that no table can hold. In a step, a later record with the same key corrects one, so a mirror goes on once its source is mended. One thread. */
final class BadRecords {

    private static final int HELD_MAX = 10_000;
    private static final Text REMEDY = Text.format("correct it at its source, or set {tolerance} to set it aside");

    private final @Nullable ErrantRecordReporter reporter;

    /** By topic and key. */
    private final Map<List<Object>, Problem> uncorrected = new LinkedHashMap<>();

    BadRecords(@Nullable ErrantRecordReporter reporter) {
        this.reporter = reporter;
    }

    void onRefused(SinkRecord record, ValueException reason, boolean isInStep) {
        var refused = new RefusedRecord(record, reason);
        if (reporter == null && isInStep && record.key() != null && uncorrected.size() < HELD_MAX) {
            uncorrected.put(rowOf(record), refused.problem());
        } else {
            refused.setAside(reporter, REMEDY, null);
        }
    }

    void onWritten(SinkRecord record) {
        if (awaitsCorrection() && record.key() != null) {
            uncorrected.remove(rowOf(record));
        }
    }

    boolean awaitsCorrection() {
        return !uncorrected.isEmpty();
    }

    /** @throws RetriableException if the step ends with a refused row. The worker then tries a later position */
    void endStep() {
        if (awaitsCorrection()) {
            throw Code.BAD_ROW
                    .of("{}; {}", uncorrected.values().iterator().next(), REMEDY)
                    .inside(RetriableException::new);
        }
    }

    void clear() {
        uncorrected.clear();
    }

    private static List<Object> rowOf(SinkRecord record) {
        return List.of(
                record.originalTopic(), record.key() instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : record.key());
    }
}
