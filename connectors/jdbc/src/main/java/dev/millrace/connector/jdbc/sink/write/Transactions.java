package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sink.history.Histories;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Text;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the transactions that write rows, and distinguishes a refused row from a failure of the database. */
public final class Transactions {

    /** The database has refused one of a transaction's rows. */
    public record Refusal(JdbiException cause, SQLException failure, FailureKind kind) {

        boolean byForeignKey() {
            return kind == FailureKind.FOREIGN_KEY;
        }

        boolean byUniqueKey() {
            return kind == FailureKind.DUPLICATE_KEY || kind == FailureKind.COLLISION;
        }
    }

    /** Decides where work runs: in a new transaction, or in one that is already open. */
    interface Scope {
        Database.Running start(HandleConsumer<SQLException> work);
    }

    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);
    private static final int CONFLICTS_MAX = 5;

    private final Database database;
    private final Dialect dialect;
    private final RowStatements statements;
    private final @Nullable Histories histories;

    /** The tables that get no bulk statements, because a bulk statement has failed in each of them and plain statements have then worked. */
    private Set<TableName> plainTables = Set.of();

    private @Nullable TableName failedTable;

    public Transactions(Database database, int batchSize) {
        this(database, batchSize, null);
    }

    Transactions(Database database, int batchSize, @Nullable Histories histories) {
        this.histories = histories;
        this.database = database;
        this.dialect = database.dialect();
        this.statements = new RowStatements(database, batchSize);
    }

    /**
     * Writes rows in one transaction. Returns null when it is committed, or the refusal if the database refuses a row.
     *
     * @param offsets updates the stored offsets. It runs before the rows are written, to stop a zombie task (one that has lost its partitions without knowing
     *     it). That task waits for the lock on the offsets, finds that another task has moved them, and writes no row
     * @param defers whether deferrable keys are checked at the end of the transaction
     * @throws JdbiException when the database has failed
     */
    public @Nullable Refusal write(HandleConsumer<SQLException> offsets, List<SinkRow> rows, boolean defers) {
        return run(offsets, rows, defers, database::startTransaction);
    }

    /** Starts a transaction that is rolled back at its end. */
    Database.Running startTrial(HandleConsumer<SQLException> work) {
        return database.startTransaction(handle -> {
            work.useHandle(handle);
            handle.getConnection().rollback();
        });
    }

    public boolean takeIgnoredRows(TableName table) {
        return statements.takeIgnoredRows(table);
    }

    void setNetted(boolean isNetted) {
        statements.setNetted(isNetted);
    }

    @Nullable
    Refusal run(HandleConsumer<SQLException> offsets, List<SinkRow> rows, boolean defers, Scope scope) {
        String deferral = defers ? dialect.deferChecks() : null;
        Set<TableName> plain = new HashSet<>(plainTables);
        for (int attempt = 1; ; attempt++) {
            try {
                start(offsets, rows, deferral, plain, scope).await();
                plainTables = plain;
                return null;
            } catch (JdbiException e) {
                RowStatements.Sent failed = statements.takeFailed();
                SQLException failure = Database.cause(e);
                FailureKind kind =
                        failure instanceof RowStatements.RefusedRowException ? FailureKind.ROW : database.kindOf(e);
                if (kind == FailureKind.CONFLICT && attempt < CONFLICTS_MAX) {
                    // The loop retries a conflict at once. Leaving the retry to the worker would cost a long pause.
                    LOG.debug("transaction undone by a conflict, runs again: attempt={}", attempt);
                } else if (failure != null && !rows.isEmpty() && kind.isOfRecord()) {
                    return new Refusal(e, failure, kind);
                } else if (failed != null && failed.inBulk() && !database.isTransient(e)) {
                    LOG.info(
                            "bulk statement refused, tries plain ones: table={} error={}",
                            failed.table(),
                            database.explain(e));
                    plain.add(failed.table());
                } else {
                    failedTable = failed == null ? null : failed.table();
                    throw e;
                }
            }
        }
    }

    /**
     * Starts a single attempt to write rows, without the retries of {@link #write}, and does not wait for it. The returned supplier waits for the attempt, and
     * returns true if it has succeeded.
     *
     * <p>The supplier returns false if another task has moved the offsets, after a conflict such as a deadlock, and after a failure that is not transient. The
     * caller then writes the rows again through {@link #write} or {@link #run}. After any other failure of the database, the supplier throws.
     */
    BooleanSupplier start(HandleConsumer<SQLException> offsets, List<SinkRow> rows, Scope scope) {
        Database.Running running = start(offsets, rows, null, plainTables, scope);
        return () -> {
            try {
                running.await();
                return true;
            } catch (SinkOffsets.MovedException e) {
                return false;
            } catch (JdbiException e) {
                statements.takeFailed();
                if (database.isTransient(e) && database.kindOf(e) != FailureKind.CONFLICT) {
                    throw e;
                }
                LOG.debug("transaction refused, runs again in parts: error={}", database.explain(e));
                return false;
            }
        };
    }

    private Database.Running start(
            HandleConsumer<SQLException> offsets,
            List<SinkRow> rows,
            @Nullable String deferral,
            Set<TableName> plain,
            Scope scope) {
        return scope.start(handle -> {
            offsets.useHandle(handle);
            if (deferral != null) {
                handle.execute(deferral);
            }
            var values = new ValueStatements(handle.getConnection(), dialect);
            statements.execute(values, histories == null ? rows : histories.apply(values, rows), plain);
        });
    }

    /** Returns and forgets the table in which the last transaction has failed, as "table NAME: ". The text is empty if the table is unknown. */
    public Text takeFailedTable() {
        TableName table = failedTable;
        failedTable = null;
        return table == null ? Text.of() : Text.of("table ", database.terms().of(table), ": ");
    }

    /** Returns the reason for the refusal of a single row, with its table and, where a value is at fault, its column. */
    public Text explain(SinkRow row, Refusal refusal) {
        if (refusal.failure() instanceof RowStatements.RefusedRowException own) {
            return Text.of(Printable.line(String.valueOf(own.getMessage())));
        }
        TableName table = row.target().table();
        Text place = Text.of("table ", database.terms().of(table));
        boolean mayBeOfValue = !Set.of(FailureKind.FOREIGN_KEY, FailureKind.DUPLICATE_KEY, FailureKind.NULL)
                .contains(refusal.kind());
        for (int i = 0; i < row.values().length && mayBeOfValue; i++) {
            TableColumn column = row.target().columns().get(i);
            if (refuses(table, column, row.values()[i], refusal.failure())) {
                place = Text.of("column ", database.terms().of(table, column.name()));
                break;
            }
        }
        return Text.of(place, ": ", database.explain(refusal.cause()));
    }

    private boolean refuses(TableName table, TableColumn column, @Nullable Object value, SQLException failure) {
        String probe = dialect.probe(table, column);
        if (probe == null || value == null) {
            return false;
        }
        try {
            database.run(
                    handle -> new ValueStatements(handle.getConnection(), dialect).meetsRow(probe, List.of(value)));
            return false;
        } catch (JdbiException e) {
            SQLException probed = Database.cause(e);
            return probed != null && Objects.equals(probed.getSQLState(), failure.getSQLState());
        }
    }
}
