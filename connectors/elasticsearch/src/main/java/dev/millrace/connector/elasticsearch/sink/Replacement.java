package dev.millrace.connector.elasticsearch.sink;

import dev.millrace.rows.contract.TableSinkContext;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes {@link RetiredDocuments} once their topics are complete, a page before each batch. Task's thread only. */
final class Replacement {
    private static final Logger LOG = LoggerFactory.getLogger(Replacement.class);
    private static final long LOOK_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    private final RetiredDocuments retired;
    private final SinkTaskContext context;
    private final TableSinkContext worker;
    private final BooleanSupplier awaitsWritten;
    private final Queue<String> complete = new ArrayDeque<>();
    private boolean needsLook;
    private long lookAtNs = System.nanoTime();

    /** @param awaitsWritten waits a while for the documents so far, and returns whether all are written */
    Replacement(RetiredDocuments retired, SinkTaskContext context, BooleanSupplier awaitsWritten) {
        this.retired = retired;
        this.context = context;
        this.worker = TableSinkContext.of(context);
        this.awaitsWritten = awaitsWritten;
    }

    /** Only Millrace's workers retire documents. */
    void onAssigned() {
        needsLook = context instanceof TableSinkContext;
        complete.clear();
    }

    /** @throws RetriableException when the cluster does not take the deletes */
    void advance() {
        if (needsLook && System.nanoTime() - lookAtNs >= 0) {
            look();
        }
        worker.completed().stream().filter(topic -> !complete.contains(topic)).forEach(complete::add);
        if (!complete.isEmpty() && awaitsWritten.getAsBoolean()) {
            deletePage();
            context.timeout(0);
        }
    }

    /** @throws RetriableException while old documents are left */
    void finish() {
        if (!complete.isEmpty() && !awaitsWritten.getAsBoolean()) {
            throw new RetriableException("old documents stay until the new ones are written");
        }
        while (!complete.isEmpty()) {
            deletePage();
        }
    }

    /** An outage is left to the senders, which count its retries. */
    private void look() {
        try {
            Set<String> topics = retired.topics();
            needsLook = false;
            if (!worker.replace(topics)) {
                complete.addAll(topics);
            }
        } catch (IOException e) {
            lookAtNs = System.nanoTime() + LOOK_PAUSE_NS;
            LOG.info("The list of old documents is read later: error={}", e.toString());
        }
    }

    private void deletePage() {
        try {
            if (!retired.deletePage(complete.element())) {
                complete.remove();
            }
        } catch (IOException e) {
            throw new RetriableException(
                    "the old documents of " + complete.element() + " can't be deleted: " + e.getMessage(), e);
        }
    }
}
