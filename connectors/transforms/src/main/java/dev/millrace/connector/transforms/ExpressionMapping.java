package dev.millrace.connector.transforms;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;

/** Sets parts of a record to the results of expressions, in order, and then removes fields. */
public final class ExpressionMapping<R extends ConnectRecord<R>> implements Transformation<R>, Versioned {

    private static final String SET = "set";
    private static final String REMOVE = "remove";

    /** With this setting, a worker asks for the schemas of the results. The record's values are made up, and null means unknown. */
    private static final String SCHEMAS_ONLY = "schemas.only";

    private final List<Function<R, @Nullable R>> steps = new ArrayList<>();

    @Override
    public ConfigDef config() {
        return SharedSettings.withSqlRules(new ConfigDef()
                .define(
                        SET,
                        ConfigDef.Type.STRING,
                        "",
                        SharedSettings.parsedBy(Assignments::parse),
                        ConfigDef.Importance.HIGH,
                        "Assignments of the form PATH[: TYPE] = EXPRESSION, on separate lines or separated by semicolons.")
                .define(
                        REMOVE,
                        ConfigDef.Type.LIST,
                        "",
                        SharedSettings.parsedBy(RecordPath::ofField),
                        ConfigDef.Importance.MEDIUM,
                        "The paths of the fields and headers to remove."));
    }

    @Override
    public void configure(Map<String, ?> settings) {
        AbstractConfig config = new AbstractConfig(config(), settings, false);
        steps.clear();
        boolean sqlRules = config.getBoolean(SharedSettings.SQL_RULES);
        boolean describes = "true".equals(settings.get(SCHEMAS_ONLY));
        Assignments.parse(config.getString(SET))
                .forEach(assignment -> steps.add(record ->
                        describes ? assignment.describe(record, sqlRules) : assignment.apply(record, sqlRules)));
        config.getList(REMOVE).forEach(path -> steps.add(removal(RecordPath.ofField(path))));
    }

    private Function<R, @Nullable R> removal(RecordPath path) {
        if (path.isInKeyOrValue()) {
            FieldEdit edit = new FieldEdit(path);
            return record -> edit.apply(record, field -> null);
        }
        return record -> record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.timestamp(),
                record.headers().duplicate().remove(path.names().get(0)));
    }

    @Override
    public @Nullable R apply(R record) {
        R current = record;
        for (int i = 0; current != null && i < steps.size(); i++) {
            current = steps.get(i).apply(current);
        }
        return current;
    }

    @Override
    public String version() {
        return SharedSettings.VERSION;
    }

    @Override
    public void close() {}
}
