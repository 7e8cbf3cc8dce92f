package dev.millrace.connect.task;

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
        this.wantsRecords = overrides(task, "commitRecord", SourceRecord.class, RecordMetadata.class);
    }

    private static boolean overrides(SourceTask task, String method, Class<?>... parameters) {
        try {
            return task.getClass().getMethod(method, parameters).getDeclaringClass() != SourceTask.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns whether the task has a commit method of its own. */
    public boolean areUsed() {
        return wantsRecords || overrides(task, "commit");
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
