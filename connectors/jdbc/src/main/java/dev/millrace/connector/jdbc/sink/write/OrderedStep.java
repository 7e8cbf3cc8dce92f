package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sink.offset.Partitions;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.Item;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.RowException;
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
 * Writes a step in an order that the target's constraints allow. {@link StepAttempts} uses it for each attempt after the first.
 *
 * <p>It goes over the step's rows in rounds. The first round only prepares the tables. The later rounds skip superseded rows, which are those that a later
 * record with the same key replaces. They write the other rows in groups that are called ranks, in this order: the deletes in tables that no foreign key refers
 * to; then the upserts, in parent tables before child tables; then the deletes in parent tables. If a unique or foreign key refuses a row,
 * {@link #mayPassLater} decides whether a later round tries the row again, helped by {@link InterimRows}.
 *
 * <p>If the step's records fit into the memory, all rounds work on them there. Otherwise the worker delivers the remaining records again for each round. Task's
 * thread only.
 */
final class OrderedStep {
    private static final int NO_RANK = Integer.MAX_VALUE;

    /**
     * After this many consecutive rounds without progress, the next rank begins despite refused rows. If there is no next rank, those rows get a final try. The
     * limit is more than 1, since a row may be refused twice before interim rows have freed the unique values that it needs.
     */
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

    /** Whether a record replaces all earlier records with the same key. If it does not, the rows of each table are written in their original order. */
    private final boolean replacesByKey;

    /**
     * The tables in which an upsert lacks some columns of the upsert before it. The later upsert does not overwrite the whole row, so superseded rows can't be
     * skipped in these tables. Their rows are all written in their original order, except that the deletes in a parent table still go last.
     */
    private final Set<TableName> withPartialRows = new HashSet<>();

    private final Map<TableName, Target> lastTargets = new HashMap<>();
    private final Set<TableName> tables = new HashSet<>();
    private final Set<TableName> withDuplicates = new HashSet<>();
    private final Set<TableName> withLateDeletes = new HashSet<>();

    /**
     * The updates that change the spelling of a stored key, by that stored key. For example, a table that ignores case has the key 'a', and has refused the new
     * row 'A'. The entry for 'a' is then an update of the key to 'A'. {@link #makeRoom} runs the update only if the step also deletes 'a'.
     */
    private final Map<StoredKey, SinkRow> respellings = new HashMap<>();

    private Remainder before = new Remainder();
    private Remainder left = new Remainder();
    private Phase phase = Phase.PREPARING;
    private int rank = -1;
    private int futileRounds;
    private int buffersOfPass;

    /**
     * Whether this attempt has done something that is correct only if all its rows get written, such as writing an interim row. If the attempt also sets a row
     * aside as bad, the step starts over without that row.
     */
    private boolean needsAllRows;

    private boolean hasSetAside;
    private boolean needsTrials;

    OrderedStep(SinkStep step, StepAttempts owner, StepWriter writer, SinkParts parts) {
        this.step = step;
        this.owner = owner;
        this.writer = writer;
        this.parts = parts;
        this.interim = new InterimRows(parts.database().catalog(), parts.foreignKeys());
        this.replacesByKey = parts.config().rowRules().replacesByKey();
        // A step that does not end at a position must write a row's last good version. This attempt skips superseded
        // versions, so it must start over if the version that it has kept proves bad.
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

    /**
     * Handles a record that needs its table altered, and always throws. If the step ends at a position, and the table can be adapted within the step, the
     * exception makes the caller convert the records again. Otherwise the exception splits the step.
     *
     * <p>The position matters because the source sends all rows of the table again after such a change, and the adapted table needs all of them. A step that
     * does not end at a position may lack some of these rows.
     */
    private void follow(SinkRecord record, AlterationException alteration) {
        boolean staysWhole = owner.isAtPosition() && parts.replacement().follow(record, alteration);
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

    /**
     * Returns whether to skip a record because it is bad or superseded. The delete of a row without a key, which carries the row's values in a header, never
     * counts as superseded: a later record with the same record key may stand for a different row.
     */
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

    /** Frees the keys and unique values of the parent rows that a later round will delete, since rows that were refused may need these values now. */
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
            // An interim row can't free a value that a foreign key refers to. So, as a last resort, run these deletes
            // now, except for those that would cascade to other rows.
            for (SinkRow row : deletes) {
                if (!parts.cascades().reachesOtherRows(row)) {
                    needsAllRows |= attempt(bySpelling(List.of(row))) == null;
                }
            }
        }
    }

    /**
     * Returns whether a delete must be put off because it would cascade to child rows, and the previous round has had refused upserts. One of those upserts may
     * be about to take over the unique value that the children refer to, and the children must then stay.
     */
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

    /**
     * Returns the rows to write, sorted by rank and table. Records with different record keys may have the same key in the table. The last upsert of such a key
     * replaces the changes before it. So does its last delete in a step without a position, whose changes count in the order of their records.
     */
    private List<Change> changesOf(List<Item> items) {
        Deque<Change> changes = new ArrayDeque<>();
        Set<List<@Nullable Object>> replaced = new HashSet<>();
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
                boolean replaces =
                        row.action() == SinkRow.Action.UPSERT || (!owner.isAtPosition() && isKeyedDelete(row));
                boolean isReplaced = replaces ? !replaced.add(key) : replaced.contains(key);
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
        int depth = parts.foreignKeys().rankOf(table);
        if (!isKeyedDelete(row)) {
            return depth;
        }
        return parts.foreignKeys().isParent(table) ? NO_RANK - depth : 0;
    }

    private boolean isKeyedDelete(SinkRow row) {
        return isNetted(row) && row.action() == SinkRow.Action.DELETE && !row.deletesByValues();
    }

    private boolean isLateDelete(SinkRow row) {
        return replacesByKey
                && row.action() == SinkRow.Action.DELETE
                && !row.deletesByValues()
                && parts.foreignKeys().isParent(row.target().table());
    }

    private List<SinkRow> bySpelling(List<SinkRow> rows) {
        return withLateDeletes.isEmpty()
                ? rows
                : NetChanges.bySpelling(
                        rows,
                        row -> withLateDeletes.contains(row.target().table())
                                && lastTargets.containsKey(row.target().table()));
    }

    /** Writes rows, and returns whether the database has refused any. It halves refused rows until each of those is alone. */
    private boolean writeHalving(List<Change> changes, List<Change> later) {
        Refusal refusal = changes.isEmpty()
                ? null
                : attempt(bySpelling(changes.stream().map(Change::row).toList()));
        if (refusal == null) {
            // Repeat these successful upserts in a later round if their table has deletes still to come. Two record
            // keys may map to one key in the table, so a delete with another record key could remove an upserted row.
            changes.stream()
                    .filter(change -> change.row.action() == SinkRow.Action.UPSERT
                            && before.parentsWithDeletes.contains(
                                    change.row.target().table()))
                    .filter(change -> !isLeftOut(change.item.record()))
                    .forEach(later::add);
        } else if (changes.size() > 1) {
            parts.database().contact().onLongWork(this);
            boolean isInFirstHalf = writeHalving(changes.subList(0, changes.size() / 2), later);
            boolean isInSecondHalf = writeHalving(changes.subList(changes.size() / 2, changes.size()), later);
            if (needsTrials && !isInFirstHalf && !isInSecondHalf) {
                // The trial of one half does not see the rows of the other.
                throw new GivenUpException("two rows conflict, and the database has no savepoints", true);
            }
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
        return refusal != null;
    }

    /**
     * Writes rows in the step's transaction, under a savepoint, and returns the refusal or null. In a database without savepoints, a refusal ends that
     * transaction. Later calls then write their rows in trial transactions, which are rolled back, and only serve to find the other rows that the database
     * refuses.
     */
    private @Nullable Refusal attempt(List<SinkRow> rows) {
        LongTransaction transaction = writer.transaction();
        Transactions.Scope scope =
                needsTrials ? parts.transactions()::startTrial : work -> transaction.start(work, true);
        Refusal refusal = parts.transactions().run(handle -> {}, rows, false, scope);
        needsTrials = !transaction.isOpen();
        return refusal;
    }

    /** Returns whether a later round should retry a refused row, and if so, tries to remove the conflict. Throws if the step must be split or retried. */
    private boolean mayPassLater(SinkRow row, Refusal refusal) {
        if (!refusal.byForeignKey() && !refusal.byUniqueKey()) {
            return false;
        }
        if (!owner.isAtPosition() && (refusal.byForeignKey() || !replacesByKey || futileRounds >= FUTILE_ROUNDS_MAX)) {
            // Split the step, which helps with both kinds of refusal. The rows of a split step can wait for a parent
            // that comes in a later batch. And the smaller steps write the rows in the source's order, in which a
            // unique value may be free before another row takes it.
            if (!refusal.byForeignKey()) {
                parts.rows().suspendConstraints(row, refusal);
            }
            throw new GivenUpException("a key refuses a row", true);
        }
        if (needsTrials || (!replacesByKey && refusal.byForeignKey())) {
            throw new GivenUpException(
                    "a key refuses a row, and "
                            + (needsTrials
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

    /**
     * Returns whether a table with postponed deletes has a refused row's key in another spelling, such as 'a' for 'A'. If so, it adds an update of the stored
     * key to {@link #respellings}, unless that map is full.
     */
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

    /**
     * Returns whether the whole step should retry without limit when a row's parent is missing, until the user corrects the source or the table. That is so if
     * the worker tolerates no bad records, and the parent can't come from elsewhere. The parent can't come from elsewhere if all of the task's topics have
     * positions, and this sink writes all parent and child tables of the step's tables.
     */
    boolean awaitsParents() {
        boolean writesAllTables = tables.stream()
                .flatMap(table -> parts.foreignKeys().of(table).stream())
                .flatMap(key -> Stream.of(key.parent(), key.child()))
                .allMatch(parts.database().terms()::hasTopic);
        return parts.badRecords().failTheTask() && !step.hasPlainInput() && writesAllTables;
    }

    /**
     * Returns whether one more round without progress reaches {@link #FUTILE_ROUNDS_MAX}. In earlier rounds, interim rows change the columns of unique indexes.
     * In this last try, they change all columns that may get a temporary value. The reason is that the catalog does not name the columns of an index on an
     * expression, such as {@code lower(mail)}.
     */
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
