package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.TableTransform;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.jspecify.annotations.Nullable;

/** Keeps the records for which a condition holds. A condition that needs a value keeps tombstones, so deletions arrive. The record for an empty table always stays. */
public final class ExpressionFilter<R extends ConnectRecord<R>> extends RecordPlugin implements TableTransform<R> {

    private final ExpressionMatches<R> condition = new ExpressionMatches<>();

    @Override
    public ConfigDef config() {
        return condition.config();
    }

    @Override
    void configure(AbstractConfig config) {
        condition.configure(config);
    }

    @Override
    public @Nullable R apply(R record) {
        if (TableDescription.isAllOf(record) || condition.test(record, true)) {
            return record;
        }
        if (record.value() == null || record.headers().lastWithName(Mirror.REPLACES) == null) {
            return null;
        }
        // The version of a mirror's row before this one may have passed.
        R tombstone = RecordPath.withValue(record, null, null);
        tombstone.headers().remove(TableDescription.HEADER);
        return tombstone;
    }

    @Override
    public boolean isFilter() {
        return true;
    }
}
