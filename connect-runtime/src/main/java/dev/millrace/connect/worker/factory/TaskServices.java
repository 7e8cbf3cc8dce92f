package dev.millrace.connect.worker.factory;

import dev.millrace.connect.health.HealthMetrics;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.TopicsInUse;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.task.error.ErrorLog;
import dev.millrace.connect.task.error.ErrorPolicy;
import dev.millrace.connect.task.error.ErrorReporter;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.connect.worker.supervision.TaskThread;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;

/** The worker's services that source and sink tasks both get. A task closes the resources in its list {@code held}. */
record TaskServices(
        WorkerConfig config,
        Clients clients,
        Admin admin,
        WorkerStorage storage,
        Metrics metrics,
        InstantSource clock) {

    static <T extends AutoCloseable> T held(List<AutoCloseable> held, T resource) {
        held.add(resource);
        return resource;
    }

    /** Returns a list with the log of errors, if that is wanted. The caller may add to it. */
    static List<ErrorReporter> reporters(ErrorPolicy policy) {
        List<ErrorReporter> reporters = new ArrayList<>();
        if (policy.logErrors()) {
            reporters.add(new ErrorLog(policy.logMessages()));
        }
        return reporters;
    }

    static void closeAfter(WorkerTask workerTask, RuntimeException failure) {
        try {
            workerTask.close(true);
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    Admin adminFor(Clients.Owner owner, List<AutoCloseable> held) {
        return Clients.overridesAdmin(owner.config()) ? held(held, clients.admin(owner)) : admin;
    }

    TopicsInUse topicsInUse(TaskId task) {
        if (!config.topicTracking()) {
            return topic -> {};
        }
        Set<String> noted = new HashSet<>();
        return topic -> {
            if (noted.add(topic) && !storage.statuses().usesTopic(task.connector(), topic)) {
                storage.statuses().putTopic(storage.log(), task, topic, clock.millis());
            }
        };
    }

    PluginMetrics pluginMetrics(TaskThread thread, List<AutoCloseable> held) {
        TaskId task = thread.id();
        var own = new PluginMetricsImpl(
                metrics, Map.of("connector", task.connector(), "task", Integer.toString(task.task())));
        return new HealthMetrics(held(held, own), thread.counters().vitals());
    }
}
