package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sink.offset.Partitions;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.Item;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.RowRules;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sink.write.InterimRows.Choice;
import dev.millrace.connector.jdbc.sink.write.Transactions.Refusal;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SinkStep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Writes a step in an order that the target's constraints allow, after a first attempt has failed. It goes over the step's rows in rounds. The first round only
 * prepares the tables. The others skip superseded rows, and write by rank: deletes in tables without children, then upserts with parents first, then the deletes
 * of parents. A row that a key refuses is tried again after its {@link InterimRows}. For each round, the worker delivers the remaining records again, until they
 * fit into the memory. Task's thread only.
 */
final class OrderedStep {
    private static final int NO_RANK = Integer.MAX_VALUE;

    /** The most rounds without progress. A row may be refused twice before interim rows have made room for it. */
    private static final int FUTILE_ROUNDS_MAX = 3;

    private static final int RESPELLINGS_MAX = 50_000;

    private enum Phase {
        /** The first round finds or creates the tables, outside the transaction. */
        PREPARING,
        /** The second round drops the superseded rows, moves the offsets, and writes the lowest rank. */
        NETTING,
        /** Each further round writes the next rank, or tries the refused rows again. */
        WRITING
    }

    /** The rows that a round leaves to the next one. */
    private static final class Remainder {
        long rows;
        long refused;
        boolean hasRefusedUpserts;
        int nextRank = NO_RANK;
        final Set<TableName> parentsWithDeletes = new HashSet<>();
    }

    private record Change(Item item, SinkRow row, int rank) {}

    private record StoredKey(TableName table, @Nullable Key key) {}

    private final SinkStep step;
    private final StepAttempts owner;
    private final StepWriter writer;
    private final SinkParts parts;
    private final InterimRows interim;

    /** Whether a record replaces all earlier ones of its key. If not, each table's rows keep their order. */
    private final boolean replacesByKey;

    /** The tables in which an upsert has fewer columns than an earlier upsert, so that both must be applied. Their rows keep their order too, except for the deletes of parents. */
    private final Set<TableName> withPartialRows = new HashSet<>();

    private final Map<TableName, Target> lastTargets = new HashMap<>();
    private final Set<TableName> tables = new HashSet<>();
    private final Set<TableName> withDuplicates = new HashSet<>();
    private final Set<TableName> withLateDeletes = new HashSet<>();

    /** Maps a stored key 'a' to the update to 'A', where the table ignores case and has refused the new row 'A'. It applies only if the step deletes 'a'. */
    private final Map<StoredKey, SinkRow> respellings = new HashMap<>();

    private Remainder before = new Remainder();
    private Remainder left = new Remainder();
    private Phase phase = Phase.PREPARING;
    private int rank = -1;
    private int futileRounds;
    private int buffersOfPass;

    /** Whether this attempt has made changes that rely on every row being written. If it also sets a row aside, the step starts over without that row. */
    private boolean needsAllRows;

    private boolean hasSetAside;
    private boolean needsTrials;

    OrderedStep(SinkStep step, StepAttempts owner, StepWriter writer, SinkParts parts) {
        RowRules rules = parts.config().rowRules();
        this.step = step;
        this.owner = owner;
        this.writer = writer;
        this.parts = parts;
        this.interim = new InterimRows(parts.database().catalog(), parts.net());
        this.replacesByKey = rules.primaryKey().usesRecordKey() && rules.action() == SinkRow.Action.UPSERT;
        // Without a position, the last good version of a row counts. A bad one may have superseded it in this attempt.
        this.needsAllRows = !owner.isAtPosition();
        parts.net().forget();
    }

    List<Item> itemsOf(List<SinkRecord> batch) {
        if (phase == Phase.PREPARING) {
            List<Item> items =
                    parts.rows().prepare(owner.fresh(batch), owner.isAtPosition(), this::follow, (record, error) -> {});
            items.forEach(item -> noteColumns(item.row()));
            return items;
        }
        List<Item> items = new ArrayList<>(batch.size());
        parts.rows().convert(batch, owner.isAtPosition(), this::follow, this::refuse, items::add);
        return items;
    }

    private void refuse(SinkRecord record, RowException error) {
        if (!isLeftOut(record)) {
            parts.badRecords().refuse(record, error, error);
            writer.keepAlive();
        }
    }

