package dev.millrace.connect.task.source;

import dev.millrace.rows.contract.TableSourceTask;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the commit methods of a source task. Errors there don't fail the task, because the records are written already. */
public final class CommitHooks {

    private static final Logger LOG = LoggerFactory.getLogger(CommitHooks.class);

    private final SourceTask task;
    private final boolean wantsRecords;

    CommitHooks(SourceTask task) {
        this.task = task;
        this.wantsRecords = uses(task, "commitRecord", SourceRecord.class, RecordMetadata.class);
    }

    /** Connect's API has no way to ask, so a task without the contract uses the methods that it overrides. */
    private static boolean uses(SourceTask task, String method, Class<?>... parameters) {
        if (task instanceof TableSourceTask declared) {
            return declared.wantsCommits();
        }
        try {
            return task.getClass().getMethod(method, parameters).getDeclaringClass() != SourceTask.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns whether the task has a commit method of its own. */
    public boolean areUsed() {
        return wantsRecords || uses(task, "commit");
    }

    /** Returns whether the task needs its records after they are written. */
    boolean wantsRecords() {
        return wantsRecords;
    }

    /**
     * Reports a record to the task.
     *
     * @param metadata null for a record that was not written
     */
    void recordCommitted(SourceRecord record, @Nullable RecordMetadata metadata) {
        if (!wantsRecords) {
            return;
        }
        try {
            task.commitRecord(record, metadata);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("{}.commitRecord failed", task.getClass().getName(), e);
        }
    }

    void offsetsCommitted() {
        try {
            task.commit();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted in " + task.getClass().getName() + ".commit", e);
        } catch (RuntimeException e) {
            LOG.error("{}.commit failed", task.getClass().getName(), e);
        }
    }
}
