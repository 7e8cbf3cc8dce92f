package dev.millrace.operations.records.format;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The encodings of a key, a value or a header. */
public enum Format {
    /** For reading, the bytes decide. For sending, the topic's subject decides; without one, the format is text. */
    AUTO,
    TEXT,
    JSON,
    /** JSON in Connect's envelope, with the fields {@code schema} and {@code payload}. */
    CONNECT_JSON,
    /** JSON after Confluent's prefix with a schema's id. */
    JSON_SCHEMA,
    AVRO,
    PROTOBUF,
    INT16,
    INT32,
    INT64,
    FLOAT32,
    FLOAT64,
    HEX;

    /** Returns the format with a name; {@link #AUTO} for none. */
    public static Format named(@Nullable String name) {
        if (name == null || name.isEmpty()) {
            return AUTO;
        }
        return Arrays.stream(values())
                .filter(format -> format.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> RequestRefusedException.badRequest(
                        "there is no format " + name + ": expected " + String.join(", ", names())));
    }

    public static List<String> names() {
        return Arrays.stream(values()).map(Format::toString).toList();
    }

    /** Returns whether the text of this format is a JSON document. */
    public boolean isJson() {
        return this == JSON || this == CONNECT_JSON || this == JSON_SCHEMA || this == AVRO || this == PROTOBUF;
    }

    boolean isNumber() {
        return width() > 0;
    }

    /** Returns the bytes that Kafka's serializer writes for a number; 0 for the other formats. */
    int width() {
        return switch (this) {
            case INT16 -> Short.BYTES;
            case INT32, FLOAT32 -> Integer.BYTES;
            case INT64, FLOAT64 -> Long.BYTES;
            default -> 0;
        };
    }

    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
