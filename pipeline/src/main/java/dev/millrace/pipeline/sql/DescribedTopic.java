package dev.millrace.pipeline.sql;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Table;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a topic, as its source or the registry describes them.
 *
 * @param columns empty if they are not known
 * @param key the columns of the records' keys; empty if the keys are no columns, and null for records without keys
 * @param origin the name of its table in the source, with the schema; null if it is not known
 * @param collation the default of its database; null unless that is PostgreSQL
 */
public record DescribedTopic(
        String topic,
        List<Column> columns,
        @Nullable List<String> key,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String origin,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String collation) {

    public DescribedTopic(String topic, List<Column> columns, @Nullable List<String> key) {
        this(topic, columns, key, null, null);
    }

    public DescribedTopic from(@Nullable String table) {
        return new DescribedTopic(topic, columns, key, table, collation);
    }

    DescribedTopic collated(Map<String, String> collations) {
        List<Column> own = columns.stream()
                .map(column ->
                        new Column(column.name(), column.type().collated(collations.get(column.name())), column.mark()))
                .toList();
        return new DescribedTopic(topic, own, key, origin, collations.get(""));
    }

    /** Describes a table that a plan reads. The key may name other columns than those. */
    public static DescribedTopic of(Table read) {
        return new DescribedTopic(
                read.topic(), read.columns(), read.changing() || !read.key().isEmpty() ? read.key() : null);
    }

    static DescribedTopic of(SinkRecord table, Set<String> untyped) {
        Schema rows = table.valueSchema();
        Schema keys = table.keySchema();
        List<Column> columns = rows == null || rows.type() != Schema.Type.STRUCT
                ? List.of()
                : SqlTypes.columns(rows).stream()
                        .map(column -> untyped.contains(column.name()) ? column.with(Column.Mark.UNTYPED) : column)
                        .toList();
        if (keys == null) {
            return new DescribedTopic(table.topic(), columns, null);
        }
        return withKey(
                table.topic(),
                columns,
                ConnectTypes.valueType(keys) == ValueType.STRUCT
                        ? keys.fields().stream().map(Field::name).toList()
                        : Stream.ofNullable(KeyColumn.of(table)).toList());
    }

    static DescribedTopic withKey(String topic, List<Column> columns, List<String> key) {
        boolean areColumns = columns.stream().map(Column::name).toList().containsAll(key);
        return new DescribedTopic(topic, columns, areColumns ? key : List.of());
    }
}
