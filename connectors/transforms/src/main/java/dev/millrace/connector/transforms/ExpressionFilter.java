package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.TableDescription;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;

/** Keeps the records for which a condition holds. A condition that needs a value keeps tombstones, so deletions arrive. The record for an empty table always stays. */
public final class ExpressionFilter<R extends ConnectRecord<R>> implements Transformation<R>, Versioned {

    private final ExpressionMatches<R> condition = new ExpressionMatches<>();

    @Override
    public ConfigDef config() {
        return condition.config();
    }

    @Override
    public void configure(Map<String, ?> settings) {
        condition.configure(settings);
    }

    @Override
    public @Nullable R apply(R record) {
        return TableDescription.isAllOf(record) || condition.test(record, true) ? record : null;
    }

    @Override
    public String version() {
        return Settings.VERSION;
    }

    @Override
    public void close() {}
}
