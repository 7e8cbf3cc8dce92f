package dev.millrace.operations.records.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.schema.InvalidSchemaException;
import dev.millrace.rows.schema.ParsedSchema;
import dev.millrace.rows.schema.SchemaLanguage;
import dev.millrace.rows.schema.SchemaLanguages;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.schemas.client.LinkedSchema;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.RegistryUnavailableException;
import dev.millrace.schemas.client.Rule;
import dev.millrace.schemas.client.StoredSchema;
import dev.millrace.schemas.client.WireFormat;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.jspecify.annotations.Nullable;

/** Encodes the keys or the values for one topic: exactly, or with an error that names the field. One thread. */
final class PayloadEncoder {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String topic;
    private final Part part;
    private final Codecs codecs;
    private final Consumer<RegistryUnavailableException> onOutage;
    private final JsonConverter envelopes;
    private final Map<Integer, AvroEncoder> avroEncoders = new HashMap<>();
    private final Map<String, ParsedSchema> parsed = new HashMap<>();
    private final Set<Integer> writableIds = new HashSet<>();
    private boolean askedForLatest;
    private @Nullable StoredSchema latest;
    private @Nullable Format ofSubject;

    PayloadEncoder(String topic, Part part, Codecs codecs, Consumer<RegistryUnavailableException> onOutage) {
        this.onOutage = onOutage;
        this.topic = topic;
        this.part = part;
        this.codecs = codecs;
        this.envelopes = Codecs.json(part, true);
    }

    /** Returns the bytes. If they name their schema, it removes the header that readers would prefer to that name. */
    byte @Nullable [] encode(@Nullable Payload payload, Headers headers) {
        if (payload == null) {
            return null;
        }
        try {
            return encode(payload, payload.format() == Format.AUTO ? formatOfSubject() : payload.format(), headers);
        } catch (RegistryRefusedException e) {
            throw new RequestRefusedException(502, e.getMessage());
        }
    }

    private byte[] encode(Payload payload, Format format, Headers headers) {
        if (format == Format.AVRO || format == Format.PROTOBUF || format == Format.JSON_SCHEMA) {
            headers.remove(part.idHeader);
        }
        try {
            return switch (format) {
                case AVRO ->
                    avroEncoders
                            .computeIfAbsent(
                                    schemaId(payload, StoredSchema.AVRO),
                                    id -> new AvroEncoder(topic, part, id, codecs))
                            .encode(payload.text());
                case JSON_SCHEMA -> registered(schemaId(payload, SchemaLanguage.JSON), SchemaLanguage.JSON, payload);
                case PROTOBUF ->
                    registered(schemaId(payload, SchemaLanguage.PROTOBUF), SchemaLanguage.PROTOBUF, payload);
                case CONNECT_JSON -> envelope(payload);
                case JSON -> json(payload.text());
                default -> Scalars.write(format, payload.text());
            };
        } catch (ValueException e) {
            throw refusal(format, e.innermostField() == null ? "it " + e.reason() : e.getMessage());
        } catch (InvalidSchemaException e) {
            throw refusal(format, String.valueOf(e.getMessage()));
        } catch (DataException e) {
            throw refusal(
                    format,
                    e.getCause() instanceof Problem.Carrier cause
                            ? cause.problem().toString()
                            : PayloadDecoder.reason(e));
        }
    }

    private RequestRefusedException refusal(Format format, String reason) {
        return RequestRefusedException.badRequest("the " + part + " can't be written as " + format + ": " + reason);
    }

    private Format formatOfSubject() {
        if (ofSubject == null) {
            try {
                StoredSchema schema = latest();
                ofSubject = schema == null
                        ? Format.TEXT
                        : switch (schema.type()) {
                            case SchemaLanguage.JSON -> Format.JSON_SCHEMA;
                            case SchemaLanguage.PROTOBUF -> Format.PROTOBUF;
                            default -> Format.AVRO;
                        };
            } catch (RegistryUnavailableException e) {
                onOutage.accept(e);
                ofSubject = Format.TEXT;
            }
        }
        return ofSubject;
    }

    /** A record that is copied to a topic without a subject keeps its schema. */
    private int schemaId(Payload payload, String type) {
        StoredSchema schema = latest();
        if (schema == null && payload.schemaId() != null) {
            int id = payload.schemaId();
            return withoutRules(id, () -> codecs.registry().byId(id, subject()));
        }
        if (schema == null || !schema.type().equals(type)) {
            throw RequestRefusedException.badRequest("subject " + subject()
                    + (schema == null ? " does not exist" : " is of type " + schema.type())
                    + ": register a schema of type " + type + " for it, or send the " + part + " in another format");
        }
        return withoutRules(schema.id(), () -> schema);
    }

    /** Returns the id, unless its schema has a rule for writers. Asks once for each id. */
    private int withoutRules(int id, Supplier<@Nullable StoredSchema> lookUp) {
        StoredSchema schema = writableIds.contains(id) ? null : lookUp.get();
        if (schema != null) {
            codecs.schemas(part).rules().needed(schema, Rule.Use.WRITE).ifPresent(rule -> {
                throw RequestRefusedException.badRequest("schema " + id + " has the " + rule
                        + ", and Millrace runs no rules: send the " + part + " with Confluent's client");
            });
        }
        writableIds.add(id);
        return id;
    }

    private @Nullable StoredSchema latest() {
        if (!askedForLatest) {
            latest = codecs.registry().version(subject(), Registry.LATEST);
            askedForLatest = true;
        }
        return latest;
    }

    private String subject() {
        return topic + "-" + part;
    }

    private static byte[] json(String text) throws ValueException {
        JsonReader.read(text);
        return Scalars.utf8(text);
    }

    private byte[] registered(int id, String type, Payload given) throws ValueException {
        JsonReader.read(given.text());
        byte[] payload = parsed.computeIfAbsent(id + " " + given.message(), same -> parse(id, type, given.message()))
                .fromJson(given.text());
        byte[] record = new byte[WireFormat.PREFIX_BYTES + payload.length];
        WireFormat.writePrefix(record, id);
        System.arraycopy(payload, 0, record, WireFormat.PREFIX_BYTES, payload.length);
        return record;
    }

    private ParsedSchema parse(int id, String type, @Nullable String message) {
        StoredSchema stored = latest() != null ? latest() : codecs.registry().byId(id, subject());
        if (stored == null) {
            throw RequestRefusedException.badRequest(
                    "the registry lacks schema " + id + ": register one for subject " + subject());
        }
        LinkedSchema linked = LinkedSchema.of(codecs.registry(), stored, "schema " + id);
        ParsedSchema schema = SchemaLanguages.of(type).parse(linked.text(), linked.references());
        return message == null
                ? schema
                : schema.withMessage(message)
                        .orElseThrow(() -> RequestRefusedException.badRequest("schema " + id + " has no message "
                                + Printable.line(message) + ": name one of its messages"));
    }

    private byte[] envelope(Payload payload) throws ValueException {
        Object value = JsonReader.read(payload.text());
        Schema schema;
        try {
            schema = payload.schema() == null ? null : envelopes.asConnectSchema(JSON.readTree(payload.schema()));
        } catch (JsonProcessingException e) {
            throw new ValueException("has a schema that is no JSON");
        }
        return schema == null
                ? Scalars.utf8("{\"schema\":null,\"payload\":" + payload.text() + "}")
                : envelopes.fromConnectData(topic, schema, ConnectValues.toConnect(schema, value));
    }
}
