package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.row.ExpectedRows;
import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.connector.jdbc.sink.row.Removals;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.RowMaker;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.TableScan;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.write.CascadingKeys;
import dev.millrace.connector.jdbc.sink.write.Transactions;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.TargetRow;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Deletes and writes individual rows for a repair, in batches, without changing the stored offsets. It finds the rows to delete by scanning their table,
 * because a lookup with WHERE has two drawbacks. The rows' values are known only as text, and some column types can't be compared with text. And a table
 * without a key has no index for the lookup.
 *
 * <p>If the sink is configured to only insert, a wrong row is corrected with an UPDATE by the table's primary key. If the table has no primary key, the correct
 * rows are inserted first, and the wrong row is deleted afterwards.
 */
final class JdbcRepair implements TargetRepair {

    private static final int DELETES_PER_SCAN = 100_000;
    private static final long BATCH_BYTES_MAX = 8 << 20;
    private static final int REASONS_MAX = 5;

    private final Database database;
    private final ExpectedRows expected;
    private final HandleConsumer<SQLException> guard;
    private final RowMaker maker;
    private final Transactions transactions;

    private final Map<String, Removals> removals = new LinkedHashMap<>();

    private final List<SinkRow> batch = new ArrayList<>();
    private final Set<String> reasons = new LinkedHashSet<>();
    private int removalCount;
    private boolean hasAdded;
    private long batchBytes;

    JdbcRepair(
            Database database,
            JdbcSinkConfig config,
            ExpectedRows expected,
            Tables tables,
            HandleConsumer<SQLException> guard) {
        this.guard = guard;
        this.database = database;
        this.expected = expected;
        this.maker = new RowMaker(config.rowRules(), tables, config.dialect().types());
        this.transactions = new Transactions(database, config.batchSize());
    }

    @Override
    public void remove(TargetRow row) {
        removals.computeIfAbsent(row.layout().table(), table -> new Removals(keyOf(table)))
                .add(row);
        if (++removalCount >= RowHashes.BATCH_MAX) {
            explained(this::removeAll);
        }
    }

    private boolean isByKey(int keys) {
        return expected.effect(keys) == TargetRow.Effect.REPLACES;
    }

    private List<String> keyOf(String table) {
        Target target = expected.target(table);
        if (target == null) {
            return List.of();
        }
        List<String> key = target.identity();
        return isByKey(target.keys())
                        || Set.copyOf(key).equals(Set.copyOf(target.definition().primaryKey()))
                ? key
                : List.of();
    }

    private void removeAll() {
        removeFrom(target -> true);
        removalCount = 0;
    }

    /** Carries out the pending deletes of the chosen tables, and returns whether there were any. */
    private boolean removeFrom(Predicate<Target> isChosen) {
        int before = removals.size();
        for (String table : List.copyOf(removals.keySet())) {
            Target target = expected.target(table);
            if (target != null && isChosen.test(target)) {
                Removals wanted = Objects.requireNonNull(removals.remove(table));
                for (boolean hasEnded = false; !hasEnded && !wanted.isEmpty(); ) {
                    hasEnded = removeSome(target, wanted);
                }
            }
        }
        return removals.size() < before;
    }

