package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.common.cache.SynchronizedCache;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.json.JsonConverterConfig;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for Kafka's JSON converter, with its settings and its bytes. Kafka's reads NaN as 0, wraps large numbers, and drops
 * content that does not fit the schema. This one returns the value as it was written, or throws a {@link DataException} that
 * names the field. Thread-safe once it is configured.
 */
@SuppressWarnings("NullAway.Init") // A plugin is configured after its construction.
public final class ExactJsonConverter extends JsonConverter {

    private static final String SCHEMA = "schema";
    private static final String PAYLOAD = "payload";

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
                    .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
                    .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

    private JsonConverterConfig config;
    private ValueReader reader;
    private ValueWriter writer;
    private SchemaReader schemaReader;
    private Cache<JsonNode, Schema> readSchemas;
    private Cache<Schema, SerializableString> writtenSchemas;

    /** The schema of all records, from {@code schema.content}. Records then have no envelope. */
    private @Nullable Schema fixedSchema;

    @Override
    public void configure(Map<String, ?> settings) {
        super.configure(settings);
        config = new JsonConverterConfig(settings);
        readSchemas = new SynchronizedCache<>(new LRUCache<>(config.schemaCacheSize()));
        writtenSchemas = new SynchronizedCache<>(new LRUCache<>(config.schemaCacheSize()));
        schemaReader = new SchemaReader(config.replaceNullWithDefault());
        byte[] content = config.schemaContent();
        try {
            fixedSchema = content == null || !config.schemasEnabled() ? null : schema(JSON.readTree(content));
        } catch (IOException e) {
            throw new DataException("schema.content is not JSON: correct it", e);
        }
        String part = config.type().getName();
        var defaults = new NullDefaults(
                config.replaceNullWithDefault(),
                settings.containsKey(JsonConverterConfig.REPLACE_NULL_WITH_DEFAULT_CONFIG));
        reader = new ValueReader(new Place(part, readsEnvelopes()), defaults);
        writer = new ValueWriter(new Place(part, config.schemasEnabled()), config, defaults);
    }

    private boolean readsEnvelopes() {
        return config.schemasEnabled() && fixedSchema == null;
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        if (schema == null && value == null) {
            return null;
        }
        var bytes = new ByteArrayOutputStream(0);
        try (JsonGenerator json = JSON.getFactory().createGenerator(bytes)) {
            if (config.schemasEnabled()) {
                writeEnvelope(json, schema, value);
            } else {
                writer.write(json, schema, value);
            }
        } catch (IOException e) {
            throw new DataException(
                    "The " + config.type().getName() + " cannot be written as JSON: " + e.getMessage(), e);
        }
        return bytes.toByteArray();
    }

    private void writeEnvelope(JsonGenerator json, @Nullable Schema schema, @Nullable Object value) throws IOException {
        json.writeStartObject();
        json.writeFieldName(SCHEMA);
        if (schema == null) {
            json.writeNull();
        } else {
            json.writeRawValue(text(schema));
        }
        json.writeFieldName(PAYLOAD);
        writer.write(json, schema, value);
        json.writeEndObject();
    }

    private SerializableString text(Schema schema) throws IOException {
        SerializableString text = writtenSchemas.get(schema);
        if (text == null) {
            // Jackson escapes surrogates only when it writes bytes.
            text = new SerializedString(new String(JSON.writeValueAsBytes(asJsonSchema(schema)), UTF_8));
            writtenSchemas.put(schema, text);
        }
        return text;
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] bytes) {
        if (bytes == null) {
            return SchemaAndValue.NULL;
        }
        try (JsonParser json = JSON.createParser(bytes)) {
            if (json.nextToken() == null && !config.schemasEnabled()) {
                return SchemaAndValue.NULL;
            }
            SchemaAndValue result = readsEnvelopes()
                    ? readEnvelope(json, bytes)
                    : new SchemaAndValue(fixedSchema, reader.read(json, fixedSchema));
            if (json.nextToken() != null) {
                throw new DataException("The " + config.type().getName() + " has more than one JSON value"
                        + position(json.currentTokenLocation()) + ": write each as a record");
            }
            return result;
        } catch (StreamConstraintsException e) {
            throw new DataException(
                    "The " + config.type().getName() + " exceeds a limit of JSON: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw notJson(e);
        }
    }

    private SchemaAndValue readEnvelope(JsonParser json, byte[] bytes) throws IOException {
        String first = json.isExpectedStartObjectToken() ? json.nextFieldName() : null;
        if (SCHEMA.equals(first)) {
            Schema schema = readSchema(json);
            requireEnvelope(PAYLOAD.equals(json.nextFieldName()));
            SchemaAndValue result = readPayload(json, schema);
            requireEnvelope(json.nextToken() == JsonToken.END_OBJECT);
            return result;
        }
        requireEnvelope(PAYLOAD.equals(first));
        json.nextToken();
        json.skipChildren();
        requireEnvelope(SCHEMA.equals(json.nextFieldName()));
        Schema schema = readSchema(json);
        requireEnvelope(json.nextToken() == JsonToken.END_OBJECT);
        try (JsonParser again = JSON.createParser(bytes)) {
            again.nextToken();
            again.nextFieldName();
            return readPayload(again, schema);
        }
    }

    private @Nullable Schema readSchema(JsonParser json) throws IOException {
        json.nextToken();
        return schema(JSON.readTree(json));
    }

    private SchemaAndValue readPayload(JsonParser json, @Nullable Schema schema) throws IOException {
        json.nextToken();
        return new SchemaAndValue(schema, reader.read(json, schema));
    }

    private @Nullable Schema schema(JsonNode json) throws IOException {
        if (json.isNull()) {
            return null;
        }
        Schema schema = readSchemas.get(json);
        if (schema == null) {
            schema = schemaReader.read(json);
            readSchemas.put(json, schema);
        }
        return schema;
    }

    /** The message begins as Kafka's, which users search for. */
    private void requireEnvelope(boolean condition) {
        if (!condition) {
            throw new DataException("JsonConverter with schemas.enable requires \"schema\" and \"payload\" fields and"
                    + " may not contain additional fields. For plain JSON, set "
                    + config.type().getName() + ".converter.schemas.enable=false");
        }
    }

    /** The parser's exception is left out, because it quotes the record. */
    private DataException notJson(IOException error) {
        String part = config.type().getName();
        return new DataException("The " + part + " is not JSON"
                + position(error instanceof JsonProcessingException syntax ? syntax.getLocation() : null)
                + ": correct the record, or set " + part
                + ".converter to its format, such as StringConverter for text");
    }

    private static String position(@Nullable JsonLocation location) {
        return location == null ? "" : " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
    }
}
