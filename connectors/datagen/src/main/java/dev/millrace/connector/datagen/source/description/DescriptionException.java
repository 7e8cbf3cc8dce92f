package dev.millrace.connector.datagen.source.description;

import org.apache.kafka.connect.errors.ConnectException;

/** A mistake in a description. The message names the line and the remedy. */
public final class DescriptionException extends ConnectException {

    DescriptionException(int line, String reason) {
        super("line " + line + ": " + reason.replaceAll("\\s+", " "));
    }
}
