package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.KeyPart;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.type.ValueType;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Compares a source's table with its target table before any row is written, and changes nothing. It reports an error if the rows can't be written, as when a
 * column would refuse every value of its field. It warns if a column may refuse some values, or would store a time as a number.
 */
public final class Mismatches {

    private static final Set<Kind> NUMBERS = EnumSet.of(Kind.WHOLE_NUMBER, Kind.DECIMAL, Kind.FLOAT32, Kind.FLOAT64);
    private static final Set<ValueType> COUNTS = EnumSet.of(
            ValueType.BOOLEAN,
            ValueType.INT8,
            ValueType.INT16,
            ValueType.INT32,
            ValueType.INT64,
            ValueType.FLOAT32,
            ValueType.FLOAT64,
            ValueType.DECIMAL);
    /** A sample value of each type of time. */
    private static final Map<ValueType, Object> TIMES = Map.of(
            ValueType.DATE,
            LocalDate.EPOCH,
            ValueType.TIME,
            LocalTime.MIDNIGHT,
            ValueType.TIMESTAMP,
            Instant.EPOCH,
            ValueType.LOCAL_TIMESTAMP,
            LocalDate.EPOCH.atStartOfDay());

    private static final Term WITH_SELECT = Term.key("select").as("with select");

    private final Database database;
    private final Engine engine;
    private final RowRules rules;
    private final Tables tables;
    private final Shapes shapes;
    private final List<Problem> found = new ArrayList<>();

    public Mismatches(Database database, RowRules rules, Tables tables) {
        this.database = database;
        this.engine = database.dialect().engine();
        this.rules = rules;
        this.tables = tables;
        this.shapes = new Shapes(rules, tables);
    }

    /**
     * Returns the mismatches between a source's table and its target table.
     *
     * @param isReplaced whether the table's topic starts over, so that its rows will replace all rows of the target table
     */
    public List<Problem> of(Table source, boolean isReplaced) {
        SinkRecord described = source.record();
        found.clear();
        try {
            SinkRecord row = new RowIds(rules, tables, shapes).replace(withValues(described));
            Shape shape = shapes.of(row, !hasOpenKey(described));
            Catalog.Table table = tables.find(shape.table());
            if (table == null) {
                tables.alterations().obstaclesToCreation(shape).forEach(this::refuse);
                database.call(handle -> engine.lackedRightToCreate(handle, shape.table()))
                        .ifPresent(right -> refuse("table " + shape.table()
                                + " can't be created by this user; create it, or GRANT " + right));
            } else if (!tables.isCleared(table.name(), described)
                    && (!(source.isMirrored() || isReplaced) || !tables.follows(table.name(), described))) {
                compare(shape, table);
            }
        } catch (RowException | ConnectException e) {
            refuse("topic " + described.topic() + ": ", Problem.from(e));
        }
        return found.stream()
                .map(problem -> problem.about(Term.table(described.originalTopic())))
                .toList();
    }

    private void refuse(Object... parts) {
        found.add(Problem.of(Code.TABLE_MISMATCH, parts).edit(Printable::line));
    }

    private void warn(Object... parts) {
        found.add(Problem.of(Code.TABLE_MISMATCH, parts).edit(Printable::line).asWarning());
    }

    /**
     * Returns whether the table's description leaves the key's columns open, so that only the first rows will show them. That is so if the key's schema is
     * optional, and no {@code KeyColumn} header names its column.
     */
    private static boolean hasOpenKey(SinkRecord described) {
        return described.keySchema() != null && described.keySchema().isOptional() && KeyColumn.of(described) == null;
    }

    /** Returns whether a column may turn out to hold a part of the record's key, once rows arrive and reveal the key's columns. */
    private boolean mayBeOfKey(TableColumn column, SinkRecord record) {
        return hasOpenKey(record)
                && Stream.concat(
                                rules.primaryKey().fields().stream(),
                                KeyPart.of(record.key()).stream().map(part -> KeyColumns.ownName(part, List.of())))
                        .anyMatch(column.name()::equalsIgnoreCase);
    }

