package dev.millrace.connect.task.source;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.TransactionContext;

/** Collects a connector's requests for commits and aborts. Thread-safe, since connectors may use threads of their own. */
public final class TransactionRequests implements TransactionContext {

    private final Set<SourceRecord> commitAfter = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<SourceRecord> abortAfter = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean commitBatch;
    private boolean abortBatch;

    enum Request {
        NONE,
        COMMIT,
        ABORT
    }

    @Override
    public synchronized void commitTransaction() {
        commitBatch = true;
    }

    @Override
    public synchronized void commitTransaction(SourceRecord record) {
        commitAfter.add(Objects.requireNonNull(record, "Which record to commit after must be said"));
    }

    @Override
    public synchronized void abortTransaction() {
        abortBatch = true;
    }

    @Override
    public synchronized void abortTransaction(SourceRecord record) {
        abortAfter.add(Objects.requireNonNull(record, "Which record to abort after must be said"));
    }

    /** Returns the request for this record. An abort wins over a commit. */
    synchronized Request takeAfter(SourceRecord record) {
        boolean commit = commitAfter.remove(record);
        boolean abort = abortAfter.remove(record);
        return request(commit, abort);
    }

    /** Returns the request for the end of the batch. */
    synchronized Request takeAfterBatch() {
        boolean commit = commitBatch;
        boolean abort = abortBatch;
        commitBatch = false;
        abortBatch = false;
        return request(commit, abort);
    }

    private static Request request(boolean commit, boolean abort) {
        return abort ? Request.ABORT : commit ? Request.COMMIT : Request.NONE;
    }
}
