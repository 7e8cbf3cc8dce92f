package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.database.NewTables;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.rows.contract.SinkStep;
import dev.millrace.rows.contract.end.Trait;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads a step through its attempts. The first attempt streams the rows to the {@link StepWriter} as they come. If the database refuses a row, or a table has
 * to change, the step is rolled back and starts over as an {@link OrderedStep}. If no order of the rows helps, the step is split: its records are delivered
 * again, and {@link BatchSteps} writes them in smaller transactions. Task's thread only.
 */
public final class StepAttempts {

    private static final Logger LOG = LoggerFactory.getLogger(StepAttempts.class);

    /**
     * The most restarts of a step before the task pauses and shows that it is retrying. A step restarts, for example, when a table changes or a row is set
     * aside.
     *
     * <p>Restarts that adapt a table to a source's new key or type don't count. The step repeats those restarts after each pause, so a step with more of them
     * than this limit would pause again and again, and not end.
     */
    private static final int RESTARTS_MAX = 20;

    /** A step waits at most this long for parent rows from other topics or sinks, since those may in turn be waiting for this step's rows. */
    private static final long PARENTS_MS_MAX = 3_000;

    private final SinkParts parts;
    private final StepWriter writer;
    private final Replacement replacement;
    private final Function<Set<String>, @Nullable HandleConsumer<SQLException>> positioning;

    private @Nullable SinkStep step;
    private @Nullable OrderedStep ordered;
    private @Nullable Long parentsDueMs;

    /**
     * Whether this attempt has altered a table that it has created in its own transaction. A rollback drops that table, so the next attempt must discard what
     * {@link Replacement} has noted about the alteration.
     */
    private boolean hasAlteredNewTable;

    /**
     * Whether the next step must skip the streaming attempt, and go straight to an {@link OrderedStep}. It is set when an attempt is given up, and cleared when
     * the step is committed or split. Until then, the worker may deliver the same records in a new step, and streaming them would fail in the same way.
     */
    private boolean needsOrder;

    /** @param positioning returns the work that stores the source's position for the tables of some topics, or null */
    public StepAttempts(
            SinkParts parts,
            StepWriter writer,
            Function<Set<String>, @Nullable HandleConsumer<SQLException>> positioning) {
        this.positioning = positioning;
        this.parts = parts;
        this.writer = writer;
        this.replacement = parts.replacement();
    }

    public boolean isOpen() {
        return step != null;
    }

    /** Returns whether the open step ends at a position. The worker's steps do, and a {@link HeldStep} does not. */
    boolean isAtPosition() {
        return !(step instanceof HeldStep);
    }

    /** Writes a batch of a step, and returns whether the step is committed. After an exception, the step is rolled back. */
    public boolean write(SinkStep given, List<SinkRecord> batch, Set<String> completed) {
        if (!given.equals(step)) {
            begin(given, completed);
        }
        if (ordered == null && isAtPosition() && (needsOrder || wouldLockFile(given))) {
            rollBack();
            given.restart();
            return false;
        }
        try {
            if (given.isLastBatch() && isAtPosition()) {
                writer.setPositioning(() -> positioning.apply(union(given.topics(), completed)));
            }
            boolean isComplete = ordered == null ? stream(given, batch) : order(ordered, given, batch);
            if (isComplete) {
                commit();
            } else {
                writer.keepAlive();
            }
            return isComplete;
        } catch (RuntimeException e) {
            rollBack();
            recover(given, e);
            return false;
        }
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
    }

    /**
     * Returns whether streaming this step would lock the file of an embedded database for an unknown time. That is so if the source is still producing the
     * step's records, since the transaction would stay open until the source has finished.
     */
    private boolean wouldLockFile(SinkStep given) {
        JdbcSinkConfig config = parts.config();
        return given.isOpenEnded()
                && config.dialect().traits(config.connection().url()).contains(Trait.IN_PROCESS);
    }

    private void begin(SinkStep given, Set<String> completed) {
        rollBack();
        if (given.restarts() == 0 || hasAlteredNewTable) {
            replacement.discard();
        }
        hasAlteredNewTable = false;
        replacement.onAttempt(completed);
        Optional.ofNullable(parts.histories()).ifPresent(histories -> histories.onAttempt(completed));
        step = given;
        ordered = given.restarts() == 0 ? null : new OrderedStep(given, this, writer, parts);
        parts.transactions().setNetted(ordered != null);
    }

    /** Streams a batch of the first attempt to the writer, and returns whether it was the step's last. */
    private boolean stream(SinkStep current, List<SinkRecord> batch) {
        if (writer.isEmpty() && isAtPosition()) {
            beforeFirstRows(current, batch);
        }
        WriteBuffer rows = bufferOf(batch);
        if (!writer.hasRoomFor(rows)) {
            writer.send();
        }
        writer.add(rows);
        if (current.isLastBatch()) {
            writer.sendLast();
        } else if (writer.isFull()) {
            writer.send();
        }
        return current.isLastBatch();
    }

    /**
     * Lets a step that may be a first load create its tables within its transaction, so that readers don't see the new tables while they are empty. This needs
     * a database with transactional DDL, and a step that is not replacing rows. A step creates at most {@link NewTables#COUNT_MAX} tables in this way.
     */
    private void beforeFirstRows(SinkStep current, List<SinkRecord> batch) {
        long newPartitions = batch.stream()
                .filter(record -> record.originalKafkaOffset() == 0)
                .count();
        boolean mayBeLoad = current.isOpenEnded() || (newPartitions > 0 && newPartitions <= NewTables.COUNT_MAX);
        if (mayBeLoad && parts.config().dialect().altersInTransactions() && !replacement.isActive()) {
            parts.database().newTables().createIn(writer.transaction());
            parts.database().newTables().ifRolledBack(parts.rows()::forget);
        }
    }

