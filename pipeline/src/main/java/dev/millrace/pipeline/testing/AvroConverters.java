package dev.millrace.pipeline.testing;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.worker.config.WorkerConfig;
import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.connect.storage.Converter;

/**
 * The Avro converters for {@code key} and {@code value}. Their loader prefers the program's classes, since the plugin's own
 * copy of the registry in memory would hide its schemas from the job.
 */
final class AvroConverters implements Function<String, Converter>, Closeable {

    private final URLClassLoader loader;
    private final Converter keys;
    private final Converter values;

    AvroConverters(Plugin plugin, String registryUrl) throws ReflectiveOperationException {
        this.loader = new URLClassLoader(
                plugin.loader() instanceof URLClassLoader jars ? jars.getURLs() : new URL[0],
                AvroConverters.class.getClassLoader());
        Class<? extends Converter> type = loader.loadClass(plugin.className()).asSubclass(Converter.class);
        this.keys = type.getConstructor().newInstance();
        this.values = type.getConstructor().newInstance();
        keys.configure(Map.of(WorkerConfig.SCHEMA_REGISTRY_URL, registryUrl), true);
        values.configure(Map.of(WorkerConfig.SCHEMA_REGISTRY_URL, registryUrl), false);
    }

    @Override
    public Converter apply(String part) {
        return part.equals("key") ? keys : values;
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
