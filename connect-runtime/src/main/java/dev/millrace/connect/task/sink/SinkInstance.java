package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.Outages;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the current instance of a connector's sink task. Task's thread only. */
final class SinkInstance {

    private static final Logger LOG = LoggerFactory.getLogger(SinkInstance.class);

    private final SinkTaskSettings settings;
    private final SinkContext context;
    private SinkTask task;

    SinkInstance(SinkTaskSettings settings, SinkContext context) {
        this.settings = settings;
        this.context = context;
        this.task = settings.task();
    }

    SinkTask task() {
        return task;
    }

    void start() {
        settings.counters().vitals().observe(task);
        task.initialize(context);
        task.start(settings.config());
    }

    /**
     * Replaces an instance that has thrown. Kafka Connect never writes to such an instance again, so connectors leave it
     * with a broken transaction, a stored error, or the bad record in a buffer.
     */
    void replace(Set<TopicPartition> partitions) {
        SinkTask next = settings.recovery().instances().get();
        end(() -> task.close(partitions));
        end(task::stop);
        context.instanceStopped();
        task = next;
        try {
            start();
            task.open(partitions);
        } catch (RetriableException e) {
            throw new ConnectException("The task does not start after a failed write: " + Failures.reason(e), e);
        }
    }

    private void end(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            LOG.warn("The failed instance also fails to stop: task={} error={}", settings.id(), e.toString());
        }
    }

    /** Returns whether a failed write may be the fault of a record that the worker has to find. */
    boolean mayBlameRecord(Exception error) {
        return switch (settings.recovery().search()) {
            case NEVER -> false;
            case UNLESS_CONNECTOR_REPORTS -> !context.isReporterTaken() && !Outages.explain(error);
            case ALWAYS -> !Outages.explain(error);
        };
    }

    /** Counts a failed write, and returns the error that fails the task. */
    ConnectException failure(Exception error) {
        Problem reason = Failures.problem(error);
        settings.counters().fail(reason);
        return new ConnectException(reason.toString(), error);
    }
}
