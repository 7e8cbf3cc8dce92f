package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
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

    /** For a payload without its envelope, which is the first level of nesting and has decided the encoding. */
    private static final JsonFactory PAYLOADS = JSON.getFactory()
            .rebuild()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(StreamReadConstraints.DEFAULT_MAX_DEPTH - 1)
                    .build())
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(StreamWriteConstraints.DEFAULT_MAX_DEPTH - 1)
                    .build())
            .build();

    private JsonConverterConfig config;
    private ValueReader reader;
    private ValueReader envelopedReader;
    private ValueWriter writer;
    private SchemaReader schemaReader;
    private Cache<JsonNode, ReadPlan> plans;
    private ReadPrefixes readPrefixes;
    private WrittenPrefixes writtenPrefixes;

    /** The schema of all records, from {@code schema.content}. Records then have no envelope. */
    private @Nullable ReadPlan fixedPlan;

    public ExactJsonConverter() {
        super(false); // Kafka's own mappers stay unused, so they need no generated code.
    }

    @Override
    public void configure(Map<String, ?> settings) {
        super.configure(settings);
        config = new JsonConverterConfig(settings);
        plans = new SynchronizedCache<>(new LRUCache<>(config.schemaCacheSize()));
        schemaReader = new SchemaReader(config.replaceNullWithDefault());
        byte[] content = config.schemaContent();
        try {
            fixedPlan = content == null || !config.schemasEnabled() ? null : plan(JSON.readTree(content));
        } catch (IOException e) {
            throw new DataException("schema.content is not JSON: correct it", e);
        }
        String part = config.type().getName();
        var defaults = new NullDefaults(
                config.replaceNullWithDefault(),
                settings.containsKey(JsonConverterConfig.REPLACE_NULL_WITH_DEFAULT_CONFIG));
        reader = new ValueReader(new Place(part, false), defaults);
        envelopedReader = new ValueReader(new Place(part, true), defaults);
        writer = new ValueWriter(new Place(part, false), config, defaults);
        var defaultsWriter = new ValueWriter(
                new Place(part + "'s schema", false), config, new NullDefaults(config.replaceNullWithDefault(), true));
        readPrefixes = new ReadPrefixes(config.schemaCacheSize());
        writtenPrefixes = new WrittenPrefixes(PAYLOADS, new SchemaWriter(defaultsWriter), config.schemaCacheSize());
    }

    private boolean readsEnvelopes() {
        return config.schemasEnabled() && fixedPlan == null;
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        if (schema == null && value == null) {
            return null;
        }
        boolean enveloped = config.schemasEnabled();
        try {
            RecordOutput output = enveloped ? RecordOutput.after(writtenPrefixes.of(schema)) : RecordOutput.plain();
            try (JsonGenerator json = (enveloped ? PAYLOADS : JSON.getFactory()).createGenerator(output)) {
                writer.write(json, schema, value);
            }
            if (enveloped) {
                output.write('}');
            }
            return output.toByteArray();
        } catch (IOException e) {
            throw new DataException(
                    "The " + config.type().getName() + " cannot be written as JSON: " + e.getMessage(), e);
        }
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] bytes) {
        if (bytes == null) {
            return SchemaAndValue.NULL;
        }
        SchemaAndValue known = readsEnvelopes() ? readAfterPrefix(bytes) : null;
        return known != null ? known : readWhole(bytes);
    }

    /** Reads only the payload. Returns null for a new schema, and for a bad record: its error needs the whole text. */
    private @Nullable SchemaAndValue readAfterPrefix(byte[] bytes) {
        ReadPrefixes.Prefix prefix = readPrefixes.of(bytes);
        if (prefix == null || bytes[bytes.length - 1] != '}') {
            return null;
        }
        try (JsonParser json = PAYLOADS.createParser(bytes, prefix.length(), bytes.length - prefix.length() - 1)) {
            json.nextToken();
            SchemaAndValue result = read(reader, json, prefix.plan());
            return json.nextToken() == null ? result : null;
        } catch (IOException | DataException e) {
            return null;
        }
    }

    private SchemaAndValue readWhole(byte[] bytes) {
        try (JsonParser json = JSON.createParser(bytes)) {
            if (json.nextToken() == null && !config.schemasEnabled()) {
                return SchemaAndValue.NULL;
            }
            SchemaAndValue result = readsEnvelopes() ? readEnvelope(json, bytes) : read(reader, json, fixedPlan);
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
            ReadPlan plan = readSchema(json);
            requireEnvelope(PAYLOAD.equals(json.nextFieldName()));
            json.nextToken();
            long payloadAt = json.currentTokenLocation().getByteOffset();
            SchemaAndValue result = read(envelopedReader, json, plan);
            requireEnvelope(json.nextToken() == JsonToken.END_OBJECT);
            if (payloadAt > 0 && bytes[0] == '{') { // UTF-8 without a byte order mark.
                readPrefixes.add(bytes, (int) payloadAt, plan);
            }
            return result;
        }
        requireEnvelope(PAYLOAD.equals(first));
        json.nextToken();
        json.skipChildren();
        requireEnvelope(SCHEMA.equals(json.nextFieldName()));
        ReadPlan plan = readSchema(json);
        requireEnvelope(json.nextToken() == JsonToken.END_OBJECT);
        try (JsonParser again = JSON.createParser(bytes)) {
            again.nextToken();
            again.nextFieldName();
            again.nextToken();
            return read(envelopedReader, again, plan);
        }
    }

    private @Nullable ReadPlan readSchema(JsonParser json) throws IOException {
        json.nextToken();
        return plan(JSON.readTree(json));
    }

    private static SchemaAndValue read(ValueReader reader, JsonParser json, @Nullable ReadPlan plan)
            throws IOException {
        return new SchemaAndValue(plan == null ? null : plan.schema(), reader.read(json, plan));
    }

    private @Nullable ReadPlan plan(JsonNode schema) throws IOException {
        if (schema.isNull()) {
            return null;
        }
        ReadPlan plan = plans.get(schema);
        if (plan == null) {
            plan = ReadPlan.of(schemaReader.read(schema));
            plans.put(schema, plan);
        }
        return plan;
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
