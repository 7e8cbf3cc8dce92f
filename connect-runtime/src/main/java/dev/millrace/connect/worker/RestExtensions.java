package dev.millrace.connect.worker;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.worker.config.RequestSettings;
import dev.millrace.connect.worker.config.WorkerConfig;
import jakarta.ws.rs.core.Configurable;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.health.ConnectClusterState;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the plugins of {@code rest.extension.classes} (KIP-285). They guard the API before the worker has started, so they have
 * class loaders of their own. Thread-safe.
 */
public final class RestExtensions {

    private static final Logger LOG = LoggerFactory.getLogger(RestExtensions.class);

    private record Context(Configurable<? extends Configurable<?>> configurable, ConnectClusterState clusterState)
            implements ConnectRestExtensionContext {}

    private final WorkerConfig config;
    private final Deque<Closeable> opened = new ArrayDeque<>();

    RestExtensions(WorkerConfig config) {
        this.config = config;
    }

    public boolean isEmpty() {
        return config.requests().restExtensions().isEmpty();
    }

    /**
     * Starts the extensions, and returns their class loaders.
     *
     * @throws ConfigException when one is missing or fails; the API must not be served then
     */
    @SuppressWarnings("unchecked") // The bound of Configurable's parameter is a raw type.
    public synchronized List<ClassLoader> register(Configurable<?> server, ConnectClusterState state) {
        Plugins plugins = Plugins.discover(
                config.pluginPath(), config.pluginDiscovery(), getClass().getClassLoader());
        opened.push(plugins);
        List<ClassLoader> loaders = new ArrayList<>();
        for (String name : config.requests().restExtensions()) {
            try {
                Plugin plugin = plugins.find(PluginType.REST_EXTENSION, name, "");
                start(plugin, new Context((Configurable<? extends Configurable<?>>) server, state));
                loaders.add(plugin.loader());
            } catch (RuntimeException | LinkageError e) {
                var refused = new ConfigException(name + " of " + RequestSettings.REST_EXTENSIONS + " can't start: "
                        + (e instanceof ConnectException ? e.getMessage() : e));
                refused.initCause(e);
                throw refused;
            }
        }
        return loaders;
    }

    private void start(Plugin plugin, Context context) {
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader())) {
            ConnectRestExtension extension = plugin.newInstance(ConnectRestExtension.class);
            extension.configure(config.withPrefix(""));
            opened.push(extension);
            extension.register(context);
        }
    }

    synchronized void close() {
        while (!opened.isEmpty()) {
            Closeable last = opened.pop();
            ClassLoader before = PluginScope.enter(last);
            try {
                last.close();
            } catch (IOException | RuntimeException | LinkageError e) {
                LOG.warn("A REST extension does not close. error={}", e.toString());
            } finally {
                PluginScope.leave(before);
            }
        }
    }
}
