package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.Mirror;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a generated row id with the key that the user has declared. Some queries generate an id for each row of their result, and use that id as the
 * record's key. The declared key consists of the fields in {@code pk.fields}, or else of the columns of the table's primary key.
 *
 * <p>After this replacement, a delete must match all values of the old row. A delete by the declared key alone could remove another row that has taken the same
 * key in the meantime.
 */
final class RowIds {

    private static final String KEY_NAME = "DeclaredKey";

    private final RowRules rules;
    private final Tables tables;

    /** The schema of the declared key for each shape of record. A schema without fields means that the id stays the key. */
    private final ShapeCache<Schema> keys;

    RowIds(RowRules rules, Tables tables, Shapes shapes) {
        this.rules = rules;
        this.tables = tables;
        this.keys = new ShapeCache<>(rules, shapes, this::keySchema);
    }

    /**
     * Returns the record with the declared key in place of its generated id. If the record has no such id, or no key is declared, the record is returned
     * unchanged. When the id of a tombstone is replaced, the deleted row is copied from the tombstone's header to the value of the result.
     */
    SinkRecord replace(SinkRecord record) throws RowException {
        SinkRecord row = hasId(record) ? Mirror.rowInHeader(record).orElse(record) : null;
        if (row == null
                || !(row.value() instanceof Struct value)
                || keys.of(row).fields().isEmpty()) {
            return record;
        }
        var key = new Struct(keys.of(row));
        if (Objects.requireNonNullElse(record.originalKafkaPartition(), 0) > 0) {
            throw new ConnectException(
                    "topic " + record.topic() + " or its job has several partitions, so the changes of the key "
                            + Printable.line(Fields.names(key).toString())
                            + " have no order; select DISTINCT ON that key in the query, or give both one partition");
        }
        for (Field field : key.schema().fields()) {
            Optional.ofNullable(value.getWithoutDefault(field.name())).ifPresent(part -> key.put(field, part));
        }
        return row.newRecord(
                row.topic(), row.kafkaPartition(), key.schema(), key, row.valueSchema(), value, row.timestamp());
    }

    static boolean isReplaced(SinkRecord record) {
        return record.key() instanceof Struct key
                && KEY_NAME.equals(key.schema().name());
    }

    /**
     * Returns whether a record is a tombstone whose generated id can't match any row. If a tombstone does not carry the deleted row in a header, the sink has
     * to look for the id, a single string, in the column of the declared key. The id can't match if the table is missing, if the declared key has several
     * columns, or if the key's column is not a text column.
     */
    boolean deletesNothing(SinkRecord record) throws RowException {
        if (record.value() != null
                || !hasId(record)
                || Mirror.rowInHeader(record).isPresent()) {
            return false;
        }
        Catalog.Table table = tables.find(tables.of(record));
        List<String> key = keyOf(table);
        return table == null
                || key.size() > 1
                || table.columns().values().stream()
                        .anyMatch(column -> Catalog.match(column.name(), key) != null
                                && column.type().kind() != ColumnType.Kind.TEXT);
    }

    void forget() {
        keys.clear();
    }

    private boolean hasId(SinkRecord record) {
        return rules.primaryKey().usesRecordKey() && record.key() instanceof String && Mirror.hasRowId(record);
    }

    private List<String> keyOf(Catalog.@Nullable Table table) {
        return table != null && rules.primaryKey().fields().isEmpty()
                ? table.primaryKey()
                : rules.primaryKey().fields();
    }

    private Schema keySchema(SinkRecord row) throws RowException {
        SchemaBuilder key = SchemaBuilder.struct().name(KEY_NAME);
        for (String column : keyOf(tables.find(tables.of(row)))) {
            String field = Catalog.match(column, Fields.names(row.value()));
            if (field == null) {
                return SchemaBuilder.struct();
            }
            key.field(field, row.valueSchema().field(field).schema());
        }
        return key.build();
    }
}