    private WriteBuffer bufferOf(List<SinkRecord> batch) {
        List<SinkRecord> fresh = parts.partitions().continueWith(batch) ? batch : fresh(batch);
        try {
            return parts.rows().bufferOf(fresh, isAtPosition());
        } catch (RowException | AlterationException e) {
            // Send the buffered rows first. They were made for the tables as they are now, which may change below.
            if (!writer.isEmpty()) {
                writer.send();
                writer.await();
            }
            return WriteBuffer.of(parts.rows().prepare(fresh, isAtPosition(), this::alterNewTable, (record, error) -> {
                throw new GivenUpException("a record makes no row", false);
            }));
        }
    }

    /**
     * Handles a record that needs its table altered during the first attempt, and always throws. If this transaction has created the table, and the topic has
     * one partition, the table is altered right here, so that a first load need not start over.
     *
     * <p>In any other case the step restarts. Altering an older table in the open transaction would lock out its readers. With several partitions, records from
     * before the change could still come after the alteration.
     */
    private void alterNewTable(SinkRecord record, AlterationException alteration) {
        String topic = record.originalTopic();
        if (parts.database().newTables().hasTableOf(topic) && parts.partitions().hasOnePartitionOf(topic)) {
            int before = replacement.followedChanges();
            hasAlteredNewTable = true;
            if (replacement.follow(record, alteration) && replacement.followedChanges() > before) {
                throw new RowPreparer.TablesChangedException();
            }
        }
        throw new GivenUpException("a table must be altered", false);
    }

    /**
     * Returns the records of a batch that are not written yet. Gives the attempt up if one of the batch's partitions has waiting rows or a stale stored offset.
     * If any records count as written, it repeats that check, since those records may reveal that the stored offset belongs to an earlier topic of the same
     * name.
     */
    List<SinkRecord> fresh(List<SinkRecord> batch) {
        if (!parts.partitions().areRegular(batch)) {
            throw new GivenUpException(
                    "earlier rows wait for their parents, or a new topic is compared with its table", true);
        }
        List<SinkRecord> fresh = parts.partitions().fresh(batch, Set.of());
        if (fresh.size() < batch.size() && !parts.partitions().areRegular(batch)) {
            throw new GivenUpException("a topic begins again", false);
        }
        return fresh;
    }

    /**
     * Buffers a batch for an {@link OrderedStep}, and returns whether all rows of the step are sent. The buffer is written when the memory is full, or when the
     * worker has delivered the last batch of a pass over the step's records.
     *
     * <p>The usual limit on a buffer's number of rows does not apply here. If the whole step fits into one buffer, the worker need not deliver the records
     * again for each round.
     */
    private boolean order(OrderedStep attempt, SinkStep current, List<SinkRecord> batch) {
        writer.add(WriteBuffer.of(attempt.itemsOf(batch)));
        return (writer.isMemoryFull() || current.isLastBatch())
                && attempt.write(writer.take().items());
    }

    private void commit() {
        JdbiException refusal = writer.commit();
        if (refusal != null) {
            if (ordered != null && ordered.awaitsParents()) {
                Database database = parts.database();
                throw parts.badRecords().awaitCorrection(database.explain(refusal), database.shown(refusal));
            }
            throw ordered == null ? new GivenUpException("a deferred check has failed", false) : awaitParents();
        }
        if (isAtPosition()) {
            parentsDueMs = null;
            needsOrder = false;
            parts.badRecords().endStep();
        }
        end();
        if (replacement.isActive()) {
            replacement.afterCommit();
        }
    }

    /**
     * Returns the exception to throw for a row whose missing parent may still come from another topic or sink. For a few seconds, the exception makes the task
     * retry. After that, or if the step does not end at a position, the exception splits the step.
     */
    RuntimeException awaitParents() {
        if (isAtPosition()) {
            long nowMs = parts.clockMs().getAsLong();
            parentsDueMs = parentsDueMs == null ? nowMs + PARENTS_MS_MAX : parentsDueMs;
            if (nowMs < parentsDueMs) {
                return new RetriableException("a row waits for its parent");
            }
        }
        return new GivenUpException("a foreign key or a deferred check refuses a row at its end", true);
    }

    /** Restarts or splits a step that was rolled back. Throws the cause if neither can help. */
    private void recover(SinkStep failed, RuntimeException cause) {
        if (cause instanceof SinkOffsets.MovedException) {
            parts.partitions().reload();
            // Another task has written some of the step's records, and the next attempt will skip those. So discard any
            // staging table, which would otherwise replace its table with only the remaining rows.
            replacement.discard();
        } else if (cause instanceof RowPreparer.TablesChangedException
                || (cause instanceof JdbiException e
                        && !parts.database().isTransient(e)
                        && parts.rows().haveTablesChanged())) {
            parts.rows().forget();
        } else if (!(cause instanceof GivenUpException || cause instanceof LongTransaction.EndedException)) {
            throw cause;
        }
        boolean splits = cause instanceof GivenUpException e && e.splits && !hasAlteredNewTable;
        if (!(failed instanceof HeldStep)) {
            needsOrder = !splits && (needsOrder || cause instanceof GivenUpException);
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

    /** Undoes the open step, if there is one. */
    public void rollBack() {
        if (step != null) {
            writer.rollBack();
            end();
        }
    }

    private void end() {
        parts.transactions().setNetted(false);
        step = null;
        ordered = null;
    }
}
