package dev.millrace.connector.transforms;

import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.transforms.predicates.Predicate;
import org.jspecify.annotations.Nullable;

/** Matches the records for which a condition holds. A condition that needs a value does not match a tombstone. */
public final class ExpressionMatches<R extends ConnectRecord<R>> implements Predicate<R>, Versioned {

    private static final String CONDITION = "condition";

    private @Nullable Expression condition;
    private boolean sqlRules;

    @Override
    public ConfigDef config() {
        return SharedSettings.withSqlRules(new ConfigDef()
                .define(
                        CONDITION,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        SharedSettings.parsedBy(Expression::condition),
                        ConfigDef.Importance.HIGH,
                        "A CEL expression that is true for the wanted records."));
    }

    @Override
    public void configure(Map<String, ?> settings) {
        AbstractConfig config = new AbstractConfig(config(), settings, false);
        condition = Expression.condition(config.getString(CONDITION));
        sqlRules = config.getBoolean(SharedSettings.SQL_RULES);
    }

    @Override
    public boolean test(R record) {
        return test(record, false);
    }

    boolean test(R record, boolean forTombstone) {
        return Objects.requireNonNull(condition, "not configured").test(record, forTombstone, sqlRules);
    }

    @Override
    public String version() {
        return SharedSettings.VERSION;
    }

    @Override
    public void close() {}
}