    /**
     * Turns a record that describes a table into one that {@link Shapes} treats as a row. The given record has schemas, but neither a key nor a value, so this
     * method fills in empty ones.
     */
    private static SinkRecord withValues(SinkRecord record) {
        Schema key = record.keySchema();
        Object keyValue = key == null ? null : key.type() == Schema.Type.STRUCT ? new Struct(key) : "";
        return record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                key,
                keyValue,
                record.valueSchema(),
                new Struct(record.valueSchema()),
                null);
    }

    private void compare(Shape shape, Catalog.Table table) {
        database.terms().put(table.name(), shape.record().originalTopic());
        Set<String> written = new HashSet<>();
        List<String> key = new ArrayList<>();
        for (Shape.Input input : shape.inputs()) {
            TableColumn column = table.column(input.column().name());
            if (column == null) {
                Stream.ofNullable(tables.alterations().obstacleToAddition(table, input.column(), shape))
                        .forEach(this::refuse);
            } else {
                written.add(column.name());
                compare(table.name(), column, input.column());
            }
            if (input.column().key()) {
                key.add(column == null ? null : column.name());
            }
        }
        for (TableColumn column : table.columns().values()) {
            boolean needsValue =
                    !column.nullable() && !column.hasDefault() && !column.computed() && !column.primaryKey();
            if (needsValue
                    && !written.contains(column.name())
                    && !mayBeOfKey(column, shape.record())
                    && rules.action() != SinkRow.Action.UPDATE
                    && !tables.relaxes(table.name())) {
                refuse(
                        place(table.name(), column),
                        " needs a value, and the rows of "
                                + shape.record().topic()
                                + " have no such field; give it a default, allow null, or add the field ",
                        WITH_SELECT);
            }
        }
        if (rules.action() == SinkRow.Action.UPSERT
                && !key.isEmpty()
                && !key.contains(null)
                && lacksUniqueKey(table, key, !shape.groups().isEmpty())) {
            refuse("table " + table.name() + " has no primary key or unique constraint on just " + key
                    + ", the key of the rows; add one, or choose its own key");
        }
    }

    private void compare(TableName table, TableColumn column, Column field) {
        if (column.computed()) {
            return;
        }
        ColumnType type = column.type();
        ValueType given = ConnectTypes.valueType(field.type());
        Text mismatch = Text.format(
                "{} is of type {}, and its field is {}",
                place(table, column),
                type.name(),
                given.name().toLowerCase(Locale.ROOT));
        boolean mixesTimes = type.isTemporal()
                ? COUNTS.contains(given)
                : TIMES.containsKey(given) && (NUMBERS.contains(type.kind()) || type.kind() == Kind.BOOLEAN);
        if (cannotHold(type, given)
                || (mixesTimes && samples(given).allMatch(sample -> refuses(type, field.type(), sample)))) {
            refuse(mismatch, "; change the column's type, or convert the field ", WITH_SELECT);
        } else if (mixesTimes && type.kind() == Kind.WHOLE_NUMBER) {
            warn(
                    mismatch,
                    ", so it gets a count since 1970; change the column's type, or convert the field ",
                    WITH_SELECT);
        } else if (mayNotHold(type, field.type(), given) && !tables.mayGrow(table, column)) {
            warn(mismatch, ", so it may refuse values; widen the column, or convert the field ", WITH_SELECT);
        }
    }

    private boolean cannotHold(ColumnType column, ValueType given) {
        return switch (given) {
            case STRUCT, MAP -> !engine.dialect().types().holdsDocuments(column);
            case ARRAY -> !engine.dialect().types().holdsDocuments(column) && column.element() == null;
            case BYTES -> column.isTemporal() && !engine.dialect().mixesTypes();

            default -> false;
        };
    }

    /**
     * Returns sample values of a type, to test whether a column refuses all of them. The samples for numbers include 19700101, since a date column in MySQL may
     * accept these digits as a date.
     */
    private static Stream<Object> samples(ValueType type) {
        return TIMES.containsKey(type) ? Stream.of(TIMES.get(type)) : Stream.of(0, 1970_01_01);
    }

    /** Returns whether the sink's conversion for a column refuses a sample value. */
    private boolean refuses(ColumnType column, Schema field, Object sample) {
        try {
            rules.valuesFor(engine.dialect().types()).fit(column, field, ConnectValues.toConnect(field, sample));
            return false;
        } catch (ValueException e) {
            return true;
        }
    }

    private boolean mayNotHold(ColumnType column, Schema field, ValueType given) {
        return !rules.fields().mixesTypes()
                && ((given == ValueType.STRING && NUMBERS.contains(column.kind()))
                        || (ConnectTypes.hasFractions(field) && column.kind() == Kind.WHOLE_NUMBER));
    }

    /**
     * Returns whether an existing table has the wrong keys for upserts that find their row by the columns {@code key}.
     *
     * <p>No unique constraint is needed if the sink searches for each row ({@code isSearched}), or if the database accepts upserts without one. The keys are
     * then wrong if the primary key is shorter than {@code key} and a part of it: a primary key (a) would merge rows that differ in the key (a, b). In all
     * other cases, the table needs a unique constraint on exactly the columns in {@code key}.
     */
    private boolean lacksUniqueKey(Catalog.Table existing, List<String> key, boolean isSearched) {
        if (isSearched || engine.dialect().keylessUpsert() != Dialect.KeylessUpsert.FAILS) {
            List<String> own = existing.primaryKey();
            return !own.isEmpty() && own.size() < key.size() && key.containsAll(own);
        }
        return existing.isStored()
                && database.catalog().definition(existing.name(), new Omissions()).constraints().stream()
                        .noneMatch(each -> each.kind().refusesRows()
                                && each.parent() == null
                                && Set.copyOf(each.columns()).equals(Set.copyOf(key)));
    }

    private Text place(TableName table, TableColumn column) {
        return Text.of("column ", database.terms().of(table, column.name()));
    }
}
