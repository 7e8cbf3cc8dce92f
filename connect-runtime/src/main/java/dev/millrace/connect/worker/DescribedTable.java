package dev.millrace.connect.worker;

import dev.millrace.connect.task.Transformations;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.rows.connect.Zeros;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The description of a topic's records on its way from a source to a reader.
 *
 * @param record has the topic, schemas and headers, and neither key nor value
 * @param mayHaveNoRows whether the table is empty, or a filter may drop all of its records
 */
record DescribedTable(SinkRecord record, boolean mayHaveNoRows) {

    private static final String KAFKA = "org.apache.kafka.connect.transforms.";
    private static final String OWN = "dev.millrace.connector.transforms.";

    /** The transformations whose topics and schemas don't depend on the values. */
    private static final Set<String> PREDICTABLE = Set.of(
            KAFKA + "RegexRouter",
            KAFKA + "ValueToKey",
            KAFKA + "ReplaceField$Key",
            KAFKA + "ReplaceField$Value",
            KAFKA + "Flatten$Value",
            OWN + "TargetName",
            OWN + "DropKey",
            OWN + "ExpressionMapping");

    private static final Logger LOG = LoggerFactory.getLogger(DescribedTable.class);
    private static final String BY_TOPIC = KAFKA + "predicates.TopicNameMatches";

    /** Returns the description after a connector's transformations; null if only their results would tell it. */
    @Nullable
    DescribedTable after(Map<String, String> config, ConfiguredPlugins plugins) {
        DescribedTable table = this;
        for (String alias : ConnectorDefinition.list(config.get(ConnectorDefinition.TRANSFORMS))) {
            table = table == null ? null : table.after(alias, config, plugins);
        }
        return table;
    }

    private @Nullable DescribedTable after(String alias, Map<String, String> config, ConfiguredPlugins plugins) {
        Map<String, String> step =
                ConnectorDefinition.withPrefix(ConnectorDefinition.TRANSFORMS + "." + alias + ".", config);
        if (step.containsKey("predicate")) {
            Map<String, String> predicate = ConnectorDefinition.withPrefix(
                    ConnectorDefinition.PREDICATES + "." + value(step, "predicate") + ".", config);
            if (!value(predicate, "type").equals(BY_TOPIC)) {
                return null;
            }
            if (record.topic().matches(value(predicate, "pattern")) == Boolean.parseBoolean(value(step, "negate"))) {
                return this;
            }
        }
        String type = value(step, "type");
        if (type.equals(OWN + "ExpressionFilter")) {
            return new DescribedTable(record, true);
        }
        if (!PREDICTABLE.contains(type)) {
            return null;
        }
        Map<String, String> alone = new HashMap<>(config);
        alone.put(ConnectorDefinition.TRANSFORMS, alias);
        alone.put(ConnectorDefinition.TRANSFORMS + "." + alias + ".schemas.only", "true");
        try (Transformations<SinkRecord> transformation = plugins.transformations(alone)) {
            SinkRecord result =
                    transformation.apply(with(record, zero(record.keySchema()), zero(record.valueSchema())));
            return result == null ? null : new DescribedTable(with(result, null, null), mayHaveNoRows);
        } catch (ConnectException e) {
            LOG.debug("The first row of {} reports this: {}", record.topic(), e.getMessage());
            return null;
        }
    }

    private static String value(Map<String, String> settings, String name) {
        return settings.getOrDefault(name, "").strip();
    }

    private static @Nullable Object zero(@Nullable Schema schema) {
        return schema == null ? null : Zeros.of(schema);
    }

    private static SinkRecord with(SinkRecord record, @Nullable Object key, @Nullable Object value) {
        return record.newRecord(record.topic(), 0, record.keySchema(), key, record.valueSchema(), value, null);
    }

    /** Returns the description for records that lose their schemas. Its fields are text, which may stand for any value. */
    DescribedTable withoutTypes() {
        Schema rows = record.valueSchema();
        if (rows == null || rows.type() != Schema.Type.STRUCT) {
            return this;
        }
        SchemaBuilder names = SchemaBuilder.struct();
        rows.fields().forEach(field -> names.field(field.name(), Schema.OPTIONAL_STRING_SCHEMA));
        return new DescribedTable(
                record.newRecord(record.topic(), 0, null, null, names.build(), null, null), mayHaveNoRows);
    }
}
