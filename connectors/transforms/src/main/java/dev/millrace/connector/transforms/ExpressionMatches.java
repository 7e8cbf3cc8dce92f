package dev.millrace.connector.transforms;

import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.transforms.predicates.Predicate;
import org.jspecify.annotations.Nullable;

/** Matches the records for which a condition holds. A condition that needs a value does not match a tombstone. */
public final class ExpressionMatches<R extends ConnectRecord<R>> extends RecordPlugin implements Predicate<R> {

    static final String CONDITION = "condition";

    private @Nullable Expression condition;
    private boolean sqlRules;

    @Override
    public ConfigDef config() {
        return definition(Expression::condition, "A CEL expression");
    }

    static ConfigDef definition(Consumer<String> parser, String kind) {
        return withSqlRules(new ConfigDef()
                .define(
                        CONDITION,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        parsedBy(parser),
                        ConfigDef.Importance.HIGH,
                        kind + " that is true for the wanted records."));
    }

    @Override
    void configure(AbstractConfig config) {
        condition = Expression.condition(config.getString(CONDITION));
        sqlRules = config.getBoolean(SQL_RULES);
    }

    @Override
    public boolean test(R record) {
        return test(record, false);
    }

    boolean test(R record, boolean forTombstone) {
        return Objects.requireNonNull(condition, "not configured").test(record, forTombstone, sqlRules);
    }
}
