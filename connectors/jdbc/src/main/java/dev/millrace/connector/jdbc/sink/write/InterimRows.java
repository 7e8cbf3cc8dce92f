package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.waiting.ForeignKeys;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Makes interim rows: temporary versions of a row that get it past a constraint. For example, when two rows swap a unique value, one of them first gets null or
 * an unused value. The final version follows in the same transaction. The database may refuse an interim row too, so a {@link Choice} can have alternatives.
 */
final class InterimRows {
    /** A temporary change, and the alternatives to try if the database refuses it. */
    record Choice(SinkRow row, List<Choice> ifRefused) {
        Choice(SinkRow row) {
            this(row, List.of());
        }
    }

    private static final LocalDate FAR_DATE = LocalDate.of(3000, 1, 1);

    private final Catalog catalog;
    private final ForeignKeys keys;
    private final Map<TableName, List<TableColumn>> uniqueColumns = new HashMap<>();
    private long unusedValues;

    InterimRows(Catalog catalog, ForeignKeys keys) {
        this.catalog = catalog;
        this.keys = keys;
    }

    /** Returns a change that sets a row's nullable foreign key columns to null, so that they refer to no parent; empty if no such change is possible. */
    List<Choice> withoutParents(SinkRow row) {
        Target target = row.target();
        boolean deletes = row.action() == SinkRow.Action.DELETE;
        List<TableColumn> nullable = target.definition().columns().values().stream()
                .filter(column -> column.nullable() && isInForeignKey(target, column) && mayChange(row, column))
                .toList();
        if (nullable.isEmpty() || target.keys() == 0 || row.deletesByValues()) {
            return List.of();
        }
        return List.of(new Choice(deletes ? row.clearing(nullable) : row.withNulls(Dialect.names(nullable))));
    }

    /**
     * Returns the changes that free a stored row's unique values for other rows. If the row's upsert will restore all its columns, and no foreign key refers to
     * its table, the change is a delete. Otherwise the changes give a temporary value to each column of a unique index for which {@link #mayChange} holds.
     *
     * @param inAnyColumn whether to change the columns outside unique indexes too
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<Choice> withoutUniqueValues(SinkRow row, boolean inAnyColumn) {
        Target target = row.target();
        if (target.keys() == 0) {
            return List.of();
        }
        Catalog.Table table = target.definition();
        boolean hasAllColumns = table.columns().values().stream()
                .allMatch(column -> column.computed() || target.columns().contains(column));
        if (row.action() == SinkRow.Action.UPSERT && hasAllColumns && !keys.isParent(table.name())) {
            return List.of(new Choice(row.clearing(List.of()).as(SinkRow.Action.DELETE)));
        }
        List<Choice> updates = new ArrayList<>();
        Collection<TableColumn> columns = inAnyColumn
                ? table.columns().values()
                : uniqueColumns.computeIfAbsent(table.name(), name -> uniqueColumnsOf(table));
        for (TableColumn column : columns) {
            if (mayChange(row, column)) {
                updates.addAll(freeing(row, column));
            }
        }
        return updates;
    }

    /**
     * Returns an update that overwrites one column of a row with a temporary value. It tries null first, then an unused value, and then, for a whole number,
     * the negation of that value. The alternatives are needed since a CHECK constraint or a NULLS NOT DISTINCT index may refuse a value.
     */
    private List<Choice> freeing(SinkRow row, TableColumn column) {
        Object unused = unusedValue(column);
        List<Choice> choices = List.of();
        if (unused instanceof Long number) {
            choices = setting(row, column, -number, choices);
        }
        if (unused != null) {
            choices = setting(row, column, unused, choices);
        }
        return column.nullable() && !column.primaryKey() ? setting(row, column, null, choices) : choices;
    }

    private static List<Choice> setting(
            SinkRow row, TableColumn column, @Nullable Object value, List<Choice> ifRefused) {
        SinkRow update = row.clearing(List.of(column));
        update.values()[row.target().keys()] = value;
        return List.of(new Choice(update, ifRefused));
    }

    private List<TableColumn> uniqueColumnsOf(Catalog.Table table) {
        Set<String> names = new TreeSet<>(table.primaryKey());
        catalog.indexes(table.name()).values().forEach(names::addAll);
        return table.columns(List.copyOf(names));
    }

    private boolean isInForeignKey(Target target, TableColumn column) {
        return keys.of(target.table()).stream()
                .anyMatch(key ->
                        key.child().equals(target.table()) && key.childColumns().contains(column.name()));
    }

    /**
     * Returns whether a column may get a temporary value. The row's final change must remove that value, by overwriting the column or by deleting the row. Key
     * columns, generated columns, and columns that a foreign key refers to must keep their values.
     */
    private boolean mayChange(SinkRow row, TableColumn column) {
        int index = row.target().indexOf(column.name());
        boolean isReferredTo = keys.to(row.target().table())
                .anyMatch(key -> key.parentColumns().contains(column.name()));
        return !column.computed()
                && !column.identity()
                && !isReferredTo
                && (index < 0
                        ? row.action() == SinkRow.Action.DELETE
                        : index >= row.target().keys());
    }

    /** Returns a value that no row is likely to have; null for a type without one. */
    private @Nullable Object unusedValue(TableColumn column) {
        ColumnType type = column.type();
        long number = ++unusedValues;
        if (type.kind() == ColumnType.Kind.WHOLE_NUMBER) {
            long max = Long.MAX_VALUE >> Math.max(0, Long.SIZE - type.size());
            // A column with a default or in the primary key may be an auto-increment column. A high number would
            // advance its counter, so it gets a negative number. Any other column gets a high number.
            return column.hasDefault() || column.primaryKey() ? number - max / 2 : max - number;
        }
        // The unused timestamps begin just after the start of 1970, since MySQL's TIMESTAMP has no earlier values.
        LocalDateTime moment = LocalDate.EPOCH.atStartOfDay().plusDays(2).plusSeconds(number);
        return switch (type.kind()) {
            case TEXT, PADDED_TEXT -> "~" + Long.toString(number, Character.MAX_RADIX);
            case DECIMAL ->
                type.size() == 0
                        ? BigDecimal.valueOf(Long.MAX_VALUE - number)
                        : new BigDecimal(
                                BigInteger.TEN.pow(type.size()).subtract(BigInteger.valueOf(number)), type.scale());
            case DATE -> FAR_DATE.plusDays(number);
            case TIMESTAMP -> moment;
            case TIMESTAMP_WITH_ZONE -> moment.atOffset(ZoneOffset.UTC);
            case UUID -> new UUID(0, number).toString();
            default -> null;
        };
    }
}
