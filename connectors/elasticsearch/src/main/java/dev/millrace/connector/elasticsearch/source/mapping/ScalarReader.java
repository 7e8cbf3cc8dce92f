package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** Reads values of one of Elasticsearch's plain types other than numbers. */
record ScalarReader(String path, String type, Schema schema, Conversion conversion) implements FieldReader {

    private static final String DATE = "date of the mapping's format";
    private static final Schema OPTIONAL_TIMESTAMP =
            Timestamp.builder().optional().build();
    private static final Schema OPTIONAL_FINE_TIMESTAMP =
            ConnectTypes.builder(LogicalType.ZONED_TIMESTAMP).optional().build();

    /** Returns null for a value that counts as missing. */
    interface Conversion {
        @Nullable
        Object convert(JsonNode value, Findings findings) throws IOException;
    }

    @Override
    public @Nullable Object read(JsonNode value, Findings findings) {
        try {
            return conversion.convert(value, findings);
        } catch (IOException | DateTimeException | ArithmeticException | IllegalArgumentException e) {
            findings.malformed(path, type); // Without the value: messages go to logs, which should contain no data.
            return null;
        }
    }

    static ScalarReader text(String path) {
        return new ScalarReader(path, "text", Schema.OPTIONAL_STRING_SCHEMA, (value, findings) -> plainText(value));
    }

    /** A type without a counterpart in Connect. */
    static ScalarReader json(String path) {
        return new ScalarReader(
                path,
                "JSON",
                Schema.OPTIONAL_STRING_SCHEMA,
                (value, findings) -> value.isContainerNode() ? value.toString() : value.asText());
    }

    static ScalarReader bool(String path) {
        return new ScalarReader(path, "boolean", Schema.OPTIONAL_BOOLEAN_SCHEMA, (value, findings) -> {
            if (value.isBoolean()) {
                return value.booleanValue();
            }
            return switch (plainText(value)) {
                case "true" -> true;
                case "false", "" -> false;
                default -> throw new IllegalArgumentException();
            };
        });
    }

    static ScalarReader binary(String path) {
        return new ScalarReader(
                path,
                "Base64",
                Schema.OPTIONAL_BYTES_SCHEMA,
                (value, findings) -> TextNode.valueOf(plainText(value)).binaryValue());
    }

    static ScalarReader date(String path, DateFormat format) {
        return new ScalarReader(path, DATE, OPTIONAL_TIMESTAMP, (value, findings) -> {
            Instant time = instant(value, format);
            if (time != null && !time.truncatedTo(ChronoUnit.MILLIS).equals(time)) {
                findings.loses(path, "times that are finer than milliseconds, which its timestamps cut off");
            }
            return time == null ? null : Date.from(time);
        });
    }

    /** A date with all its digits, as Debezium's timestamp in ISO 8601. */
    static ScalarReader fineDate(String path, DateFormat format) {
        return new ScalarReader(path, DATE, OPTIONAL_FINE_TIMESTAMP, (value, findings) -> {
            Instant time = instant(value, format);
            return time == null ? null : time.toString();
        });
    }

    private static @Nullable Instant instant(JsonNode value, DateFormat format) {
        String text = plainText(value);
        return text.isEmpty() ? null : format.parse(text);
    }

    private static String plainText(JsonNode value) {
        if (value.isContainerNode()) {
            throw new IllegalArgumentException();
        }
        return value.asText();
    }
}
