package dev.millrace.connect.worker.job;

import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.task.CatchUpWatch;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when an instance of a job has caught up.
 *
 * @param writersAreBehind whether a source or job upstream has yet to catch up
 * @param topics lists the topics of the cluster
 */
public record JobCatchUp(
        AbstractJobTask task, BooleanSupplier writersAreBehind, Supplier<Set<String>> topics, CatchUpWatch watch) {
    private static final Logger LOG = LoggerFactory.getLogger(JobCatchUp.class);

    /** Takes a step, and returns whether the instance is at its last work. */
    boolean step() {
        if (watch.hasCaughtUp() || writersAreBehind.getAsBoolean()) {
            return false;
        }
        if (lacksInput() || task.drain()) {
            watch.onEnd();
        }
        return true;
    }

    /** A writer without records creates no topic, so the job can't start and has no results to wait for. */
    private boolean lacksInput() {
        List<String> missing = task.figures().missingTopics();
        try {
            return !missing.isEmpty() && !topics.get().containsAll(missing);
        } catch (ConnectException e) {
            LOG.warn("The topics of a job are not known, will try again: error={}", e.getMessage());
            return false;
        }
    }
}
