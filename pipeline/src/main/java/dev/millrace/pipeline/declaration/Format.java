package dev.millrace.pipeline.declaration;

import dev.millrace.connect.worker.config.DefaultRegistry;
import dev.millrace.connect.worker.config.WorkerConfig;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The format of a pipeline's topics, as the key {@code format} names it. It becomes plain settings of the connectors. */
public enum Format {
    /** No {@code format}: the worker's converters. */
    UNSET(""),
    AVRO("avro"),
    /** Plain JSON, with its schema in a header. */
    JSON("json"),
    /** The same for values. Keys are plain text, as many programs for Kafka expect. */
    JSON_TEXT_KEYS("json-text-keys");

    private static final List<String> CONVERTERS = List.of(WorkerConfig.KEY_CONVERTER, WorkerConfig.VALUE_CONVERTER);

    /** The converters that need a registry, by Millrace's or Confluent's class, or by an alias. */
    private static final Pattern WITH_REGISTRY = Pattern.compile(
            "((dev\\.millrace\\.schemas|io\\.confluent\\.connect)\\.\\w+\\.)?(Avro|Protobuf|JsonSchema)(Converter)?");

    private final String text;

    Format(String text) {
        this.text = text;
    }

    static Format of(Entry entry) {
        String value = entry.text();
        for (Format format : values()) {
            if (format.text.equalsIgnoreCase(value == null ? "" : value.strip())) {
                return format;
            }
        }
        throw entry.place().error("'" + value + "' is no format: choose avro, json or json-text-keys");
    }

    /** Returns the value in a file; empty for {@link #UNSET}. */
    public String text() {
        return text;
    }

    public boolean isJson() {
        return this == JSON || this == JSON_TEXT_KEYS;
    }

    /**
     * Completes a connector's config. Its own settings have the last word.
     *
     * @param registryUrl the pipeline's schema registry; null for the worker's
     */
    public void applyTo(Map<String, String> config, @Nullable String registryUrl) {
        if (this == JSON_TEXT_KEYS) {
            config.putIfAbsent(WorkerConfig.KEY_CONVERTER, "org.apache.kafka.connect.storage.StringConverter");
        }
        for (String converter : CONVERTERS) {
            if (this == AVRO) {
                config.putIfAbsent(converter, DefaultRegistry.AVRO_CONVERTER);
            } else if (isJson() && config.get(converter) == null) {
                config.put(converter, "org.apache.kafka.connect.json.JsonConverter");
                config.putIfAbsent(converter + ".schemas.enable", "false");
                // Only the schema tells a date from a timestamp, and names the unit.
                config.putIfAbsent(converter + ".schema.header", "true");
                // Kafka's default is Base64, which no reader can decode without the scale in the schema.
                config.putIfAbsent(converter + ".decimal.format", "NUMERIC");
            }
            String name = config.get(converter);
            if (registryUrl != null
                    && name != null
                    && WITH_REGISTRY.matcher(name.strip()).matches()) {
                config.putIfAbsent(converter + "." + WorkerConfig.SCHEMA_REGISTRY_URL, registryUrl);
            }
        }
    }
}
