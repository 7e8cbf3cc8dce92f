package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.sink.SinkWriter.Item;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.rows.contract.SinkStep;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.end.Trait;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes each step in one transaction with its offsets. The first attempt sends chunks of rows as they come, and gathers the next chunk
 * while the database works. If anything is refused, or a table has to change, the step is rolled back and left to an {@link OrderedStep}.
 * Task's thread only.
 */
final class StepWriter {
    record Parts(
            SinkWriter writer,
            Database database,
            Transactions transactions,
            NetChanges net,
            Partitions partitions,
            BadRecords badRecords,
            CascadeGuard cascades) {}

    /** Ends an attempt. */
    static final class GivenUpException extends RuntimeException {
        private final boolean splits;

        /** @param splits whether the step can only be written in several transactions */
        GivenUpException(String reason, boolean splits) {
            super(reason, null, false, false);
            this.splits = splits;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(StepWriter.class);

    /**
     * Each restart follows a change of a table or of the rows that are set aside. After so many, the task pauses and shows that it is retrying.
     * Those for a source's new key or type don't count, since the next step would repeat them all.
     */
    private static final int RESTARTS_MAX = 20;

    /** A step waits this long for parents from other topics or sinks. Those may be waiting for its own rows. */
    private static final long PARENTS_MS_MAX = 3_000;

    private final Parts parts;
    private final Replacement replacement;
    private final @Nullable Histories histories;
    private final JdbcSinkConfig config;
    private final Sink.Host host;

    private @Nullable SinkStep step;
    private @Nullable OrderedStep ordered;
    private @Nullable LongTransaction transaction;
    private long pingMs;
    private @Nullable Long parentsDueMs;
    private Chunk chunk = new Chunk();

    /** Waits for the chunk that the database works on. */
    private Runnable running = () -> {};

    StepWriter(Parts parts, JdbcSinkConfig config, Sink.Host host) {
        this.parts = parts;
        this.replacement = parts.writer.replacement();
        this.histories = parts.writer.histories();
        this.config = config;
        this.host = host;
    }

    boolean isOpen() {
        return step != null;
    }

    /** Takes a batch, and returns whether its step is committed. After an exception, the step is rolled back. */
    boolean write(SinkStep given, List<SinkRecord> batch, Set<String> completed) {
        if (!given.equals(step)) {
            rollBack();
            if (given.restarts() == 0) {
                forgetLastStep();
            }
            replacement.onAttempt(completed);
            if (histories != null) {
                histories.onAttempt(completed);
            }
            step = given;
            ordered = given.restarts() == 0 ? null : new OrderedStep(given, this, parts, config);
            parts.transactions.setNetted(ordered != null);
        }
        try {
            return take(given, batch);
        } catch (RuntimeException e) {
            rollBack();
            recover(given, e);
            return false;
        }
    }

    /** Discards the preparations for a step that was not committed. */
    void forgetLastStep() {
        if (replacement.isActive()) {
            replacement.reload();
        }
    }

    private void recover(SinkStep failed, RuntimeException cause) {
        boolean splits = cause instanceof GivenUpException e && e.splits;
        if (cause instanceof SinkOffsets.MovedException) {
            parts.partitions.reload();
            // The next attempt skips the records that are written, so it must not replace a table with the rest.
            forgetLastStep();
        } else if (cause instanceof SinkWriter.TablesChangedException
                || (cause instanceof JdbiException e
                        && !parts.database.isTransient(e)
                        && parts.writer.haveTablesChanged())) {
            parts.writer.forget();
        } else if (!(splits || cause instanceof GivenUpException || cause instanceof LongTransaction.EndedException)) {
            throw cause;
        }
        if (splits) {
            failed.split(String.valueOf(cause.getMessage()));
        } else if (failed.restarts() - replacement.followedChanges() >= RESTARTS_MAX) {
            throw new RetriableException(
                    "a transaction has started over " + RESTARTS_MAX + " times, as after deadlocks with other writers");
        } else {
            LOG.debug("a step starts over: reason={}", cause.getMessage());
            failed.restart();
        }
    }

    private boolean take(SinkStep current, List<SinkRecord> batch) {
        if (ordered == null && transaction == null && chunk.isEmpty()) {
            beforeFirstRows(current, batch);
        }
        Chunk added = ordered != null ? Chunk.of(ordered.itemsOf(batch)) : chunkOf(batch);
        if (chunk.isColumnar() && !chunk.staysColumnarWith(added) && chunk.size() >= config.gatheredRowsMax(false)) {
            send(takeChunk(), false);
        }
        chunk.add(added);
        boolean isFull = WriteBehind.HELD_BYTES.addAndGet(added.heapBytes()) >= host.heldBytesMax()
                || (ordered == null
                        && (chunk.size() >= config.gatheredRowsMax(chunk.isColumnar())
                                || chunk.heapBytes() >= host.heldBytesMax() / WriteBehind.TRANSACTIONS_PER_MEMORY));
        boolean isLast = current.isLastBatch();
        if ((isFull || isLast)
                && (ordered == null
                        ? send(takeChunk(), isLast)
                        : ordered.write(takeChunk().items()))) {
            commit();
            return true;
        }
        keepAlive();
        return false;
    }

    private Chunk chunkOf(List<SinkRecord> batch) {
        if (batch instanceof ColumnarSinkRecords && !replacement.isActive() && parts.partitions.continueWith(batch)) {
            SinkRecord first = batch.get(0);
            boolean hasRow = itemsOf(List.of(first)).get(0).row() != null;
            Chunk block = hasRow ? parts.writer.blockOf(batch, first) : null;
            if (block != null) {
                return block;
            }
        }
        return Chunk.of(itemsOf(fresh(batch)));
    }

    private List<Item> itemsOf(List<SinkRecord> records) {
        return parts.writer.itemsOf(records, (record, error) -> {
            throw new GivenUpException("a record makes no row", false);
        });
    }

    /** The tables of a first load are created within its transaction where that works, so that no reader finds them empty. */
    private void beforeFirstRows(SinkStep current, List<SinkRecord> batch) {
        if (current.isOpenEnded()
                && config.dialect().traits(config.connection().url()).contains(Trait.IN_PROCESS)) {
            throw new GivenUpException("the file would be locked while the source is read", false);
        }
        long newPartitions = batch.stream()
                .filter(record -> record.originalKafkaOffset() == 0)
                .count();
        boolean mayBeLoad =
                current.isOpenEnded() || (newPartitions > 0 && newPartitions <= LongTransaction.NEW_TABLES_MAX);
        if (mayBeLoad && config.dialect().altersInTransactions() && !replacement.isActive()) {
            parts.database.createTablesIn(transaction());
            parts.database.ifRolledBack(parts.writer::forget);
        }
    }

    /** Returns the records that the database lacks. They may show that a mark is stale. */
    List<SinkRecord> fresh(List<SinkRecord> batch) {
        if (!parts.partitions.areRegular(batch)) {
            throw new GivenUpException(
                    "earlier rows wait for their parents, or a new topic is compared with its table", true);
        }
        List<SinkRecord> fresh = parts.partitions.fresh(batch, Set.of());
        if (fresh.size() < batch.size() && !parts.partitions.areRegular(batch)) {
            throw new GivenUpException("a topic begins again", false);
        }
        return fresh;
    }

    private Chunk takeChunk() {
        Chunk taken = chunk;
        chunk = new Chunk();
        WriteBehind.HELD_BYTES.addAndGet(-taken.heapBytes());
        return taken;
    }

    /** Sends a chunk of the first attempt, and returns whether it was the last. */
    private boolean send(Chunk taken, boolean isLast) {
        List<SinkRow> rows = taken.rows(parts.net);
        if (taken.hasDeletes()
                && (isLast ? parts.net.cascadesBeforeWrite(rows) : rows.stream().anyMatch(this::mayDeleteTooEarly))) {
            throw new GivenUpException("a delete must wait for later rows", false);
        }
        running.run();
        Partitions.Move move = parts.partitions.movePast(taken);
        HandleConsumer<SQLException> offsets = move.storeWith(taken::addKeysTo);
        BooleanSupplier isTaken =
                isLast && transaction == null && !replacement.isActive() && (histories == null || !histories.renews())
                        ? () -> taken.isEmpty()
                                || parts.transactions.write(offsets, rows, parts.net.hasDeferrableKeys()) == null
                        : parts.transactions.start(
                                offsets, rows, work -> transaction().start(work, false));
        running = () -> {
            if (!isTaken.getAsBoolean()) {
                throw new GivenUpException("a row is refused", false);
            }
            move.applied();
        };
        return isLast;
    }

    /** Such a delete could cascade to children that get another parent, or be the first half of an update. */
    private boolean mayDeleteTooEarly(SinkRow row) {
        return (row.action() == SinkRow.Action.DELETE || row.action() == SinkRow.Action.DELETE_AS_SPELLED)
                && (row.target().hasDeclaredKey()
                        || parts.net.isParent(row.target().table()));
    }

    /** Returns the step's transaction, which begins at the first call. */
    LongTransaction transaction() {
        if (transaction == null) {
            transaction = parts.database.begin();
            pingMs = host.clockMs().getAsLong();
            String deferral = config.dialect().deferChecks();
            if (deferral != null) {
                transaction.start(handle -> handle.execute(deferral), false).await();
            }
        }
        replacement.deleteDue(transaction, false);
        if (histories != null) {
            histories.beforeRows(transaction);
        }
        return transaction;
    }

    /** Keeps the database from taking the transaction for that of a lost worker. */
    void keepAlive() {
        long nowMs = host.clockMs().getAsLong();
        if (transaction != null && config.idleTimeoutMs() > 0 && nowMs - pingMs >= config.idleTimeoutMs() / 4) {
            pingMs = nowMs;
            running.run();
            running = transaction.start(handle -> handle.execute("SELECT 1"), false)::await;
        }
    }

    private void commit() {
        running.run();
        if (replacement.isActive()) {
            replacement.beforeCommit(transaction());
        }
        if (histories != null && histories.renews()) {
            histories.beforeCommit(transaction());
        }
        try {
            if (transaction != null) {
                transaction.commit();
                parts.database.createTablesIn(null);
            }
        } catch (JdbiException e) {
            if (!parts.database.kindOf(e).isOfRecord()) {
                throw e;
            }
            if (ordered != null && ordered.awaitsParents()) {
                throw parts.badRecords.awaitCorrection(parts.database.explain(e), parts.database.shown(e));
            }
            throw ordered == null ? new GivenUpException("a deferred check has failed", false) : awaitParents();
        }
        parentsDueMs = null;
        parts.badRecords.endStep();
        end(true);
        if (replacement.isActive()) {
            replacement.afterCommit();
        }
    }

    /** Returns the end of an attempt in which a key refuses a row that other topics or sinks may make valid. */
    RuntimeException awaitParents() {
        long nowMs = host.clockMs().getAsLong();
        parentsDueMs = parentsDueMs == null ? nowMs + PARENTS_MS_MAX : parentsDueMs;
        return nowMs < parentsDueMs
                ? new RetriableException("a row waits for its parent")
                : new GivenUpException("a foreign key or a deferred check refuses a row at its end", true);
    }

    /** Undoes the open step, if there is one. */
    void rollBack() {
        if (step != null) {
            parts.database.rollBack();
            end(false);
        }
    }

    private void end(boolean isCommitted) {
        parts.partitions.endStep(isCommitted);
        if (histories != null) {
            histories.endStep();
        }
        parts.transactions.setNetted(false);
        takeChunk();
        step = null;
        ordered = null;
        transaction = null;
        running = () -> {};
    }
}
