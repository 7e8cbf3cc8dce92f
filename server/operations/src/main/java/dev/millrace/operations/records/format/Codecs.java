package dev.millrace.operations.records.format;

import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.worker.config.DefaultRegistry;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.RegistryUnavailableException;
import dev.millrace.schemas.client.Rules;
import dev.millrace.schemas.client.TopicSchemas;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Owns the decoders for one registry. They use the converters of pipelines, so a filter sees the same data as {@code where}. A
 * plugin is loaded by the first record that needs it. Any thread.
 */
public final class Codecs implements AutoCloseable {

    private final Map<String, ?> registrySettings;
    private final @Nullable Registry registry;
    private final PayloadDecoder keys;
    private final PayloadDecoder values;
    private @Nullable Plugins plugins;

    /** @param registrySettings the settings of a registry's client; empty if there is no registry */
    public Codecs(Map<String, ?> registrySettings) {
        this.registrySettings = registrySettings;
        this.registry = registrySettings.isEmpty() ? null : new RegistryConfig(registrySettings).registry();
        var types = new SchemaTypes(this::schemas, Time.SYSTEM::hiResClockMs);
        // A decoder shows a record as it is stored, and names the rule that it has not run.
        Map<String, ?> asStored = Map.of(Rules.ALL_DISABLED, true);
        this.keys = new PayloadDecoder(Part.KEY, types, () -> avro(Part.KEY, asStored));
        this.values = new PayloadDecoder(Part.VALUE, types, () -> avro(Part.VALUE, asStored));
    }

    public RecordDecoder decoder(Format keyFormat, Format valueFormat) {
        return new RecordDecoder(keys, keyFormat, values, valueFormat);
    }

    /** Returns an encoder that asks for the topic's latest schemas once. */
    public RecordEncoder encoder(String topic) {
        return encoder(topic, outage -> {
            throw outage;
        });
    }

    /** @param onOutage throws, or lets the format {@code auto} be text while the registry does not answer */
    public RecordEncoder encoder(String topic, Consumer<RegistryUnavailableException> onOutage) {
        return new RecordEncoder(
                topic,
                new PayloadEncoder(topic, Part.KEY, this, onOutage),
                new PayloadEncoder(topic, Part.VALUE, this, onOutage));
    }

    /** Returns the bundled plugins. They are not the worker's, whose start would create its topics. */
    public synchronized Plugins plugins() {
        if (plugins == null) {
            plugins = Plugins.discover(List.of(), "service_load", Codecs.class.getClassLoader());
        }
        return plugins;
    }

    Registry registry() {
        if (registry == null) {
            throw new RegistryRefusedException("no schema registry is known: set " + RegistryConfig.URL);
        }
        return registry;
    }

    TopicSchemas schemas(Part part) {
        Registry known = registry();
        return new TopicSchemas(new RegistryConfig(settings(Map.of())), known, part == Part.KEY);
    }

    Converter avro(Part part, Map<String, ?> further) {
        Converter converter = plugins()
                .find(PluginType.CONVERTER, DefaultRegistry.AVRO_CONVERTER, "")
                .newInstance(Converter.class);
        PluginScope.run(converter, () -> converter.configure(settings(further), part == Part.KEY));
        return converter;
    }

    Map<String, Object> settings(Map<String, ?> further) {
        Map<String, Object> settings = new HashMap<>(registrySettings);
        settings.putAll(further);
        return settings;
    }

    static JsonConverter json(Part part, boolean envelope) {
        var converter = new ExactJsonConverter();
        converter.configure(Map.of("schemas.enable", envelope, "replace.null.with.default", false), part == Part.KEY);
        return converter;
    }

    @Override
    public synchronized void close() {
        Utils.closeQuietly(plugins, "the plugins for records"); // Logs a failure.
    }
}
