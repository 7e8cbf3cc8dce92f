package dev.millrace.connect.worker;

import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.rows.connect.Zeros;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableTransform;
import dev.millrace.rows.contract.problem.Problem;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the description that a table has after a connector's transformations and converters. */
final class TransformedTables {

    private static final String KAFKA = "org.apache.kafka.connect.transforms.";

    /** Kafka's transformations whose topics and schemas don't depend on the values. */
    private static final Set<String> PREDICTABLE = Set.of(
            KAFKA + "RegexRouter",
            KAFKA + "ValueToKey",
            KAFKA + "ReplaceField$Key",
            KAFKA + "ReplaceField$Value",
            KAFKA + "Flatten$Value");

    private static final Logger LOG = LoggerFactory.getLogger(TransformedTables.class);
    private static final String BY_TOPIC = KAFKA + "predicates.TopicNameMatches";

    private TransformedTables() {}

    /** Returns the description after a connector's transformations; null if only their results would tell it. */
    static @Nullable Table after(Table read, Map<String, String> config, ConfiguredPlugins plugins) {
        Table table = read;
        for (String alias : ConnectorDefinition.list(config.get(ConnectorDefinition.TRANSFORMS))) {
            table = table == null ? null : after(table, alias, config, plugins);
        }
        // Without any values, the columns that transformations add have no types either.
        boolean isBlank = !read.untyped().isEmpty() && read.untyped().containsAll(columns(read));
        return table != null && isBlank ? table.withUntyped(columns(table)) : table;
    }

    /** Returns the problems that a connector's transformations find, by their settings. It asks for the tables only if one checks them. */
    static Map<String, Problem> problems(
            Supplier<List<Table>> input, Map<String, String> config, ConfiguredPlugins plugins) {
        Map<String, Problem> problems = new LinkedHashMap<>();
        List<String> aliases = ConnectorDefinition.list(config.get(ConnectorDefinition.TRANSFORMS));
        for (String alias : aliases) {
            String prefix = ConnectorDefinition.TRANSFORMS + "." + alias + ".";
            Map<String, String> step = ConnectorDefinition.withPrefix(prefix, config);
            if (step.containsKey("predicate")
                    || !(plugins.transformation(alias, step) instanceof TableTransform<?> kind
                            && kind.checksTables(step))) {
                continue;
            }
            Map<String, String> earlier = only(aliases.subList(0, aliases.indexOf(alias)), config);
            try (Transformations<SinkRecord> alone = plugins.transformations(only(List.of(alias), config))) {
                var own = (TableTransform<SinkRecord>) alone.links().get(0).transformation();
                input.get().stream()
                        .map(table -> after(table, earlier, plugins))
                        .filter(Objects::nonNull)
                        .map(table -> PluginScope.call(own, () -> own.check(table)))
                        .forEach(found ->
                                found.forEach((setting, problem) -> problems.putIfAbsent(prefix + setting, problem)));
            }
        }
        return problems;
    }

    private static Map<String, String> only(List<String> aliases, Map<String, String> config) {
        Map<String, String> part = new HashMap<>(config);
        part.put(ConnectorDefinition.TRANSFORMS, String.join(",", aliases));
        return part;
    }

    private static List<String> columns(Table table) {
        return table.record().valueSchema().fields().stream().map(Field::name).toList();
    }

    private static @Nullable Table after(
            Table table, String alias, Map<String, String> config, ConfiguredPlugins plugins) {
        SinkRecord record = table.record();
        Map<String, String> step =
                ConnectorDefinition.withPrefix(ConnectorDefinition.TRANSFORMS + "." + alias + ".", config);
        if (step.containsKey("predicate")) {
            Map<String, String> predicate = ConnectorDefinition.withPrefix(
                    ConnectorDefinition.PREDICATES + "." + value(step, "predicate") + ".", config);
            if (!value(predicate, "type").equals(BY_TOPIC)) {
                return null;
            }
            if (record.topic().matches(value(predicate, "pattern")) == Boolean.parseBoolean(value(step, "negate"))) {
                return table;
            }
        }
        Transformation<?> kind = plugins.transformation(alias, step);
        if (kind instanceof TableTransform<?> own && own.isFilter()) {
            return table.withMayBeEmpty(true);
        }
        if (!(kind instanceof TableTransform) && !PREDICTABLE.contains(value(step, "type"))) {
            return null;
        }
        try (Transformations<SinkRecord> transformation = plugins.transformations(only(List.of(alias), config))) {
            SinkRecord madeUp = with(record, zero(record.keySchema()), zero(record.valueSchema()));
            SinkRecord result = transformation.links().get(0).transformation() instanceof TableTransform<SinkRecord> own
                    ? PluginScope.call(own, () -> own.describe(madeUp))
                    : transformation.apply(madeUp);
            return result == null ? null : table.withRecord(with(result, null, null));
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
    static Table withoutTypes(Table table) {
        SinkRecord record = table.record();
        Schema rows = record.valueSchema();
        if (rows == null || rows.type() != Schema.Type.STRUCT) {
            return table;
        }
        SchemaBuilder names = SchemaBuilder.struct();
        rows.fields().forEach(field -> names.field(field.name(), Schema.OPTIONAL_STRING_SCHEMA));
        return table.withRecord(record.newRecord(record.topic(), 0, null, null, names.build(), null, null));
    }
}