    /** Alters a table and throws, or splits the step. Only a step that ends at a position has all the rows that a source resends after such a change. */
    private void follow(AlterationException alteration) {
        boolean staysWhole = owner.isAtPosition() && parts.replacement().follow(alteration);
        parts.rows().forget();
        throw staysWhole
                ? new RowPreparer.TablesChangedException()
                : new GivenUpException("a table must be altered", true);
    }

    private void noteColumns(@Nullable SinkRow row) {
        if (row != null && row.action() != SinkRow.Action.DELETE) {
            Target target = row.target();
            Target last = lastTargets.put(target.table(), target);
            if (last != null && !last.equals(target) && !target.names().containsAll(last.names())) {
                withPartialRows.add(target.table());
            }
        }
    }

    private boolean isNetted(SinkRow row) {
        return replacesByKey && (!withPartialRows.contains(row.target().table()) || isLateDelete(row));
    }

    /** Returns whether to skip a bad or superseded record. A delete by values is never superseded: a later record with its id may be another row. */
    private boolean isLeftOut(SinkRecord record) {
        return parts.badRecords().isLeftOut(record)
                || (replacesByKey
                        && step.isSuperseded(record)
                        && record.headers().lastWithName(Mirror.ROW) == null);
    }

    /** Writes the items of one write buffer, and returns whether the step is ready for its commit. */
    boolean write(List<Item> items) {
        boolean fitsMemory = step.isLastBatch() && buffersOfPass == 0;
        buffersOfPass = step.isLastBatch() ? 0 : buffersOfPass + 1;
        List<Item> remaining = writeRound(items);
        if (fitsMemory) {
            while (nextRound()) {
                remaining = writeRound(phase == Phase.WRITING ? remaining : itemsOf(Item.records(remaining)));
            }
        } else {
            remaining.forEach(item -> step.putOff(item.record()));
            if (!step.isLastBatch() || nextRound()) {
                return false;
            }
        }
        if (hasSetAside && needsAllRows) {
            throw new GivenUpException("rows were set aside", false);
        }
        return true;
    }

    /** Begins the next round, at the next rank if the present one is done or stuck. Returns false if no row is left. */
    private boolean nextRound() {
        futileRounds = left.refused > 0 && left.rows >= before.rows ? futileRounds + 1 : 0;
        if (left.nextRank != NO_RANK && (left.refused == 0 || futileRounds >= FUTILE_ROUNDS_MAX)) {
            rank = left.nextRank;
            futileRounds = 0;
        }
        phase = phase == Phase.PREPARING ? Phase.NETTING : Phase.WRITING;
        before = left;
        left = new Remainder();
        return before.rows > 0;
    }

    /** Writes the rows up to the present rank, and returns the items that remain. */
    private List<Item> writeRound(List<Item> items) {
        List<Change> changes = changesOf(items);
        if (phase == Phase.NETTING) {
            Partitions.Move move = parts.partitions().move(Item.records(items), List.of());
            writer.transaction()
                    .start(move.storeWith(keys -> keys.add(items)), false)
                    .await();
            move.applied();
            items.stream()
                    .filter(item -> item.row() == null && !step.isSuperseded(item.record()))
                    .forEach(item -> parts.replacement().onUnwritten(item.record()));
        }
        List<Change> later = new ArrayList<>(
                changes.stream().filter(change -> change.rank > rank).toList());
        later.forEach(change -> left.nextRank = Math.min(left.nextRank, change.rank));
        List<SinkRow> lateDeletes =
                later.stream().map(Change::row).filter(this::isLateDelete).toList();
        lateDeletes.forEach(row -> withLateDeletes.add(row.target().table()));
        makeRoom(lateDeletes);
        List<Change> due = new ArrayList<>();
        for (Change change : changes.subList(0, changes.size() - later.size())) {
            requireNoCascadeWithoutKey(change.row);
            (cascadesTooEarly(change.row) ? later : due).add(change);
        }
        writeHalving(due, later);
        later.stream()
                .filter(change -> isLateDelete(change.row))
                .forEach(change ->
                        left.parentsWithDeletes.add(change.row.target().table()));
        List<Item> remaining = phase == Phase.PREPARING
                ? items
                : later.stream().map(Change::item).toList();
        left.rows += remaining.size();
        return remaining;
    }

