package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.sink.offset.Partitions;
import dev.millrace.connector.jdbc.sink.offset.Progress;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.Item;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRows;
import dev.millrace.connector.jdbc.sink.write.RowPreparer.TablesChangedException;
import dev.millrace.connector.jdbc.sink.write.Transactions.Refusal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one batch that the worker has delivered outside a step. The batch becomes one step (one transaction) if the database accepts all its rows. Otherwise
 * it becomes a series of smaller steps.
 *
 * <ul>
 *   <li>A batch with changes from a mirror, or with a query's deletes, should be committed as a whole. So it goes to {@link StepAttempts} first, which finds
 *       bad rows without committing a part of the batch. While the task has waiting rows, the batch does not go there.
 *   <li>If the database refuses a row, the step is halved again and again until that row is alone. The row's record is then a bad record.
 *   <li>If a foreign key refuses a row, the rows of that step join the {@link WaitingRows}, and are tried again later.
 *   <li>If a record needs its table altered, the step ends before that record.
 * </ul>
 *
 * Task's thread only.
 */
final class BatchSteps {

    /** Ends an attempt when the rows that must wait exceed their memory limit. The first of them have joined the waiting rows, and the others have not. */
    private static final class CrowdedException extends RuntimeException {
        private CrowdedException() {
            super("many rows wait", null, false, false);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(BatchSteps.class);
    private static final int MOVED_MAX = 3;

    private final SinkParts parts;
    private final StepWriter writer;
    private final StepAttempts attempts;
    private final WaitingRows waiting;

    /** The records that are written, set aside or waiting since the last {@link #attempt} began. */
    private final Set<SinkRecord> done = Collections.newSetFromMap(new IdentityHashMap<>());

    private HeldStep whole = new HeldStep();

    BatchSteps(SinkParts parts, StepWriter writer, StepAttempts attempts) {
        this.parts = parts;
        this.writer = writer;
        this.attempts = attempts;
        this.waiting = parts.waiting();
    }

    /**
     * Writes a batch, and returns when all its records are committed, waiting, or set aside.
     *
     * @throws JdbiException when the database has failed; some records may have been written
     * @throws ConnectException for a record that can't be written. The records before it are written, unless the batch should be committed as a whole, as the
     *     class comment describes
     */
    void write(List<SinkRecord> batch) {
        int moved = 0;
        for (List<SinkRecord> left = List.copyOf(batch); !left.isEmpty(); ) {
            List<SinkRecord> fresh = parts.partitions().fresh(left, waiting.full());
            done.clear();
            try {
                attempt(fresh);
            } catch (TablesChangedException e) {
                LOG.info("a table has changed and is read again");
                parts.rows().forget();
            } catch (CrowdedException e) {
                LOG.debug("rows left in their topics for lack of memory");
            } catch (SinkOffsets.MovedException e) {
                if (++moved == MOVED_MAX) {
                    throw new ConnectException(
                            e.getMessage() + "; is a connector of the same name running elsewhere?", e);
                }
                parts.partitions().reload();
            }
            parts.badRecords().onCommitted(done);
            left = fresh.stream().filter(record -> !done.contains(record)).toList();
        }
    }

    /**
     * Writes each partition's records, up to its first record that needs a table altered. If there are such records, it then alters the table for the first of
     * them, and throws {@link TablesChangedException} so that the caller goes on with the remaining records.
     */
    private void attempt(List<SinkRecord> records) {
        boolean isWhole = records.stream().anyMatch(parts.rows()::isOfTransaction);
        List<Item> items = new ArrayList<>(records.size());
        List<AlterationException> alterations = new ArrayList<>();
        try {
            parts.rows()
                    .convert(
                            records,
                            false,
                            (_, alteration) -> alterations.add(alteration),
                            (record, error) -> parts.badRecords().refuse(record, error, error),
                            item -> items.add(withoutSkippedRow(item)));
        } catch (ConnectException e) {
            writeHalving(isWhole ? List.of() : items);
            throw e;
        }
        if (isWhole) {
            parts.cascades().checkPart(items);
        }
        if (!isWhole || !waiting.isEmpty() || whole.isSplit()) {
            writeHalving(items);
        } else if (!writeWhole(items)) {
            return;
        }
        if (!alterations.isEmpty()) {
            alterations.getFirst().alter();
            whole = new HeldStep();
            throw new TablesChangedException();
        }
    }

    /** Removes the item's row if an earlier attempt has made its record a dead letter, or has dropped it. The item then only moves the stored offset. */
    private Item withoutSkippedRow(Item item) {
        return parts.badRecords().isSkipped(item.record()) ? new Item(item.record(), null) : item;
    }

    /** Makes one attempt at a step with all records, and returns whether it is committed. */
    private boolean writeWhole(List<Item> items) {
        List<SinkRecord> records = Item.records(items);
        whole.hold(items);
        boolean isCommitted = attempts.write(whole, records, Set.of());
        if (isCommitted) {
            done.addAll(records);
        }
        return isCommitted;
    }

    private void writeHalving(List<Item> items) {
        Refusal refusal = items.isEmpty() ? null : commit(items, false);
        if (refusal == null) {
            return;
        }
        if (refusal.byForeignKey()) {
            letWait(items);
        } else if (items.size() == 1) {
            handleRefused(items.getFirst(), refusal);
        } else {
            parts.rows().checkTables();
            writeHalving(items.subList(0, items.size() / 2));
            writeHalving(items.subList(items.size() / 2, items.size()));
        }
    }

    private void handleRefused(Item item, Refusal refusal) {
        SinkRow row = Objects.requireNonNull(item.row());
        if (refusal.byUniqueKey()
                && waiting.mayFreeValueIn(
                        Progress.partition(item.record()), row.target().table())) {
            letWait(List.of(item));
        } else {
            parts.refuse(item.record(), row, refusal);
            commit(List.of(new Item(item.record(), null)), false);
        }
    }

    private void letWait(List<Item> items) {
        long roomBytes = waiting.bytesPerPartitionMax();
        int count = 0;
        while (count < items.size() && roomBytes >= 0) {
            SinkRow row = items.get(count++).row();
            roomBytes -= row == null ? 0 : row.heapBytes();
        }
        commit(items.subList(0, count), true);
        if (count < items.size()) {
            throw new CrowdedException();
        }
    }

    /**
     * Commits one step for these items: it writes the rows that need not wait, and moves the stored offsets past all items. The other rows then join the
     * waiting rows. Returns the refusal if the database refuses a row; else null.
     */
    private @Nullable Refusal commit(List<Item> items, boolean allWait) {
        List<Item> now = new ArrayList<>(items.size());
        List<Item> later = new ArrayList<>();
        waiting.whileUnchanged(() -> items.forEach(item -> (mustWait(item, allWait) ? later : now).add(item)));
        Partitions.Move move = parts.partitions().move(Item.records(now), Item.records(later));
        Refusal refusal = parts.checkingTables(() -> writer.commit(move, WriteBuffer.of(items), Item.rows(now), false));
        if (refusal == null) {
            later.forEach(item ->
                    waiting.add(Progress.partition(item.record()), item.record(), Objects.requireNonNull(item.row())));
            done.addAll(Item.records(items));
        }
        return refusal;
    }

    /** Returns whether a row must wait. It must not overtake an earlier change of the same row that is waiting. */
    private boolean mustWait(Item item, boolean allWait) {
        SinkRow row = item.row();
        return row != null
                && (allWait || (!waiting.isEmpty() && waiting.hasChangeOf(Progress.partition(item.record()), row)));
    }
}
