package dev.millrace.connect.worker.config;

import dev.millrace.connect.task.PluginScope;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Calls a config provider in its {@link PluginScope}, since Kafka's {@code ConfigTransformer} sets no class loader. */
record ScopedProvider(ConfigProvider plugin) implements ConfigProvider {
    @Override
    public void configure(Map<String, ?> settings) {
        PluginScope.run(plugin, () -> plugin.configure(settings));
    }

    @Override
    public ConfigData get(String path) {
        return PluginScope.call(plugin, () -> plugin.get(path));
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        return PluginScope.call(plugin, () -> plugin.get(path, keys));
    }

    @Override
    public void close() throws IOException {
        ClassLoader before = PluginScope.enter(plugin);
        try {
            plugin.close();
        } finally {
            PluginScope.leave(before);
        }
    }
}