    /** Frees the keys and unique values of parent rows that will be deleted in a later round, since refused rows may need them now. */
    private void makeRoom(List<SinkRow> deletes) {
        List<Choice> choices = new ArrayList<>();
        for (SinkRow row : deletes) {
            TableName table = row.target().table();
            SinkRow respelling = respellings.remove(new StoredKey(table, row.key()));
            if (respelling != null) {
                choices.add(new Choice(respelling));
            } else if (withDuplicates.contains(table)) {
                choices.addAll(interim.withoutUniqueValues(row, isLastTry()));
            }
        }
        choices.sort(Comparator.comparing(choice ->
                choice.row().target().table() + " " + choice.row().target().names()));
        writeInterim(choices);
        if (isLastTry() && !withDuplicates.isEmpty()) {
            // A value that a foreign key refers to can't be changed, so delete its row early if it has no children.
            for (SinkRow row : deletes) {
                if (!parts.cascades().reachesOtherRows(row)) {
                    needsAllRows |= attempt(bySpelling(List.of(row))) == null;
                }
            }
        }
    }

    /** Returns whether a cascading delete must wait. A refused upsert may be about to take over the deleted row's unique value, and its children with it. */
    private boolean cascadesTooEarly(SinkRow row) {
        return before.hasRefusedUpserts
                && isKeyedDelete(row)
                && parts.cascades().reachesOtherRows(row);
    }

    private void requireNoCascadeWithoutKey(SinkRow row) {
        if (row.action() == SinkRow.Action.DELETE && !isKeyedDelete(row)) {
            parts.cascades().requireNoCascade(row, lastTargets::containsKey);
        }
    }

    /** Returns the rows to write, sorted by rank and table. Records with different record keys may address one row; its last upsert wins. */
    private List<Change> changesOf(List<Item> items) {
        Deque<Change> changes = new ArrayDeque<>();
        Set<List<@Nullable Object>> upserted = new HashSet<>();
        for (int i = items.size() - 1; i >= 0; i--) {
            Item item = items.get(i);
            SinkRow row = item.row();
            if (row == null
                    || (phase == Phase.NETTING
                            && (isNetted(row)
                                    ? isLeftOut(item.record())
                                    : parts.badRecords().isLeftOut(item.record())))) {
                continue;
            }
            if (phase == Phase.NETTING && replacesByKey) {
                List<@Nullable Object> key =
                        Arrays.<@Nullable Object>asList(row.target().table(), row.key());
                boolean isReplaced =
                        row.action() == SinkRow.Action.UPSERT ? !upserted.add(key) : upserted.contains(key);
                if (isReplaced && isNetted(row)) {
                    needsAllRows = true;
                    continue;
                }
            }
            changes.addFirst(new Change(item, row, rankOf(row)));
        }
        return changes.stream()
                .sorted(Comparator.comparingInt(Change::rank)
                        .thenComparing(change -> change.row.target().table().table()))
                .toList();
    }

    private int rankOf(SinkRow row) {
        TableName table = row.target().table();
        tables.add(table);
        int depth = parts.net().rankOf(table);
        if (!isKeyedDelete(row)) {
            return depth;
        }
        return parts.net().isParent(table) ? NO_RANK - depth : 0;
    }

    private boolean isKeyedDelete(SinkRow row) {
        return isNetted(row) && row.action() == SinkRow.Action.DELETE && !row.deletesByValues();
    }

    private boolean isLateDelete(SinkRow row) {
        return replacesByKey
                && row.action() == SinkRow.Action.DELETE
                && !row.deletesByValues()
                && parts.net().isParent(row.target().table());
    }

    private List<SinkRow> bySpelling(List<SinkRow> rows) {
        return withLateDeletes.isEmpty()
                ? rows
                : NetChanges.bySpelling(
                        rows,
                        row -> withLateDeletes.contains(row.target().table())
                                && lastTargets.containsKey(row.target().table()));
    }

    private void writeHalving(List<Change> changes, List<Change> later) {
        Refusal refusal = changes.isEmpty()
                ? null
                : attempt(bySpelling(changes.stream().map(Change::row).toList()));
        if (refusal == null) {
            // Keep these upserts for a later round: a delete with another record key may yet remove their row.
            changes.stream()
                    .filter(change -> change.row.action() == SinkRow.Action.UPSERT
                            && before.parentsWithDeletes.contains(
                                    change.row.target().table()))
                    .filter(change -> !isLeftOut(change.item.record()))
                    .forEach(later::add);
        } else if (changes.size() > 1) {
            parts.database().contact().onLongWork(this);
            writeHalving(changes.subList(0, changes.size() / 2), later);
            writeHalving(changes.subList(changes.size() / 2, changes.size()), later);
        } else if (owner.isAtPosition() && isLeftOut(changes.get(0).item.record())) {
            parts.badRecords().leaveOut(changes.get(0).item.record());
        } else if (mayPassLater(changes.get(0).row, refusal)) {
            left.refused++;
            left.hasRefusedUpserts |= changes.get(0).row.action() != SinkRow.Action.DELETE;
            later.addAll(changes);
        } else {
            parts.refuse(changes.get(0).item.record(), changes.get(0).row, refusal);
            hasSetAside = true;
        }
    }

