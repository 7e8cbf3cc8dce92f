package dev.millrace.connect.plugin;

import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Calls a converter with its own class loader as the thread's, like a {@link PluginProxy}. A task calls it twice for each
 * record, so it does without reflection.
 */
record IsolatedConverter(Converter plugin, ClassLoader loader) implements Converter {

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            plugin.configure(settings, isKey);
        }
    }

    @Override
    public String version() {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return plugin.version();
        }
    }

    @Override
    public ConfigDef config() {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return plugin.config();
        }
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return plugin.fromConnectData(topic, schema, value);
        }
    }

    @Override
    public byte @Nullable [] fromConnectData(
            String topic, Headers headers, @Nullable Schema schema, @Nullable Object value) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return plugin.fromConnectData(topic, headers, schema, value);
        }
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] value) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return plugin.toConnectData(topic, value);
        }
    }

    @Override
    public SchemaAndValue toConnectData(String topic, Headers headers, byte @Nullable [] value) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return plugin.toConnectData(topic, headers, value);
        }
    }

    @Override
    public void close() throws IOException {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            plugin.close();
        }
    }

    @Override
    public String toString() {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return plugin.toString();
        }
    }
}
