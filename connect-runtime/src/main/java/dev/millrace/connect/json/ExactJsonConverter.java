package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.connect.json.Envelopes.Payload;
import dev.millrace.connect.json.WrittenSchemas.Prepared;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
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

    private static final int SPARE_OUTPUT_BYTES_MAX = 64 << 10;

    /** The output of the record before, unless a thread is using it or that record has failed. */
    private final AtomicReference<@Nullable RecordOutput> spareOutput = new AtomicReference<>();

    private boolean schemasEnabled;
    private boolean writesHeader;
    private Place place;
    private ValueReader reader;
    private ValueWriter writer;
    private Envelopes envelopes;
    private SchemaHeader schemaHeader;
    private WrittenSchemas writtenSchemas;

    /** The schema of all records, from {@code schema.content}. Records that are read then have no envelope. */
    private @Nullable Plan fixedPlan;

    public ExactJsonConverter() {
        super(false); // Kafka's own mappers stay unused, so they need no generated code.
    }

    @Override
    public void configure(Map<String, ?> settings) {
        super.configure(settings);
        var config = new JsonConverterConfig(settings);
        schemasEnabled = config.schemasEnabled();
        Object header = settings.get(SchemaHeader.SETTING);
        writesHeader = !schemasEnabled
                && header != null
                && (Boolean) ConfigDef.parseType(SchemaHeader.SETTING, header, ConfigDef.Type.BOOLEAN);
        place = new Place(config.type().getName());
        var defaults = new NullDefaults(
                config.replaceNullWithDefault(),
                settings.containsKey(JsonConverterConfig.REPLACE_NULL_WITH_DEFAULT_CONFIG));
        reader = new ValueReader(place, defaults);
        writer = new ValueWriter(place, config.decimalFormat(), defaults);
        var quietDefaults = new NullDefaults(config.replaceNullWithDefault(), true);
        var schemaReader = new SchemaReader(quietDefaults);
        var schemaWriter = new SchemaWriter(place, config.decimalFormat(), quietDefaults);
        envelopes = new Envelopes(schemaReader, place, config.schemaCacheSize());
        schemaHeader = new SchemaHeader(schemaReader, config.type().getName());
        writtenSchemas = new WrittenSchemas(
                schemasEnabled || writesHeader ? schemaWriter : null, schemasEnabled, config.schemaCacheSize());
        spareOutput.set(null); // Its limit of nesting depends on the settings.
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
            RecordOutput output = spareOutput.getAndSet(null);
            if (output == null) {
                output = new RecordOutput(schemasEnabled ? JsonText.ENVELOPED : JsonText.RECORDS);
            }
            writer.write(output.json, prepared.plan, value);
            if (schemasEnabled) {
                output.json.writeRaw('}');
            }
            byte[] record = output.take(prepared.prefix);
            if (record.length - prepared.prefix.length <= SPARE_OUTPUT_BYTES_MAX) {
                spareOutput.setRelease(output);
            }
            return record;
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
            schemaHeader.write(headers, json, writtenSchemas.of(schema).text);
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
            Plan plan = fixedPlan != null || headers == null ? fixedPlan : schemaHeader.planFor(headers, bytes);
            return schemasEnabled && plan == null
                    ? readEnvelope(record)
                    : read(JsonText.RECORDS, record, new Payload(plan, 0, record.length));
        } catch (IOException e) {
            throw place.notJson(e);
        } catch (StackOverflowError e) {
            throw place.tooDeep();
        }
    }

    private SchemaAndValue readEnvelope(byte[] record) throws IOException {
        Payload payload = envelopes.open(record);
        try {
            return read(JsonText.ENVELOPED, record, payload);
        } catch (IOException | DataException e) {
            envelopes.parse(record); // A fault of the whole record comes first, as it does with a new schema.
            throw e;
        }
    }

    private SchemaAndValue read(JsonFactory factory, byte[] record, Payload payload) throws IOException {
        try (JsonParser json = JsonText.parser(factory, record, payload.start(), payload.end())) {
            if (json.nextToken() == null) {
                if (schemasEnabled) {
                    throw place.refuse(json.getParsingContext(), "is empty: write JSON, or null");
                }
                return SchemaAndValue.NULL;
            }
            Plan plan = payload.plan();
            Object value = reader.read(json, plan);
            place.requireEnd(json);
            return new SchemaAndValue(plan == null ? null : plan.schema, value);
        }
    }
}
