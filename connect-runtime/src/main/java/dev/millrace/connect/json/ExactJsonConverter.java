package dev.millrace.connect.json;

import dev.millrace.connect.json.JsonInput.Token;
import dev.millrace.connect.json.WrittenSchemas.Prepared;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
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
    private static final byte[] SCHEMA_LABEL = JsonOutput.label(SCHEMA);
    private static final byte[] PAYLOAD_LABEL = JsonOutput.label(PAYLOAD);
    private static final int SPARE_OUTPUT_BYTES_MAX = 64 << 10;

    /** The output of the record before, unless a thread is using it. */
    private final AtomicReference<@Nullable JsonOutput> spareOutput = new AtomicReference<>();

    private boolean schemasEnabled;
    private Place root;
    private Place inEnvelope;
    private ValueReader reader;
    private ValueWriter writer;
    private ReadSchemas readSchemas;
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
        root = new Place(config.type().getName());
        inEnvelope = root.enter();
        var defaults = new NullDefaults(
                config.replaceNullWithDefault(),
                settings.containsKey(JsonConverterConfig.REPLACE_NULL_WITH_DEFAULT_CONFIG));
        reader = new ValueReader(defaults);
        writer = new ValueWriter(config.decimalFormat(), defaults);
        var quietDefaults = new NullDefaults(config.replaceNullWithDefault(), true);
        var schemaReader = new SchemaReader(new ValueReader(quietDefaults));
        var schemaWriter = new SchemaWriter(new ValueWriter(config.decimalFormat(), quietDefaults), root.part());
        readSchemas = new ReadSchemas(schemaReader, config.schemaCacheSize());
        writtenSchemas = new WrittenSchemas(schemasEnabled ? schemaWriter : null, config.schemaCacheSize());
        byte[] content = config.schemaContent();
        fixedPlan = content == null || !schemasEnabled ? null : readSchemas.read(new JsonInput(content, root), root);
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        if (schema == null && value == null) {
            return null;
        }
        Prepared prepared = writtenSchemas.of(schema);
        JsonOutput spare = spareOutput.getAndSet(null);
        JsonOutput json = spare != null ? spare : new JsonOutput();
        writer.write(json, prepared.plan, value, schemasEnabled ? inEnvelope : root);
        if (schemasEnabled) {
            json.symbol('}');
        }
        byte[] record = json.take(prepared.prefix);
        if (json.capacity() <= SPARE_OUTPUT_BYTES_MAX) {
            spareOutput.setRelease(json);
        }
        return record;
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] bytes) {
        if (bytes == null) {
            return SchemaAndValue.NULL;
        }
        var json = new JsonInput(bytes, root);
        if (json.isAtEnd()) {
            if (fixedPlan != null) {
                throw root.refuse("is empty: write JSON, or null");
            }
            requireEnvelope(!schemasEnabled);
            return SchemaAndValue.NULL;
        }
        SchemaAndValue result = schemasEnabled && fixedPlan == null ? readEnvelope(json) : read(json, fixedPlan, root);
        json.end();
        return result;
    }

    private SchemaAndValue readEnvelope(JsonInput json) {
        if (json.peek() != Token.OBJECT) {
            json.skipValue(root); // Text that is not JSON gets the error for that.
            throw noEnvelope();
        }
        requireEnvelope(json.begin('}'));
        String first = name(json);
        if (first.equals(SCHEMA)) {
            Plan plan = readSchemas.read(json, inEnvelope);
            requireEnvelope(json.hasMore('}') && name(json).equals(PAYLOAD));
            SchemaAndValue result = read(json, plan, inEnvelope);
            requireEnvelope(!json.hasMore('}'));
            return result;
        }
        requireEnvelope(first.equals(PAYLOAD));
        int payload = json.position();
        json.skipValue(inEnvelope);
        requireEnvelope(json.hasMore('}') && name(json).equals(SCHEMA));
        Plan plan = readSchemas.read(json, inEnvelope);
        requireEnvelope(!json.hasMore('}'));
        int end = json.position();
        json.seek(payload);
        SchemaAndValue result = read(json, plan, inEnvelope);
        json.seek(end);
        return result;
    }

    private static String name(JsonInput envelope) {
        if (envelope.skip(SCHEMA_LABEL)) {
            return SCHEMA;
        }
        return envelope.skip(PAYLOAD_LABEL) ? PAYLOAD : envelope.name();
    }

    private SchemaAndValue read(JsonInput json, @Nullable Plan plan, Place place) {
        return new SchemaAndValue(plan == null ? null : plan.schema, reader.read(json, plan, place));
    }

    private void requireEnvelope(boolean condition) {
        if (!condition) {
            throw noEnvelope();
        }
    }

    /** The message begins as Kafka's, which users search for. */
    private DataException noEnvelope() {
        return new DataException("JsonConverter with schemas.enable requires \"schema\" and \"payload\" fields and"
                + " may not contain additional fields. For plain JSON, set "
                + root.part() + ".converter.schemas.enable=false");
    }
}
