package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.task.WorkerTask;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A task with the resources that have to be closed after it. */
public record TaskWithResources(WorkerTask task, List<AutoCloseable> held) implements WorkerTask {

    private static final Logger LOG = LoggerFactory.getLogger(TaskWithResources.class);

    @Override
    public long step(long nowMs, boolean pause) {
        return task.step(nowMs, pause);
    }

    @Override
    public boolean isPausing() {
        return task.isPausing();
    }

    @Override
    public void wake() {
        task.wake();
    }

    @Override
    public void close(boolean failed) {
        try {
            task.close(failed);
        } finally {
            closeAll(held);
        }
    }

    /** Closes all resources in reverse order, and logs failures. */
    public static void closeAll(List<AutoCloseable> held) {
        for (int i = held.size() - 1; i >= 0; i--) {
            try {
                held.get(i).close();
            } catch (Exception e) {
                LOG.warn("{} does not close", held.get(i).getClass().getName(), e);
            }
        }
    }
}
