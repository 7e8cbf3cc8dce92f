package dev.millrace.cli.run;

import dev.millrace.cli.plugin.PluginClassPath;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.ConfiguredPlugins;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.plan.shortform.Expressions;
import dev.millrace.pipeline.show.ViewQuery;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the class loaders of a run. Its checks, its worker and its summary share them: a class of a second loader is
 * compiled again, and the JVM takes only one copy from its archive. Not thread-safe.
 */
final class RunClasses implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunClasses.class);

    private final List<Closeable> opened = new ArrayList<>();
    private @Nullable Plugins plugins;

    /** The search for plugins. Its thread owns the fields above until it is done. */
    private CompletableFuture<?> discovery = CompletableFuture.completedFuture(null);

    /** The loading of slow plugins. The run goes on meanwhile, and {@link #close} waits for it. */
    private CompletableFuture<?> preloading = discovery;

    /** Finds the plugins and loads the slow ones of a pipeline on other threads, while the caller plans and checks it. */
    void preload(RunFile file, Pipeline pipeline) {
        Executor thread = work -> new Thread(work, "millrace-preload").start();
        CompletableFuture<Plugins> found = preloading.thenApplyAsync(
                earlier -> {
                    ServerConfig config = RunServerConfig.toDescribe(file.options(), file.data(), Map.of());
                    return discover(MillraceServer.workerConfig(config, "127.0.0.1:0"));
                },
                thread);
        discovery = logFailure(found);
        preloading = logFailure(found.thenAcceptAsync(all -> Expressions.preload(pipeline, all), thread));
    }

    private static CompletableFuture<?> logFailure(CompletableFuture<?> step) {
        return step.exceptionally(failure -> {
            LOG.debug("Plugins are not preloaded; the run's checks report the cause", failure);
            return null;
        });
    }

    /**
     * Returns the plugins of the run's worker.
     *
     * @throws UserError when the plugin path can't be used
     */
    Plugins plugins(WorkerConfig worker) {
        discovery.join();
        return discover(worker);
    }

    private Plugins discover(WorkerConfig worker) {
        if (plugins == null) {
            try {
                plugins = open(ConnectWorker.discoverPlugins(worker));
            } catch (ConfigException e) {
                throw new UserError(String.valueOf(e.getMessage()), e);
            }
        }
        return plugins;
    }

    /** Returns the loader of a connector that uses a query's database, or else one for the drivers of all bundled plugins. */
    ClassLoader drivers(Pipeline.View view, PipelinePart part, WorkerConfig worker) {
        var configured = new ConfiguredPlugins(worker, plugins(worker));
        return part.configs().values().stream()
                .filter(view::sharesDatabaseWith)
                .map(connector -> configured.connector(connector).loader())
                .filter(loader -> new ViewQuery(view, loader).hasDriver())
                .findFirst()
                .orElseGet(() -> open(PluginClassPath.plugins(System.getProperty("millrace.plugin.path", ""))));
    }

    private <T extends Closeable> T open(T loader) {
        opened.add(loader);
        return loader;
    }

    @Override
    public void close() {
        preloading.join();
        try {
            for (Closeable loader : opened) {
                loader.close();
            }
        } catch (IOException e) {
            throw new UserError("classpath: " + e.getMessage(), e);
        }
    }
}
