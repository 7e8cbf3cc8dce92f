package dev.millrace.streams.record.topic;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.rows.value.Conversion;
import dev.millrace.schemas.client.WireFormat;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.SchemaChanges;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.avro.AvroTopics;
import dev.millrace.streams.record.json.Documents;
import dev.millrace.streams.record.json.JsonPayloadReader;
import dev.millrace.streams.record.json.NotJsonException;
import java.time.temporal.Temporal;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys or values as a class, in whatever format they have: a record with a registered schema starts with the byte 0 or 1, which JSON and text never
 * do. A basic type is also read from plain text and from the bytes of Kafka's own serializers. One thread only.
 */
final class RecordDeserializer<T> implements Deserializer<T>, RelationBatch.Reader {

    private static final int GUID_TAG_BYTES = 17;
    private static final Pattern COUNT = Pattern.compile("-?\\d{1,18}");

    private final TopicFormat format;
    private final DeclaredType type;
    private final boolean isKey;
    private final boolean isRecord;
    /** A basic type is decoded as it is and then converted, since it may be the only field of a struct. */
    private final DeclaredType decoded;

    private final Conversion conversion;
    private final SchemaChanges changes;
    private final JsonPayloadReader json;
    private final Map<String, Boolean> hasSchema = new HashMap<>();
    private AvroTopics.@Nullable Decoder avro;

    RecordDeserializer(TopicFormat format, DeclaredType type, boolean isKey) {
        this.format = format;
        this.type = type;
        this.isKey = isKey;
        this.isRecord = type.isRecord();
        this.decoded = isRecord ? this.type : DeclaredType.ANY;
        this.conversion = Documents.to(type, null);
        this.changes = new SchemaChanges(format.onOtherSchema());
        this.json = new JsonPayloadReader(decoded, changes);
    }

    @Override
    public @Nullable T deserialize(String topic, byte @Nullable [] bytes) {
        return deserialize(topic, null, bytes);
    }

    @Override
    @SuppressWarnings("unchecked") // Class.cast refuses the wrapper of a primitive.
    public @Nullable T deserialize(String topic, @Nullable Headers headers, byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        try {
            return (T) convert(decode(topic, headers, bytes));
        } catch (ValueException e) {
            throw new UnfitValueException(e);
        } catch (StackOverflowError e) { // The stack may end before the limit of nesting.
            throw new UnfitValueException("the value has too many levels for the thread's stack: use a list");
        }
    }

    @Override
    public @Nullable List<BatchColumn> readAll(FetchedBlock run) {
        return avro == null ? null : avro.readAll(run);
    }

    private @Nullable Object convert(@Nullable Object given) throws ValueException {
        Object value = given;
        if (isKey && type.reading() == null && value instanceof Map<?, ?> struct && struct.size() == 1) {
            value = struct.values().iterator().next();
        }
        if (isKey && value instanceof byte[] binary && type.raw() == String.class) {
            value = Base64.getEncoder().encodeToString(binary); // So any key can be read as text.
        }
        return isRecord || value == null ? value : conversion.apply(value);
    }

    private @Nullable Object decode(String topic, @Nullable Headers headers, byte[] bytes) throws ValueException {
        if (isRegistered(topic, headers, bytes)) {
            if (avro == null) {
                var others = new LanguageReaders(json, isKey ? DeclaredType.ANY : type, format);
                avro = format.avro().decoder(decoded, isKey, changes, others::of);
            }
            return avro.read(topic, headers, bytes);
        }
        byte[] schema = SchemaHeader.find(headers, isKey, bytes);
        if (schema != null) {
            return json.read(bytes, schema);
        } else if (isRecord) {
            return json.read(bytes);
        }
        String text = PlainBytes.text(bytes);
        if (text == null) {
            return PlainBytes.binary(bytes, type.boxed(), isKey);
        } else if (isKey && format.writesAsText(type)) {
            return text;
        } else if (!text.startsWith("{") && !text.startsWith("\"")) {
            return type.raw() == byte[].class ? bytes : unquoted(text);
        }
        try {
            return json.read(bytes);
        } catch (NotJsonException e) {
            return text; // It only starts like JSON.
        }
    }

    /** Reads text that may also be JSON's null, or the number that plain JSON has for a time. */
    private @Nullable Object unquoted(String text) {
        if (type.raw() != String.class && text.equals("null")) {
            return null;
        }
        return Temporal.class.isAssignableFrom(type.raw())
                        && COUNT.matcher(text).matches()
                ? Long.valueOf(text)
                : text;
    }

    private boolean isRegistered(String topic, @Nullable Headers headers, byte[] bytes) {
        if (headers != null && headers.lastHeader(isKey ? WireFormat.KEY_HEADER : WireFormat.VALUE_HEADER) != null) {
            return true;
        }
        boolean hasId = bytes.length >= WireFormat.PREFIX_BYTES
                && bytes[0] == 0
                && (bytes[1] | bytes[2] | bytes[3] | bytes[4]) != 0;
        if (hasId && !isRecord && bytes.length == Long.BYTES) {
            // Kafka's serializer writes the same bytes for a long from 2^24 to 2^56.
            return format.hasRegistry() && mayHaveSchema(topic);
        }
        boolean tagged = hasId || (bytes.length >= GUID_TAG_BYTES && bytes[0] == 1);
        if (tagged && isKey && (type.raw() == String.class || type.raw() == byte[].class)) {
            // One hash in 128 starts like Avro.
            return format.hasRegistry()
                    && (mayHaveSchema(topic) || format.avro().hasSchemaOfKey(topic, bytes));
        }
        return tagged;
    }

    private boolean mayHaveSchema(String topic) {
        return hasSchema.computeIfAbsent(topic, name -> format.avro().mayHaveSchema(name, isKey));
    }
}
