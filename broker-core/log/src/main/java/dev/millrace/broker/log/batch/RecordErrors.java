package dev.millrace.broker.log.batch;

import java.util.List;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidTimestampException;

/**
 * Implemented by exceptions that report which records of a batch are invalid (record_errors in the Produce response;
 * KIP-467).
 */
public interface RecordErrors {

    /** No more records of a batch are listed, since a small compressed batch can have a million. */
    int LISTED_MAX = 10_000;

    /**
     * An invalid record.
     *
     * @param index its index in the batch
     */
    record RecordError(int index, String message) {}

    List<RecordError> recordErrors();

    /** Maps to INVALID_RECORD. */
    final class InvalidRecords extends InvalidRecordException implements RecordErrors {
        private static final long serialVersionUID = 1L;
        private final transient List<RecordError> recordErrors;

        InvalidRecords(String message, List<RecordError> recordErrors) {
            super(message);
            this.recordErrors = List.copyOf(recordErrors);
        }

        @Override
        public List<RecordError> recordErrors() {
            return recordErrors;
        }
    }

    /** Maps to INVALID_TIMESTAMP. */
    final class InvalidTimestamps extends InvalidTimestampException implements RecordErrors {
        private static final long serialVersionUID = 1L;
        private final transient List<RecordError> recordErrors;

        InvalidTimestamps(String message, List<RecordError> recordErrors) {
            super(message);
            this.recordErrors = List.copyOf(recordErrors);
        }

        @Override
        public List<RecordError> recordErrors() {
            return recordErrors;
        }
    }
}
