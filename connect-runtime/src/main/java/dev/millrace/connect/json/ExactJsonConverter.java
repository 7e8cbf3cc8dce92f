package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.millrace.connect.json.WrittenSchemas.Prepared;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.json.Envelopes;
import dev.millrace.rows.json.Envelopes.Payload;
import dev.millrace.rows.json.JsonEncoder;
import dev.millrace.rows.json.JsonInput;
import dev.millrace.rows.json.JsonOutput;
import dev.millrace.rows.json.SchemaCache;
import dev.millrace.rows.json.SchemaHeader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.json.JsonConverterConfig;
import org.apache.kafka.connect.storage.ConverterType;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for Kafka's JSON converter, with its settings and its bytes. Kafka's reads NaN as 0, wraps large numbers, and drops
 * content that does not fit the schema. This one returns the value as it was written, or throws a {@link DataException} that
 * names the field. Thread-safe once it is configured.
 */
@SuppressWarnings("NullAway.Init") // A plugin is configured after its construction.
public final class ExactJsonConverter extends JsonConverter {

    /** The setting that has plain JSON written with a {@link SchemaHeader}. */
    public static final String SCHEMA_HEADER = "schema.header";

    private boolean isKey;
    private boolean schemasEnabled;
    private boolean writesHeader;
    private Place place;
    private Plan schemaless;
    private Envelopes<Plan> envelopes;
    private SchemaCache<Plan> headerSchemas;
    private JsonOutput output;
    private ValueEncoders defaultEncoders;
    private WrittenSchemas writtenSchemas;

    /** The schema of all records, from {@code schema.content}. Records that are read then have no envelope. */
    private @Nullable Plan fixedPlan;

    public ExactJsonConverter() {
        super(false); // Kafka's own mappers stay unused, so they need no generated code.
    }

    /**
     * Reads a schema as an envelope has it.
     *
     * @throws DataException if the text is none
     */
    public static Schema schemaOf(String text) {
        var defaults = new NullDefaults(false, true);
        try {
            return new SchemaReader(new ValueDecoders(new Place("schema"), defaults), defaults).read(text);
        } catch (IOException e) {
            throw new DataException("The schema is not JSON: correct it", e);
        }
    }

    @Override
    public void configure(Map<String, ?> settings) {
        Map<String, Object> uncached = new HashMap<>(settings);
        uncached.put(JsonConverterConfig.SCHEMAS_CACHE_SIZE_CONFIG, 0); // That cache misses the changes of a builder.
        super.configure(uncached);
        var config = new JsonConverterConfig(settings);
        schemasEnabled = config.schemasEnabled();
        Object header = settings.get(SCHEMA_HEADER);
        writesHeader = !schemasEnabled
                && header != null
                && (Boolean) ConfigDef.parseType(SCHEMA_HEADER, header, ConfigDef.Type.BOOLEAN);
        isKey = config.type() == ConverterType.KEY;
        place = new Place(config.type().getName());
        var defaults = new NullDefaults(
                config.replaceNullWithDefault(),
                settings.containsKey(JsonConverterConfig.REPLACE_NULL_WITH_DEFAULT_CONFIG));
        var decoders = new ValueDecoders(place, defaults);
        var encoders = new ValueEncoders(place, config.decimalFormat(), defaults);
        var quietDefaults = new NullDefaults(config.replaceNullWithDefault(), true);
        var schemaReader = new SchemaReader(decoders, quietDefaults);
        defaultEncoders = new ValueEncoders(
                new Place("default in the " + place.part() + "'s schema"), config.decimalFormat(), quietDefaults);
        output = new JsonOutput(schemasEnabled ? JsonText.ENVELOPED : JsonText.RECORDS);
        schemaless = decoders.plan(null);
        envelopes = new Envelopes<>(schemaReader::plan, config.schemaCacheSize());
        headerSchemas = new SchemaCache<>(schemaReader::plan, config.schemaCacheSize());
        writtenSchemas = new WrittenSchemas(
                encoders,
                schemasEnabled || writesHeader ? this::schemaText : schema -> "",
                schemasEnabled,
                config.schemaCacheSize());
        byte[] content = config.schemaContent();
        try {
            fixedPlan = content == null || !schemasEnabled ? null : schemaReader.plan(content);
        } catch (IOException e) {
            throw new DataException("schema.content is not JSON: correct it", e);
        }
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        if (schema == null && value == null) {
            return null;
        }
        Prepared prepared = writtenSchemas.of(schema);
        try {
            return output.write(prepared.prefix, prepared.encoder, value, place::unwritable);
        } catch (IOException e) { // Only the limit of nesting.
            throw place.notJson(e);
        } catch (StackOverflowError e) {
            throw place.tooDeep();
        }
    }

