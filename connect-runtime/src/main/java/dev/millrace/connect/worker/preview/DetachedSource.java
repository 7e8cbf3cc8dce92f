package dev.millrace.connect.worker.preview;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.task.source.SourceContext;
import dev.millrace.connect.task.source.SourceInstance;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.supervision.TaskWithResources;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.TableSourceTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** A source that runs outside the plan. Its commit methods are never called. One thread. */
public final class DetachedSource implements AutoCloseable {

    private final ConfiguredPlugins plugins;
    private final Plugin plugin;
    private final OffsetStorageReader offsets;
    private final Metrics metrics = new Metrics();
    private final List<SourceInstance> tasks = new ArrayList<>();
    private final List<AutoCloseable> held = new ArrayList<>(List.of(metrics));

    public DetachedSource(ConfiguredPlugins plugins, Plugin plugin, OffsetStorageReader offsets) {
        this.offsets = offsets;
        this.plugins = plugins;
        this.plugin = plugin;
    }

    /**
     * Returns the started tasks.
     *
     * @param onError gets the errors that the connector raises, on any thread
     * @param waits is asked each second while the connector has no task
     */
    public List<SourceInstance> start(Map<String, String> config, Consumer<Exception> onError, BooleanSupplier waits)
            throws InterruptedException {
        var context = new SampleContext(new PluginMetricsImpl(metrics, Map.of()), onError, new Semaphore(0), offsets);
        Connector connector = plugin.newInstance(Connector.class);
        connector.initialize(context);
        held.add(connector::stop);
        connector.start(config);
        List<Map<String, String>> configs = connector.taskConfigs(1);
        while (configs.isEmpty() && waits.getAsBoolean()) {
            if (context.reconfigurations().tryAcquire(1, TimeUnit.SECONDS)) {
                configs = connector.taskConfigs(1);
            }
        }
        for (Map<String, String> given : configs) {
            Map<String, String> taskConfig = new HashMap<>(given);
            taskConfig.put(ConfiguredPlugins.TASK_CLASS, connector.taskClass().getName());
            var own = new PluginMetricsImpl(metrics, Map.of("task", Integer.toString(tasks.size())));
            var task = new SourceInstance(metrics, own);
            held.add(task::stop);
            var reader = (SourceTask) plugins.newTask(taskConfig, plugin);
            if (Mirror.isEnabled(config) && reader instanceof TableSourceTask tables) {
                tables.initializeMirror("", Duration.ZERO);
            }
            task.start(reader, new SourceContext(taskConfig, offsets, null, own));
            tasks.add(task);
        }
        return tasks;
    }

    /** Returns false if a task tells that it has more to read. */
    public boolean isCaughtUp() {
        return tasks.stream().allMatch(task -> task.isCaughtUp().orElse(true));
    }

    List<String> topics() {
        return tasks.stream().flatMap(task -> task.topics().stream()).toList();
    }

    @Override
    public void close() {
        TaskWithResources.closeAll(held);
    }
}
