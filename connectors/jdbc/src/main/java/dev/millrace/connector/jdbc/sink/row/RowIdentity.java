package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Returns an identity for the row that a record replaces or deletes. The identity consists of the table's name and the values of the key.
 *
 * <p>Unlike {@link RowMaker}, this class changes no table. It reads a table's definition only if the key comes from the record's value and {@code pk.fields} is
 * empty, since the table's primary key then tells which fields make up the key. One thread only.
 */
public final class RowIdentity implements Function<SinkRecord, @Nullable Object>, AutoCloseable {

    private final RowRules rules;
    private final Supplier<Database> connect;
    private final Set<String> tableTypes;
    private final Map<TableName, Optional<Catalog.Table>> found = new HashMap<>();
    private @Nullable Database database;

    public RowIdentity(RowRules rules, Supplier<Database> connect, Set<String> tableTypes) {
        this.rules = rules;
        this.connect = connect;
        this.tableTypes = tableTypes;
    }

    /** Returns the identity of a record's row. Returns null if the record lacks its key, or can't replace or delete a row, as with {@code pk.mode=kafka}. */
    @Override
    public @Nullable Object apply(SinkRecord record) {
        PrimaryKey key = rules.primaryKey();
        if (key.isAbsentFrom(record)
                || key.mode() == PrimaryKey.Mode.KAFKA
                || !(rules.isIdempotent(record) || rules.deletes())) {
            return null;
        }
        boolean inKey = key.usesRecordKey() && (record.key() != null || key.mode() != PrimaryKey.Mode.AUTO);
        Object holder = inKey ? record.key() : record.value();
        if (holder == null) {
            return null;
        }
        TableName table = rules.tables().of(record);
        Map<String, @Nullable Object> fields = fieldsOf(holder);
        if (fields.isEmpty()) {
            return List.of(table.toString(), List.of(holder));
        }
        List<String> names = key.fields();
        if (names.isEmpty()) {
            names = inKey ? List.copyOf(fields.keySet()) : Shapes.keyFields(find(table), fields.keySet());
        }
        return fields.keySet().containsAll(names)
                ? List.of(table.toString(), names.stream().map(fields::get).toList())
                : null;
    }

    private static Map<String, @Nullable Object> fieldsOf(Object holder) {
        Map<String, @Nullable Object> fields = new TreeMap<>();
        if (holder instanceof Struct struct) {
            struct.schema().fields().forEach(field -> fields.put(field.name(), struct.get(field)));
        } else if (holder instanceof Map<?, ?> map) {
            map.forEach((name, value) -> fields.put(String.valueOf(name), value));
        }
        return fields;
    }

    private Catalog.@Nullable Table find(TableName table) {
        try {
            if (database == null) {
                database = connect.get();
            }
            Database open = database;
            return found.computeIfAbsent(
                            table, any -> Optional.ofNullable(open.catalog().find(table, tableTypes)))
                    .orElse(null);
        } catch (RuntimeException e) {
            throw new RetriableException("the primary key of table " + table + " can't be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        if (database != null) {
            database.close();
        }
    }
}