    @Override
    public byte @Nullable [] fromConnectData(
            String topic, @Nullable Headers headers, @Nullable Schema schema, @Nullable Object value) {
        byte[] json = fromConnectData(topic, schema, value);
        if (writesHeader && headers != null && schema != null && json != null) {
            headers.add(SchemaHeader.name(isKey), SchemaHeader.of(json, writtenSchemas.of(schema).text));
        }
        return json;
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] bytes) {
        return toConnectData(topic, null, bytes);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, @Nullable Headers headers, byte @Nullable [] bytes) {
        if (bytes == null) {
            return SchemaAndValue.NULL;
        }
        try {
            byte[] record = JsonText.toUtf8(bytes);
            Plan plan = fixedPlan != null ? fixedPlan : ofHeader(SchemaHeader.find(headers, isKey, bytes));
            return schemasEnabled && plan.schema() == null
                    ? readEnvelope(record)
                    : read(JsonText.RECORDS, record, new Payload<>(plan, 0, record.length));
        } catch (IOException e) {
            throw place.notJson(e);
        } catch (StackOverflowError e) {
            throw place.tooDeep();
        }
    }

    private String schemaText(@Nullable Schema schema) {
        try {
            return schema == null
                    ? "null"
                    : text((tree, json) -> LenientJson.JSON.writeValue(json, tree), asJsonSchema(schema));
        } catch (StackOverflowError e) {
            throw new DataException("The " + place.part()
                    + "'s schema cannot be written as JSON: it contains itself, or has too many levels");
        }
    }

    /** Returns Kafka's notation of a schema or of a part of it, with a default that is written as exactly as a payload. */
    @Override
    public @Nullable ObjectNode asJsonSchema(@Nullable Schema schema) {
        if (schema == null || schema.defaultValue() == null) {
            return super.asJsonSchema(schema);
        }
        String fallback = text(defaultEncoders.of(schema, new IdentityHashMap<>()), schema.defaultValue());
        return super.asJsonSchema(ConnectTypes.copy(schema, schema.isOptional(), null, schema.parameters()))
                .putRawValue("default", new RawValue(fallback));
    }

    private String text(JsonEncoder encoder, @Nullable Object value) {
        try {
            return new String(
                    output.write(null, encoder, value, defaultEncoders.place()::unwritable), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw place.notJson(e);
        }
    }

    private Plan ofHeader(byte @Nullable [] header) throws IOException {
        return header == null ? schemaless : Objects.requireNonNull(headerSchemas.ofHeader(header));
    }

    private SchemaAndValue readEnvelope(byte[] record) throws IOException {
        Payload<Plan> payload = envelopes.known(record);
        try {
            return read(JsonText.ENVELOPED, record, payload != null ? payload : parseEnvelope(record));
        } catch (IOException | DataException e) {
            if (payload != null) {
                parseEnvelope(record); // A fault of the whole record comes first, as it does with a new schema.
            }
            throw e;
        }
    }

    private Payload<Plan> parseEnvelope(byte[] record) throws IOException {
        try (JsonParser json = JsonInput.parser(JsonText.RECORDS, record, 0, record.length)) {
            json.nextToken();
            Payload<Plan> payload = envelopes.parse(record, json);
            if (payload == null) {
                throw place.noEnvelope();
            }
            place.requireEnd(json);
            return payload;
        }
    }

    private SchemaAndValue read(JsonFactory factory, byte[] record, Payload<Plan> payload) throws IOException {
        Plan plan = payload.plan();
        Struct row = plan.flat() == null ? null : plan.flat().read(record, payload.start(), payload.end());
        if (row != null) {
            return new SchemaAndValue(plan.schema(), row);
        }
        try (JsonParser json = JsonInput.parser(factory, record, payload.start(), payload.end())) {
            if (json.nextToken() == null) {
                if (schemasEnabled) {
                    throw place.refuse(json.getParsingContext(), "is empty: write JSON, or null");
                }
                return SchemaAndValue.NULL;
            }
            Object value = place.read(plan.decoder(), json);
            place.requireEnd(json);
            return new SchemaAndValue(plan.schema(), value);
        }
    }
}
