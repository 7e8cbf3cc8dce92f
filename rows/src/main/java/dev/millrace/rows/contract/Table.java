package dev.millrace.rows.contract;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * A table as it is known before its rows flow.
 *
 * @param name its identity in the source, with its schema; null if only its topic names it
 * @param record has the topic, schemas and headers of the table's records, and neither key nor value. Transformations and sinks
 *     treat it as they will treat the rows
 * @param mayBeEmpty whether the table has no rows, or a filter may drop them all
 * @param isMirrored whether a mirror keeps the topic equal to the table
 * @param untyped the columns whose types no value has shown
 * @param collations by column. That of MySQL is its name. That of PostgreSQL is its name and its locale, as in {@code default: en_US.UTF-8}
 *     or {@code caseless: und-u-ks-level2-x-icu nondeterministic}; one with ICU's custom rules ends in {@code with rules}. The empty
 *     name has the default of a PostgreSQL database
 */
public record Table(
        @Nullable String name,
        SinkRecord record,
        boolean mayBeEmpty,
        boolean isMirrored,
        Set<String> untyped,
        Map<String, String> collations) {

    public Table(
            @Nullable String name, SinkRecord record, boolean mayBeEmpty, boolean isMirrored, Set<String> untyped) {
        this(name, record, mayBeEmpty, isMirrored, untyped, Map.of());
    }

    public Table(SinkRecord record) {
        this(null, record, false, false, Set.of());
    }

    public Table(String topic, @Nullable Schema keySchema, @Nullable Schema valueSchema) {
        this(new SinkRecord(topic, 0, keySchema, null, valueSchema, null, 0));
    }

    public String topic() {
        return record.topic();
    }

    public Table withName(String other) {
        return new Table(other, record, mayBeEmpty, isMirrored, untyped, collations);
    }

    public Table withRecord(SinkRecord other) {
        return new Table(name, other, mayBeEmpty, isMirrored, untyped, collations);
    }

    public Table withMayBeEmpty(boolean other) {
        return new Table(name, record, other, isMirrored, untyped, collations);
    }

    public Table withMirrored(boolean other) {
        return new Table(name, record, mayBeEmpty, other, untyped, collations);
    }

    public Table withUntyped(Collection<String> columns) {
        return new Table(name, record, mayBeEmpty, isMirrored, Set.copyOf(columns), collations);
    }

    public Table withCollations(Map<String, String> others) {
        return new Table(name, record, mayBeEmpty, isMirrored, untyped, Map.copyOf(others));
    }
}
