package dev.millrace.cli.plugin;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.plan.shortform.Expressions;
import dev.millrace.server.UserError;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.LoggerFactory;

/**
 * Owns the plugins of the commands in this process, until it ends. The arguments, the plan, the checks and the worker of a run share them:
 * a class of a second loader is compiled again, and the JVM takes only one copy from its archive. It verifies the classes for
 * a new archive at its exit, when their loaders must still be open. Any thread.
 */
public final class LocalPlugins {

    /** By the bundled and the further folders. */
    private static final Map<String, Plugins> OPENED = new ConcurrentHashMap<>();

    private LocalPlugins() {}

    /** @throws UserError when the plugin path can't be used */
    public static Plugins of(WorkerConfig worker) {
        return orUserError(() -> open(worker.pluginPath()).search(worker.pluginDiscovery()));
    }

    /** Returns the ends of the program's own plugins and of those in some folders, without a search for connectors. */
    public static Ends ends(List<String> folders) {
        return orUserError(() -> open(folders)).ends();
    }

    /** Returns the ends at once. Another thread finds the connectors and loads the slow plugins of a pipeline, while the caller plans it. */
    public static Ends preload(WorkerConfig worker, Pipeline pipeline) {
        var thread = new Thread(() -> Expressions.preload(pipeline, of(worker)), "millrace-preload");
        thread.setUncaughtExceptionHandler((ended, failure) -> LoggerFactory.getLogger(LocalPlugins.class)
                .debug("Plugins are not preloaded; the run's checks report the cause", failure));
        thread.start();
        return ends(worker.pluginPath());
    }

    private static Plugins open(List<String> folders) {
        return OPENED.computeIfAbsent(
                System.getProperty(Plugins.BUNDLED) + folders,
                first -> Plugins.open(folders, Plugins.class.getClassLoader()));
    }

    private static Plugins orUserError(Supplier<Plugins> plugins) {
        try {
            return plugins.get();
        } catch (ConfigException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }
}
