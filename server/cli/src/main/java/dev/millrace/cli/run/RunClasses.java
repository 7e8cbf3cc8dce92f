package dev.millrace.cli.run;

import dev.millrace.cli.plugin.PluginClassPath;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.ConfiguredPlugins;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.show.ViewQuery;
import dev.millrace.server.UserError;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Owns the class loaders of a run. Its checks, its worker and its summary share them: a class of a second loader is
 * compiled again, and the JVM takes only one copy from its archive. Not thread-safe.
 */
final class RunClasses implements AutoCloseable {

    private final List<Closeable> opened = new ArrayList<>();
    private @Nullable Plugins plugins;

    /**
     * Returns the plugins of the run's worker.
     *
     * @throws UserError when the plugin path can't be used
     */
    Plugins plugins(WorkerConfig worker) {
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
        try {
            for (Closeable loader : opened) {
                loader.close();
            }
        } catch (IOException e) {
            throw new UserError("classpath: " + e.getMessage(), e);
        }
    }
}
