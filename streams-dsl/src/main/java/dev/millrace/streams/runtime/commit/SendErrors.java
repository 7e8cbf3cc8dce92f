package dev.millrace.streams.runtime.commit;

import java.util.List;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Classifies the errors with which a producer completes a record. */
final class SendErrors {

    private static final List<Class<? extends Exception>> RECORDS_FAULTS = List.of(
            RecordTooLargeException.class,
            RecordBatchTooLargeException.class,
            InvalidRecordException.class,
            InvalidTimestampException.class,
            InvalidTopicException.class);

    /** These would hit the next record too, so a handler that drops records would drop all. */
    private static final List<Class<? extends Exception>> BEYOND_HANDLERS = List.of(
            AuthenticationException.class,
            AuthorizationException.class,
            SecurityDisabledException.class,
            UnsupportedVersionException.class,
            UnknownServerException.class,
            InvalidTopicException.class,
            IllegalStateException.class,
            ProducerFencedException.class,
            InvalidProducerEpochException.class,
            InvalidPidMappingException.class,
            OutOfOrderSequenceException.class);

    private SendErrors() {}

    /** Returns whether each further attempt to send the record would fail in the same way. */
    static boolean isRecordsFault(Exception error) {
        return RECORDS_FAULTS.stream().anyMatch(type -> type.isInstance(error));
    }

    /** Returns whether the application's handler decides. That includes timeouts, and the other records of a bad record's batch. */
    static boolean isForHandler(Exception error) {
        return BEYOND_HANDLERS.stream().noneMatch(type -> type.isInstance(error));
    }

    /** Returns the message of a record's fault, and its remedy if one is known. */
    static String explain(Exception error) {
        String message = String.valueOf(error.getMessage());
        String sentence = message.endsWith(".") ? message : message + ".";
        if (error instanceof RecordTooLargeException) {
            return sentence
                    + " Make the record smaller, or raise the job's producer.max.request.size and the topic's max.message.bytes.";
        }
        return error instanceof InvalidTimestampException
                ? sentence + " Filter out such records, or raise the topic's limit."
                : message;
    }
}
