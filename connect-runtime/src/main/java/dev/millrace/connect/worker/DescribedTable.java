package dev.millrace.connect.worker;

import dev.millrace.connect.task.Transformations;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * The description of a topic's records on its way from a source to a reader.
 *
 * @param record has the topic, schemas and headers, and neither key nor value
 * @param mayHaveNoRows whether the table is empty, or a filter may drop all of its records
 */
record DescribedTable(SinkRecord record, boolean mayHaveNoRows) {

    private static final String KAFKA = "org.apache.kafka.connect.transforms.";
    private static final String OWN = "dev.millrace.connector.transforms.";
    private static final Set<String> ROUTERS = Set.of(KAFKA + "RegexRouter", OWN + "TargetName");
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
        if (type.equals(KAFKA + "ValueToKey")) {
            return withKey(ConnectorDefinition.list(step.get("fields")));
        }
        if (!ROUTERS.contains(type)) {
            return null;
        }
        Map<String, String> alone = new HashMap<>(config);
        alone.put(ConnectorDefinition.TRANSFORMS, alias);
        try (Transformations<SinkRecord> router = plugins.transformations(alone)) {
            SinkRecord routed = router.apply(record);
            return routed == null ? null : new DescribedTable(routed, mayHaveNoRows);
        }
    }

    private static String value(Map<String, String> settings, String name) {
        return settings.getOrDefault(name, "").strip();
    }

    private @Nullable DescribedTable withKey(List<String> fields) {
        Schema rows = record.valueSchema();
        SchemaBuilder key = SchemaBuilder.struct();
        for (String name : fields) {
            Field field = rows != null && rows.type() == Schema.Type.STRUCT ? rows.field(name) : null;
            if (field == null) {
                return null;
            }
            key.field(name, field.schema());
        }
        return new DescribedTable(
                record.newRecord(record.topic(), 0, key.build(), null, rows, null, null), mayHaveNoRows);
    }
}
