package dev.millrace.operations.records.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.rows.ValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes a record as a line of JSON, and reads such a line as a record to send. Stateless. */
public final class RecordLines {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> FIELDS = Set.of(
            "topic",
            "partition",
            "offset",
            "timestamp",
            "headers",
            "key",
            "keyFormat",
            "keySchemaId",
            "keyMessage",
            "keySchema",
            "keyError",
            "value",
            "valueFormat",
            "valueSchemaId",
            "valueMessage",
            "valueSchema",
            "valueError");

    private RecordLines() {}

    public static String write(String topic, ShownRecord record) {
        ObjectNode line = JSON.createObjectNode()
                .put("topic", topic)
                .put("partition", record.partition())
                .put("offset", record.offset())
                .put("timestamp", record.timestamp() < 0 ? null : Long.valueOf(record.timestamp()));
        Payload key = verbatim(record.key());
        putText(line, "key", key);
        putText(line, "value", record.value());
        ArrayNode headers = line.putArray("headers");
        for (ShownHeader header : record.headers()) {
            ObjectNode entry = headers.addObject().put("name", header.name());
            putText(entry, "value", header.value());
            if (header.value() != null && header.value().format() != Format.TEXT) {
                entry.put("format", header.value().format().toString());
            }
        }
        putFormat(line, "key", key);
        putFormat(line, "value", record.value());
        return line.toString();
    }

    /** Returns whether a line has the fields that {@link #write} gives to every record. */
    public static boolean isWritten(String line) {
        try {
            return JsonMembers.of(line).keySet().containsAll(List.of("topic", "offset", "keyFormat", "valueFormat"));
        } catch (ValueException e) {
            return false;
        }
    }

    /**
     * Reads a line. Only {@code value} is required.
     *
     * @param keepsPartition whether a record that was read from a topic goes to the partition with the same number
     */
    public static Draft read(String line, boolean keepsPartition) {
        Map<String, String> fields;
        try {
            fields = JsonMembers.of(line);
        } catch (ValueException e) {
            throw RequestRefusedException.badRequest(
                    "the record " + e.reason() + ": expected {\"key\": ..., \"value\": ...}");
        }
        for (String name : fields.keySet()) {
            if (!FIELDS.contains(name)) {
                throw RequestRefusedException.badRequest("a record has no field " + name + ": put it into value");
            }
        }
        if (!fields.containsKey("value")) {
            throw RequestRefusedException.badRequest("the record lacks the field value: write null for a tombstone");
        }
        Integer partition = keepsPartition || !fields.containsKey("offset") ? integer(fields, "partition") : null;
        return new Draft(
                payload(fields, "key"),
                payload(fields, "value"),
                headers(node(fields, "headers")),
                partition,
                number(fields, "timestamp", Long.MAX_VALUE));
    }

    /** Returns JSON in one line. Within its strings, line breaks and tabs are escaped already. */
    public static String oneLine(String json) {
        return json.indexOf('\n') < 0 && json.indexOf('\r') < 0 && json.indexOf('\t') < 0
                ? json
                : json.strip().replaceAll("[\\r\\n\\t]\\s*", " ");
    }

    /** A key's bytes choose its partition and its place in a table, so JSON that would lose blanks is written as text. */
    private static @Nullable Payload verbatim(@Nullable Payload key) {
        return key != null
                        && key.format() == Format.JSON
                        && !oneLine(key.text()).strip().equals(key.text())
                ? Payload.of(Format.TEXT, key.text())
                : key;
    }

    private static void putText(ObjectNode into, String name, @Nullable Payload payload) {
        if (payload == null) {
            into.putNull(name);
        } else if (payload.format().isJson()
                || (payload.format().isNumber() && payload.text().matches("-?\\d.*"))) {
            into.putRawValue(name, new RawValue(oneLine(payload.text())));
        } else {
            into.put(name, payload.text());
        }
    }

    private static void putFormat(ObjectNode line, String part, @Nullable Payload payload) {
        line.put(part + "Format", payload == null ? null : payload.format().toString());
        if (payload != null && payload.schemaId() != null) {
            line.put(part + "SchemaId", payload.schemaId());
        }
        if (payload != null && payload.message() != null) {
            line.put(part + "Message", payload.message());
        }
        if (payload != null && payload.schema() != null) {
            line.putRawValue(part + "Schema", new RawValue(oneLine(payload.schema())));
        }
        if (payload != null && payload.error() != null) {
            line.put(part + "Error", payload.error());
        }
    }

    private static @Nullable Payload payload(Map<String, String> fields, String part) {
        JsonNode name = node(fields, part + "Format");
        Format format = Format.named(name.isNull() ? null : name.asText());
        String json = fields.getOrDefault(part, "null");
        if (json.equals("null") && format != Format.CONNECT_JSON) {
            return null;
        }
        String text = format.isJson() || !json.startsWith("\"")
                ? json
                : node(fields, part).asText();
        return new Payload(
                format,
                text,
                integer(fields, part + "SchemaId"),
                node(fields, part + "Message").textValue(),
                fields.get(part + "Schema"),
                null);
    }

    private static List<ShownHeader> headers(JsonNode given) {
        List<ShownHeader> headers = new ArrayList<>();
        if (given.isObject()) {
            given.properties().forEach(entry -> headers.add(header(entry.getKey(), entry.getValue(), Format.TEXT)));
        } else if (given.isNull()
                || (given.isArray()
                        && given.valueStream()
                                .allMatch(entry -> entry.path("name").isTextual()))) {
            given.forEach(entry -> headers.add(header(
                    entry.path("name").asText(),
                    entry.path("value"),
                    Format.named(entry.path("format").asText("text")))));
        } else {
            throw RequestRefusedException.badRequest(
                    "headers has the wrong form: expected [{\"name\": ..., \"value\": ...}]");
        }
        return headers;
    }

    private static ShownHeader header(String name, JsonNode value, Format format) {
        if (value.isContainerNode() || (value.isNumber() && !format.isNumber())) {
            throw RequestRefusedException.badRequest("header " + name + " is no string: put its value in quotes");
        }
        return new ShownHeader(
                name, value.isNull() || value.isMissingNode() ? null : Payload.of(format, value.asText()));
    }

    private static @Nullable Integer integer(Map<String, String> fields, String name) {
        Long number = number(fields, name, Integer.MAX_VALUE);
        return number == null ? null : number.intValue();
    }

    private static @Nullable Long number(Map<String, String> fields, String name, long max) {
        JsonNode number = node(fields, name);
        if (number.isNull()) {
            return null;
        }
        if (!number.isIntegralNumber() || !number.canConvertToLong() || number.asLong() < 0 || number.asLong() > max) {
            throw RequestRefusedException.badRequest(
                    name + " is " + number + ": expected a whole number from 0 to " + max);
        }
        return number.asLong();
    }

    private static JsonNode node(Map<String, String> fields, String name) {
        try {
            return JSON.readTree(fields.getOrDefault(name, "null"));
        } catch (JsonProcessingException e) {
            throw RequestRefusedException.badRequest(name + " is too large: " + e.getOriginalMessage());
        }
    }
}
