package dev.millrace.streams.record.json;

import org.apache.kafka.common.errors.SerializationException;

/** Bytes are not one JSON value. */
public final class NotJsonException extends SerializationException {

    NotJsonException(String reason) {
        super("the bytes are neither Avro nor JSON: as JSON, " + reason);
    }
}
