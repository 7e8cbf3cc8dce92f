package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sink.table.TableNote.Made;
import dev.millrace.connector.jdbc.sink.table.TableNote.MadeColumn;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.type.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Widens the columns that a sink has made, when a row needs that. A column whose type the user has changed stays as it is. */
public final class ColumnGrowth {

    /**
     * A value that may not fit its column, with the facts that decide whether the column is widened.
     *
     * @param field the column that the sink would create for the value's field in a new table
     * @param value the value as a Java object; null if the row has none
     * @param isRefused whether the sink fails to convert the value to the column's present type
     * @param isChanged whether converting the value to the column's present type would change the value, for example by rounding
     * @param isBehind the result of {@link ColumnGrowth#isBehind} for the column
     * @param definition the source's definition of the column, if the sink uses the source's SQL types unchanged; else null
     */
    public record Need(
            TableColumn column,
            Column field,
            @Nullable Object value,
            boolean isRefused,
            boolean isChanged,
            boolean isBehind,
            @Nullable ColumnDefinition definition) {}

    private static final Logger LOG = LoggerFactory.getLogger(ColumnGrowth.class);

    private final Statements statements;
    private final Engine engine;
    private final TableNotes notes;
    private final GrownTypes types;
    private final boolean isOn;
    private final Map<TableName, List<TableNote>> makers = new HashMap<>();

    /** The columns that this task has failed to widen and does not try again, each as a list of table and column name. */
    private final Set<List<Object>> fixed = new HashSet<>();

    /**
     * The source types that {@link #isBehind} must not warn about, each as a list of table, column name and type. A type is added after its first warning. When
     * the sink widens a column, the source's previous type is added too, since rows of that type may still arrive.
     */
    private final Set<List<Object>> passedTypes = new HashSet<>();

    /** The database's reason for each column that it has refused to widen, by table and column. */
    private final Map<List<Object>, String> refusals = new HashMap<>();

    ColumnGrowth(Statements statements, TableNotes notes, boolean isOn) {
        this.isOn = isOn;
        this.statements = statements;
        this.engine = statements.engine();
        this.notes = notes;
        this.types = new GrownTypes(engine.dialect());
    }

    void forget() {
        makers.clear();
    }

    public boolean isOn() {
        return isOn;
    }

    /** Returns the note (the stored facts about a table) of a connector that has made the table or some of its columns; null if there is no such note. */
    @Nullable
    TableNote maker(TableName table) {
        return makers(table).stream().findFirst().orElse(null);
    }

    private List<TableNote> makers(TableName table) {
        return makers.computeIfAbsent(
                table,
                absent -> notes.all()
                        .filter(note -> note.name().equals(table) && notes.isStillMade(note))
                        .toList());
    }