    /**
     * Scans the table once, and deletes the {@code wanted} rows that it finds. Returns false if the scan has stopped at {@link #DELETES_PER_SCAN} rows, so that
     * another scan is needed. A table may have several rows with the same key, so a row that matches in all values is preferred to one that matches only in its
     * key.
     */
    private boolean removeSome(Target target, Removals wanted) {
        var layout = new TargetRow.Layout("", target.names(), target.keys());
        List<SinkRow> found = new ArrayList<>();
        List<Map.Entry<TargetRow, SinkRow>> sameKeys = new ArrayList<>();
        int count = 0;
        var cascades = CascadingKeys.to(target.table(), database);
        Target scanned = cascades.widen(target);
        try (var scan = new TableScan(database, scanned, expected.tables(), true)) {
            Function<@Nullable Object[], SinkRow> delete = scan.deletes(target, isByKey(target.keys()));
            for (var page = scan.next();
                    !page.isEmpty() && !wanted.isEmpty() && count < DELETES_PER_SCAN;
                    page = scan.next()) {
                for (@Nullable Object[] values : page) {
                    @Nullable
                    String[] texts =
                            Arrays.copyOf(scan.texts(values), target.columns().size());
                    var row = new TargetRow(layout, texts, TargetRow.Effect.ADDS);
                    boolean isEqual = wanted.takeEqual(row);
                    if (!isEqual && !(isByKey(target.keys()) && wanted.hasKey(row))) {
                        continue;
                    }
                    Optional<TableName> child =
                            cascades.childOf(new SinkRow(SinkRow.Action.DELETE, scanned, values, null));
                    if (child.isPresent()) {
                        refuse(() -> "deleting a row of table " + target.table() + " would change the rows of "
                                + child.get() + " that refer to it: delete those first");
                    } else if (isEqual) {
                        found.add(delete.apply(values));
                    } else {
                        sameKeys.add(Map.entry(wanted.keyOf(row), delete.apply(values)));
                    }
                }
                count = found.size() + sameKeys.size();
            }
        }
        for (var other : sameKeys) {
            if (wanted.takeKey(other.getKey())) {
                found.add(other.getValue());
            }
        }
        write(found, true);
        return count < DELETES_PER_SCAN;
    }

    @Override
    public void add(SinkRecord record) {
        explained(() -> {
            if (!hasAdded) {
                removeFrom(target -> isByKey(target.keys()));
                hasAdded = true;
            }
            make(KeylessRows.withoutKey(record));
            if (batchBytes >= BATCH_BYTES_MAX) {
                writeBatch();
            }
        });
    }

    private void make(SinkRecord record) {
        try {
            SinkRow row = maker.make(record);
            batch.add(row.action() == SinkRow.Action.INSERT ? row.as(actionOf(record, row)) : row);
            batchBytes += row.heapBytes();
        } catch (RowException e) {
            writeBatch();
            if (maker.grow(record)) {
                maker.forget();
                make(record);
            } else {
                // This record can't be written, so the row that it was to replace must stay. It is unknown which of the
                // pending deletes is for that row, so cancel them all.
                removals.clear();
                refuse(e::reason);
            }
        }
    }

    /**
     * Chooses how to write a row that the sink would normally insert: as an upsert if the sink replaces rows by key, as an update if a wrong row has the same
     * key, and else as an insert. Deleting the wrong row and inserting the right one could lose child rows, and values that other programs have stored.
     */
    private SinkRow.Action actionOf(SinkRecord record, SinkRow inserted) throws RowException {
        if (isByKey(inserted.target().keys())) {
            return SinkRow.Action.UPSERT;
        }
        Removals wrong = removals.get(inserted.target().table().toString());
        return wrong != null && inserted.key() != null && wrong.takeKey(expected.of(record))
                ? SinkRow.Action.UPDATE
                : SinkRow.Action.INSERT;
    }

    private void writeBatch() {
        write(batch, false);
        batch.clear();
        batchBytes = 0;
    }

    private void write(List<SinkRow> rows, boolean deletes) {
        Transactions.Refusal refusal = rows.isEmpty() ? null : transactions.write(guard, rows, true);
        if (refusal == null) {
            return;
        }
        TableName table = rows.get(0).target().table();
        if (rows.size() > 1) {
            write(rows.subList(0, rows.size() / 2), deletes);
            write(rows.subList(rows.size() / 2, rows.size()), deletes);
        } else if (refusal.kind() == FailureKind.DUPLICATE_KEY
                && removeFrom(target -> target.table().equals(table))) {
            write(rows, deletes);
        } else {
            removals.remove(table.toString());
            refuse(() -> deletes ? database.explain(refusal.cause()) : transactions.explain(rows.get(0), refusal));
        }
    }

    private void refuse(Supplier<Object> reason) {
        if (reasons.size() < REASONS_MAX) {
            reasons.add(reason.get().toString());
        }
    }

    @Override
    public List<String> finish() {
        explained(() -> {
            writeBatch();
            removeAll();
        });
        return List.copyOf(reasons);
    }

    private void explained(Runnable work) {
        try {
            work.run();
        } catch (JdbiException e) {
            throw database.failed("the database failed: ", e);
        }
    }

    /** Does nothing, since {@link JdbcTarget} owns the connection. */
    @Override
    public void close() {}
}
