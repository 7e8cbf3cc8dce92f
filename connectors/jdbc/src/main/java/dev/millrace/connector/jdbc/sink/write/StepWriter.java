package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.history.Histories;
import dev.millrace.connector.jdbc.sink.offset.Partitions;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.write.Transactions.Refusal;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Writes steps. A step is one database transaction that writes rows together with the offsets of their records. The writer gathers rows in a
 * {@link WriteBuffer} while the database works on the previous buffer. So if the database refuses a row, a later call may be the first to notice it. That call
 * throws a {@link GivenUpException}, and the caller must then call {@link #rollBack}. Task's thread only.
 */
public final class StepWriter {

    /**
     * A write buffer may take a third of the memory limit. One buffer is being written while another is being filled, and the last third is a reserve, since
     * each buffer may exceed its share by one batch.
     */
    private static final int BUFFERS_PER_MEMORY = 3;

    /** The bytes in the write buffers of all tasks in this worker. At {@link #heldBytesMax} or above, tasks send their rows instead of gathering more. */
    private static final AtomicLong HELD_BYTES = new AtomicLong();

    private final SinkParts parts;
    private final JdbcSinkConfig config;
    private final Replacement replacement;
    private final @Nullable Histories histories;
    private final long heldBytesMax;

    private WriteBuffer buffer = new WriteBuffer();

    /** An action that waits for the request that the database is working on, and handles its result; null if no request is running. */
    private @Nullable Runnable running;

    private long runningBytes;

    /** The transaction of a step that needs several requests. */
    private @Nullable LongTransaction transaction;

    private long pingMs;

    /** Returns the work that stores the source's position with the step's rows, or null. */
    private Supplier<@Nullable HandleConsumer<SQLException>> positioning = () -> null;

    public StepWriter(SinkParts parts) {
        this.parts = parts;
        this.config = parts.config();
        this.replacement = parts.replacement();
        this.histories = parts.histories();
        this.heldBytesMax = parts.heldBytesMax();
    }

    /** Returns whether the present step has neither rows nor a transaction. */
    boolean isEmpty() {
        return transaction == null && buffer.isEmpty();
    }

    boolean hasRoomFor(WriteBuffer next) {
        return buffer.isEmpty() || buffer.size() + next.size() <= config.bufferRowsMax(buffer.staysColumnarWith(next));
    }

    void add(WriteBuffer next) {
        buffer.add(next);
        HELD_BYTES.addAndGet(next.heapBytes());
    }

    /** Returns whether the gathered rows should be sent. */
    boolean isFull() {
        return buffer.size() >= config.bufferRowsMax(buffer.isColumnar())
                || buffer.heapBytes() >= heldBytesMax / BUFFERS_PER_MEMORY
                || isMemoryFull();
    }

    boolean isMemoryFull() {
        return HELD_BYTES.get() >= heldBytesMax;
    }

    WriteBuffer take() {
        WriteBuffer taken = buffer;
        buffer = new WriteBuffer();
        HELD_BYTES.addAndGet(-taken.heapBytes());
        return taken;
    }

    /** Sends the gathered rows as a part of the step, whose transaction stays open. */
    void send() {
        WriteBuffer taken = take();
        List<SinkRow> rows = taken.rows(parts.net());
        giveUpIfDeleteIsEarly(taken.hasDeletes() && rows.stream().anyMatch(this::mayDeleteTooEarly));
        start(taken, rows, work -> transaction().start(work, false), Partitions.Move::applied);
    }

    /**
     * Returns whether a row is a delete that is unsafe to send before the rest of the step is known. In a parent table, it could cascade to children that a
     * later row gives another parent. In a table with a key that the user has declared, it could be the first half of an update; see {@link DeclaredKeys}.
     */
    private boolean mayDeleteTooEarly(SinkRow row) {
        return (row.action() == SinkRow.Action.DELETE || row.action() == SinkRow.Action.DELETE_AS_SPELLED)
                && (row.target().hasDeclaredKey()
                        || parts.foreignKeys().isParent(row.target().table()));
    }

    private static void giveUpIfDeleteIsEarly(boolean isDeleteTooEarly) {
        if (isDeleteTooEarly) {
            throw new GivenUpException("a delete must wait for later rows", false);
        }
    }

    /** Starts to commit the gathered rows as a whole step. The next step can be gathered meanwhile. */
    void startCommit(Runnable onCommitted) {
        WriteBuffer taken = take();
        start(taken, taken.rows(parts.net()), parts.database()::startTransaction, move -> {
            move.committed();
            onCommitted.run();
        });
    }

    private void start(
            WriteBuffer taken, List<SinkRow> rows, Transactions.Scope scope, Consumer<Partitions.Move> onDone) {
        await();
        Partitions.Move move = taken.moveIn(parts.partitions());
        BooleanSupplier isAccepted = parts.transactions().start(move.storeWith(taken::addKeysTo), rows, scope);
        running = () -> {
            requireAccepted(isAccepted.getAsBoolean());
            onDone.accept(move);
        };
        runningBytes = taken.heapBytes();
        HELD_BYTES.addAndGet(runningBytes);
        if (runningBytes > heldBytesMax) {
            await(); // A buffer this large leaves no memory to gather the next one.
        }
    }

    private static void requireAccepted(boolean isAccepted) {
        if (!isAccepted) {
            throw new GivenUpException("a row is refused", false);
        }
    }

    /** Waits until the database has finished the last request. */
    void await() {
        Runnable work = running;
        try {
            if (work != null) {
                work.run();
            }
        } finally {
            forgetRunning();
        }
    }

    private void forgetRunning() {
        running = null;
        HELD_BYTES.addAndGet(-runningBytes);
        runningBytes = 0;
    }

    /**
     * Sends the last rows of a step. If the step has no open transaction and no other work, such as deleting old rows, the same request also commits the rows.
     */
    void sendLast() {
        WriteBuffer taken = take();
        List<SinkRow> rows = taken.rows(parts.net());
        giveUpIfDeleteIsEarly(taken.hasDeletes() && parts.net().cascadesBeforeWrite(rows));
        if (transaction != null || replacement.isActive() || (histories != null && histories.renews())) {
            start(taken, rows, work -> transaction().start(work, false), Partitions.Move::applied);
        } else if (!taken.isEmpty()) {
            Partitions.Move move = taken.moveIn(parts.partitions());
            requireAccepted(commit(move, taken, rows, parts.net().hasDeferrableKeys()) == null);
        }
    }

    /**
     * Commits a whole step in one request. Returns the refusal if the database refuses a row; else null.
     *
     * @param rows the rows to write, in their order. The buffer {@code all} may have further rows, such as those that must wait for a parent
     * @param defers whether deferrable keys are checked at the end of the transaction
     */
    @Nullable
    Refusal commit(Partitions.Move move, WriteBuffer all, List<SinkRow> rows, boolean defers) {
        HandleConsumer<SQLException> offsets = move.storeWith(all::addKeysTo);
        HandleConsumer<SQLException> position = positioning.get();
        Refusal refusal = parts.transactions()
                .write(
                        handle -> {
                            offsets.useHandle(handle);
                            store(position, handle);
                        },
                        rows,
                        defers);
        if (refusal == null) {
            move.committed();
        }
        return refusal;
    }

    void setPositioning(Supplier<@Nullable HandleConsumer<SQLException>> ofStep) {
        positioning = ofStep;
    }

    /** If the position is refused, as after the freshness table was dropped, the step starts over and writes its rows without it. */
    private static void store(@Nullable HandleConsumer<SQLException> position, Handle handle) {
        try {
            if (position != null) {
                position.useHandle(handle);
            }
        } catch (SQLException e) {
            throw new GivenUpException("the source's position is refused: " + e.getMessage(), false);
        }
    }

    /** Returns the step's transaction, which begins at the first call. Each call also does the work that must precede rows, such as deleting old rows. */
    LongTransaction transaction() {
        if (transaction == null) {
            transaction = parts.database().begin();
            pingMs = parts.clockMs().getAsLong();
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

    /** Pings the open transaction now and then. Otherwise it could be taken for the idle transaction of a worker that has died, and be rolled back. */
    void keepAlive() {
        long nowMs = parts.clockMs().getAsLong();
        if (transaction != null && config.idleTimeoutMs() > 0 && nowMs - pingMs >= config.idleTimeoutMs() / 4) {
            pingMs = nowMs;
            await();
            running = transaction.start(handle -> handle.execute("SELECT 1"), false)::await;
        }
    }

    /** Commits a step whose rows are all sent. Returns the failure if a deferred check refuses a row; else null. */
    @Nullable
    JdbiException commit() {
        await();
        if (replacement.isActive()) {
            replacement.beforeCommit(transaction());
        }
        if (histories != null && histories.renews()) {
            histories.beforeCommit(transaction());
        }
        HandleConsumer<SQLException> position = transaction == null ? null : positioning.get();
        if (transaction != null && position != null) {
            transaction.start(handle -> store(position, handle), false).await();
        }
        try {
            if (transaction != null) {
                transaction.commit();
            }
        } catch (JdbiException e) {
            if (parts.database().kindOf(e).isOfRecord()) {
                return e;
            }
            throw e;
        }
        end(true);
        return null;
    }

    /** Undoes the open step, and drops the gathered rows. */
    public void rollBack() {
        parts.database().rollBack();
        end(false);
    }

    private void end(boolean isCommitted) {
        parts.partitions().endStep(isCommitted);
        if (histories != null) {
            histories.endStep();
        }
        take();
        forgetRunning();
        transaction = null;
        positioning = () -> null;
    }
}
