package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Sequence;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.JdbiException;

/**
 * Advances the sequences of tables, so that a later insert does not get a number that is already taken. Each sequence is moved past the values in its column,
 * and past the last number that the source's sequence has issued.
 */
final class Sequences {

    private final Statements statements;
    private final Omissions omissions;

    /** The last numbers that the source's sequences have issued, for each table that this task has written. The key is {@code TableNote.Origin.name}. */
    private final Map<String, List<TableNote.Last>> written = new HashMap<>();

    private final Set<TableName> withoutSequences = new HashSet<>();
    private final Set<TableName> moved = new HashSet<>();

    Sequences(Statements statements, Omissions omissions) {
        this.statements = statements;
        this.omissions = omissions;
    }

    void onWritten(TableNote note, List<TableNote.Last> lasts) {
        written.merge(note.origin().name(), lasts, (before, now) -> now.isEmpty() ? before : now);
    }

    boolean isWritten(TableNote note) {
        return written.containsKey(note.origin().name());
    }

    boolean mayBeIn(TableName table) {
        return !withoutSequences.contains(table);
    }

    /**
     * Advances a table's sequences if they may be behind its rows. They may be behind if this task has not advanced them yet, since an earlier task may have
     * died without doing so. They may also be behind if {@code hasNewRecords} is true and this task has written the table.
     */
    void catchUp(TableNote note, boolean hasNewRecords) {
        boolean mayBeBehind = moved.add(note.name()) || (hasNewRecords && isWritten(note));
        Catalog.Table table = mayBeBehind && mayBeIn(note.name()) ? statements.find(note.name()) : null;
        if (table != null) {
            move(note, table);
        }
    }

    void move(TableNote note, Catalog.Table table) {
        moved.add(note.name());
        if (!mayBeIn(table.name())) {
            return;
        }
        List<TableNote.Last> lasts =
                new ArrayList<>(written.getOrDefault(note.origin().name(), List.of()));
        if (note.pending() != null) {
            lasts.addAll(note.pending().sequences());
        }
        List<ColumnDefinition> columns = statements.read(table.name()).columns();
        withoutSequences.add(table.name());
        for (ColumnDefinition column : columns) {
            Sequence sequence = column.sequence();
            TableColumn stored = table.columns().get(column.name());
            if (sequence != null && stored != null) {
                withoutSequences.remove(table.name());
                move(table.name(), stored, sequence, lasts);
            }
        }
    }

    private void move(TableName table, TableColumn column, Sequence sequence, List<TableNote.Last> lasts) {
        Dialect dialect = statements.engine().dialect();
        boolean isNumber = column.type().kind() == ColumnType.Kind.WHOLE_NUMBER
                || column.type().kind() == ColumnType.Kind.DECIMAL;
        JdbiException refusal = statements.attempt(handle -> {
            LongSummaryStatistics used = lasts.stream()
                    .filter(each -> each.column().equalsIgnoreCase(column.name()) && each.number() != 0)
                    .mapToLong(TableNote.Last::number)
                    .summaryStatistics();
            for (String function : isNumber ? List.of("MIN", "MAX") : List.<String>of()) {
                handle.select("SELECT " + function + "(" + dialect.quote(column.name()) + ") FROM "
                                + dialect.quote(table))
                        .mapTo(String.class) // SQLite's driver fails at a null decimal.
                        .findOne()
                        .map(BigDecimal::new)
                        .ifPresent(number -> used.accept(
                                number.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue()));
            }
            if (used.getCount() > 0) {
                statements.engine().moveSequence(handle, table, column.name(), sequence, used);
            }
        });
        if (refusal != null) {
            omissions.add(
                    "the next number of the sequence of",
                    table.table() + "." + column.name() + " ("
                            + statements.database().explain(refusal) + ")");
        }
    }
}
