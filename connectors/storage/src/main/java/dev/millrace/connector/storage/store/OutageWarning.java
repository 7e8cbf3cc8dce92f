package dev.millrace.connector.storage.store;

import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a task's first outage, so that runs and the console show why it waits. They keep few warnings, so later outages are
 * only in the worker's log. One thread.
 */
public final class OutageWarning {

    private static final Logger LOG = LoggerFactory.getLogger(OutageWarning.class);

    private boolean hasWarned;

    public void onFailure(ConnectException failure) {
        if (failure instanceof RetriableException && !hasWarned) {
            LOG.warn("Records have had to wait, and the task retries by itself: {}", failure.getMessage());
            hasWarned = true;
        }
    }
}