    /** Writes rows under a savepoint. Without savepoints, a refusal ends the transaction, and trial transactions then find the other refused rows. */
    private @Nullable Refusal attempt(List<SinkRow> rows) {
        LongTransaction transaction = writer.transaction();
        Transactions.Scope scope =
                needsTrials ? parts.transactions()::startTrial : work -> transaction.start(work, true);
        Refusal refusal = parts.transactions().run(handle -> {}, rows, false, scope);
        needsTrials = !transaction.isOpen();
        return refusal;
    }

    /** Returns whether a refused row may succeed in a later round, after other rows are written. If so, it writes the row's {@link InterimRows}. */
    private boolean mayPassLater(SinkRow row, Refusal refusal) {
        if (!refusal.byForeignKey()
                && refusal.kind() != FailureKind.DUPLICATE_KEY
                && refusal.kind() != FailureKind.COLLISION) {
            return false;
        }
        if (!owner.isAtPosition() && (refusal.byForeignKey() || !replacesByKey || futileRounds >= FUTILE_ROUNDS_MAX)) {
            // Split the step: later batches may bring the parent, and small steps keep the source's order.
            if (!refusal.byForeignKey()) {
                parts.rows().suspendConstraints(row, refusal);
            }
            throw new GivenUpException("a key refuses a row", true);
        }
        if (replacesByKey ? needsTrials : refusal.byForeignKey()) {
            throw new GivenUpException(
                    "a key refuses a row, and "
                            + (replacesByKey
                                    ? "the database has no savepoints"
                                    : "the sink does not upsert by the record's key"),
                    true);
        }
        if (!replacesByKey || futileRounds >= FUTILE_ROUNDS_MAX) {
            if (refusal.byForeignKey() && !awaitsParents()) {
                throw owner.awaitParents();
            }
            return false;
        }
        if (refusal.byForeignKey()) {
            writeInterim(interim.withoutParents(row));
        } else if (refusal.kind() != FailureKind.COLLISION || !awaitsRespelling(row)) {
            withDuplicates.add(row.target().table());
            writeInterim(interim.withoutUniqueValues(row, isLastTry()));
        }
        return true;
    }

    /** Returns whether the table has the row's key in another spelling, and notes that for {@link #makeRoom}. */
    private boolean awaitsRespelling(SinkRow row) {
        TableName table = row.target().table();
        if (!withLateDeletes.contains(table) || row.isSearched() || row.spelledKeys().length == 0) {
            return false;
        }
        Key stored = parts.database()
                .call(handle -> KeySearch.storedKey(
                        new ValueStatements(
                                handle.getConnection(), parts.database().dialect()),
                        row));
        boolean differs = !stored.equals(row.key());
        if (differs && respellings.size() < RESPELLINGS_MAX) {
            respellings.put(
                    new StoredKey(table, stored), row.clearing(List.of()).as(SinkRow.Action.RESPELL));
        }
        return differs;
    }

    /** Returns whether a missing parent makes the whole step retry without limit. That is so if no other topic or sink could bring the parent. */
    boolean awaitsParents() {
        boolean writesAllTables = tables.stream()
                .flatMap(table -> parts.net().keysOf(table).stream())
                .flatMap(key -> Stream.of(key.parent(), key.child()))
                .allMatch(parts.database().terms()::hasTopic);
        return parts.badRecords().failTheTask() && !step.hasPlainInput() && writesAllTables;
    }

    /** Returns whether this is a rank's last try. It frees all columns, since the catalog does not name those of an index such as {@code lower(mail)}. */
    private boolean isLastTry() {
        return futileRounds == FUTILE_ROUNDS_MAX - 1;
    }

    private void writeInterim(List<Choice> choices) {
        if (choices.isEmpty()) {
            return;
        }
        if (attempt(choices.stream().map(Choice::row).toList()) == null) {
            needsAllRows = true;
        } else if (choices.size() > 1) {
            parts.database().contact().onLongWork(this);
            writeInterim(choices.subList(0, choices.size() / 2));
            writeInterim(choices.subList(choices.size() / 2, choices.size()));
        } else {
            writeInterim(choices.get(0).ifRefused());
        }
    }
}