    @Nullable
    MadeColumn made(TableName table, TableColumn column) {
        return makers(table).stream()
                .flatMap(note -> Objects.requireNonNull(note.made()).columns().stream())
                .filter(made -> made.name().equals(column.name())
                        && engine.isSameType(made.type(), column.type().name()))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a table has more than one {@link TableNote}, as when several sinks have written the table. */
    public boolean isShared(TableName table) {
        return notes.all().filter(note -> note.name().equals(table)).count() > 1;
    }

    /**
     * Returns a suffix for the error message about a value that does not fit a column. If the database has refused to widen the column, the suffix gives the
     * database's reason. Otherwise the suffix is empty.
     */
    public String obstacle(TableName table, TableColumn column) {
        String refusal = refusals.get(List.of(table, column.name()));
        return refusal == null ? "" : ", and can't be widened (" + refusal + ")";
    }

    public boolean mayGrow(TableName table, TableColumn column) {
        return isOn && !fixed.contains(List.of(table, column.name())) && made(table, column) != null;
    }

    /**
     * Returns whether a column must be widened before any further value is written to it; false if the column may not grow. If {@code ofSource} is null, the
     * column must be widened if the records' field is text and the column is not. Otherwise the sink copies the source's SQL types, and {@code ofSource}
     * defines the source's column. The sink's column must then be widened if the source's column has changed to a wider type.
     *
     * <p>The sink can't wait until a value is refused, since the old type might accept a new value and misread it. For example, a date column might take the
     * text 01/02/2020 for a date.
     */
    public boolean isBehind(
            TableName table, TableColumn column, @Nullable Schema field, @Nullable ColumnDefinition ofSource) {
        MadeColumn made = mayGrow(table, column) ? made(table, column) : null;
        if (made == null) {
            return false;
        }
        if (ofSource == null) {
            return made.sourceType().isEmpty()
                    && field != null
                    && ConnectTypes.valueType(field) == ValueType.STRING
                    && column.type().kind() != ColumnType.Kind.TEXT
                    && types.holdsAsText(column.type())
                    && !holdsChar(column.type(), new Column(column.name(), field, false).charLength());
        }
        if (made.sourceType().isEmpty() || ofSource.type().equals(made.sourceType())) {
            return false;
        }
        List<Object> sourceType = List.of(table, column.name(), ofSource.type());
        ColumnType wanted = engine.fragments().isType(ofSource.type())
                ? engine.dialect().types().existing(ofSource.type())
                : null;
        // Two types can hold the same values, as text and varchar do, and then each counts as wider than the other. So
        // don't change the column back to an earlier source type that holds the same values as its present type.
        // Otherwise a batch with rows from before and after the source's change would alter the column back and forth.
        boolean isWider = wanted != null
                && types.holds(wanted, column.type())
                && !(passedTypes.contains(sourceType) && types.holds(column.type(), wanted));
        if (!isWider && !isHistory(table) && passedTypes.add(sourceType)) {
            Code.TABLE_MISMATCH.warn(
                    "Column {} stays {}, though its source has {}, which may not hold its earlier values; alter it by hand.",
                    statements.terms().of(table, column.name()),
                    column.type().name(),
                    Printable.line(ofSource.type()));
        }
        return isWider;
    }

    private static boolean holdsChar(ColumnType column, int length) {
        return column.kind() == ColumnType.Kind.PADDED_TEXT && length > 0 && length <= column.size();
    }

    private boolean isHistory(TableName table) {
        return makers(table).stream()
                .flatMap(note -> Objects.requireNonNull(note.made()).columns().stream())
                .anyMatch(made -> made.name().equalsIgnoreCase(History.KEY_HASH));
    }

    /** Records in the table's note that the sink has added or widened a column. */
    void onMade(TableNote note, MadeColumn column, List<String> userTypes) {
        String id = notes.idOf(note.name());
        Made before =
                note.made() == null || !notes.isStillMade(note) ? new Made(id, List.of(), List.of(), "") : note.made();
        Made made = before.with(column);
        notes.put(note.with(new Made(
                id,
                made.columns(),
                Stream.concat(made.types().stream(), userTypes.stream()).toList(),
                notes.storeId())));
        forget();
    }

    void onMade(TableName table, MadeColumn column) {
        notes.own(table).forEach(note -> onMade(note, column, List.of()));
    }

    /**
     * Finds the columns whose type in a table's notes is the placeholder {@link MadeColumn#ANNOUNCED}, and stores their actual types. If one of these columns
     * does not exist, it is removed from the notes. Call this method after a statement that adds or changes a column, whether or not the statement has
     * succeeded. If a task dies before the call, the next task calls this method.
     */
    void settle(TableName name) {
        for (TableNote note : notes.own(name)) {
            Made made = note.made();
            boolean isOpen = made != null
                    && made.columns().stream().anyMatch(column -> column.type().equals(MadeColumn.ANNOUNCED));
            Catalog.Table table = isOpen ? statements.find(name) : null;
            if (made == null || table == null) {
                continue;
            }
            List<MadeColumn> columns = new ArrayList<>();
            for (MadeColumn column : made.columns()) {
                TableColumn present = table.columns().get(column.name());
                if (!column.type().equals(MadeColumn.ANNOUNCED)) {
                    columns.add(column);
                } else if (present != null) {
                    statements.database().transaction(handle -> engine.finishWidening(handle, name, present));
                    columns.add(column.with(present.type().name()));
                }
            }
            String id = made.id().isEmpty() ? notes.idOf(name) : made.id();
            notes.put(note.with(note.origin(), table.name()).with(new Made(id, columns, made.types(), made.storeId())));
            forget();
        }
    }

    /**
     * Widens a column if that helps it to hold a value. Returns true if the caller must convert the value's record to a row again. That is needed in two cases:
     * the column has changed, or this call has given up widening the column, so that {@link #mayGrow} now returns false.
     */
    public boolean grow(TableName table, Need need, List<Column> keys) {
        TableColumn column = need.column();
        MadeColumn made = mayGrow(table, column) ? made(table, column) : null;
        if (made == null) {
            return false;
        }
        Object value = need.value();
        if (value != null
                && addLabels(
                        column.type(),
                        value,
                        need.definition() == null
                                ? List.of()
                                : need.definition().userTypes())) {
            return true;
        }
        String ofSource = need.definition() == null ? "" : need.definition().type();

        // A JSON column needs a wider type if storing the value would change the value, and the column's type was not
        // copied from the source. Any other column needs a wider type if it would refuse or change the value.
        boolean needsMore = value != null
                && (column.type().kind() == ColumnType.Kind.JSON
                        ? need.isChanged() && made.sourceType().isEmpty()
                        : need.isRefused() || need.isChanged() || types.isBeyond(column.type(), value));
        String wider = null;
        if (need.isBehind()) {
            wider = ofSource.isEmpty() ? engine.dialect().types().declaration(need.field(), keys) : ofSource;
        } else if (needsMore && value != null) {
            wider = types.of(column.type(), need.field(), keys, value);
        }
        if (wider != null && widen(table, column, wider, ofSource)) {
            // Remember the source's former type. If the step starts over, rows of that type are delivered again, and
            // they must neither cause a warning nor change the column back.
            passedTypes.add(List.of(table, column.name(), made.sourceType()));
            return true;
        }
        return (wider != null || need.isChanged()) && fixed.add(List.of(table, column.name()));
    }

    private boolean addLabels(ColumnType type, Object value, List<ColumnDefinition.UserType> ofSource) {
        ColumnType element = type.element();
        if (element != null && value instanceof List<?> list) {
            return list.stream().filter(Objects::nonNull).anyMatch(each -> addLabels(element, each, ofSource));
        }
        Set<String> own =
                type.kind() == ColumnType.Kind.OTHER && value instanceof String ? typesOf(notes.all()) : Set.of();
        AtomicBoolean added = new AtomicBoolean();
        return !own.isEmpty()
                && statements.attempt(handle ->
                                added.set(engine.addLabel(handle, type.name(), value.toString(), own, ofSource)))
                        == null
                && added.get();
    }

    /** Returns the names of the user-defined types, such as enums, that a sink has created for these tables. */
    static Set<String> typesOf(Stream<TableNote> tables) {
        return tables.flatMap(note -> Stream.ofNullable(note.made()))
                .flatMap(made -> made.types().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Widens a column to {@code type}. If the database refuses a text type, this method may try the longest text type that an index allows instead. If the
     * database refuses all attempts, this method warns and returns false.
     */
    boolean widen(TableName table, TableColumn column, String type, String ofSource) {
        String name = Printable.line(column.name());
        Optional.ofNullable(made(table, column)).ifPresent(made -> onMade(table, made.with(MadeColumn.ANNOUNCED)));
        JdbiException refusal = statements.attempt(handle -> engine.widen(handle, table, column, type));
        // The database may have refused because both ends of a foreign key must have the same type, while the sink
        // widens one table at a time. So drop the sink's foreign keys on this column for now, and try again.
        if (refusal != null && new Suspension(statements, notes).suspendOnColumn(table, column.name())) {
            refusal = statements.attempt(handle -> engine.widen(handle, table, column, type));
        }
        String indexed = refusal == null ? null : engine.longestIndexedText();
        if (indexed != null && types.isTextBetween(column.type(), indexed, type)) {
            refusal = statements.attempt(handle -> engine.widen(handle, table, column, indexed));
        }
        if (refusal != null) {
            settle(table);
        }
        Catalog.Table changed = statements.find(table);
        TableColumn wider = changed == null ? null : changed.columns().get(column.name());
        // Report the refusal only if the column still has its old type. While this task was paused, another task may
        // have taken over and widened the column, and then there is nothing to warn about.
        if (refusal != null
                && (wider == null || wider.type().name().equals(column.type().name()))) {
            String reason = statements.database().explain(refusal);
            refusals.put(List.of(table, column.name()), reason);
            Code.TABLE_MISMATCH.warn(
                    "Column {} can't grow to hold a new value; widen it by hand: {}",
                    statements.terms().of(table, column.name()),
                    reason);
            return false;
        }
        if (wider == null) {
            return true;
        }
        if (wider.type().single().kind() == ColumnType.Kind.TEXT
                && column.type().single().kind() != ColumnType.Kind.TEXT) {
            Code.TABLE_MISMATCH.warn(
                    "Column {} is text from here on, because {} can't hold a new value. Earlier rows have the database's own text for theirs.",
                    statements.terms().of(table, column.name()),
                    column.type().name());
        } else {
            LOG.info(
                    "widens table={} column={} type={}",
                    table,
                    name,
                    wider.type().name());
        }
        onMade(table, new MadeColumn(column.name(), wider.type().name(), ofSource, ""));
        return true;
    }
}
