package dev.millrace.connect.worker.config;

import dev.millrace.connect.plugin.Plugin;
import java.util.Map;
import java.util.Set;

/**
 * Gives the worker's schema registry to Millrace's converters for Avro, Protobuf and JSON Schema. The URL is added each time that a converter is made and is
 * never stored, since a server's port may change. Other converters get nothing.
 */
public final class DefaultRegistry {

    public static final String AVRO_CONVERTER = "dev.millrace.schemas.converter.AvroConverter";

    private static final Set<String> CONVERTERS = Set.of(
            AVRO_CONVERTER,
            "dev.millrace.schemas.formats.ProtobufConverter",
            "dev.millrace.schemas.formats.JsonSchemaConverter");

    /** The converter keeps the schemas of this URL in memory. */
    private static final String IN_MEMORY = "mock://preview";

    private DefaultRegistry() {}

    static boolean isFor(Plugin converter) {
        return CONVERTERS.contains(converter.className());
    }

    /** Adds the worker's registry and its login to a converter's settings that name none. */
    public static void addTo(Map<String, ? super String> settings, Plugin converter, WorkerConfig worker) {
        Object own = settings.get(WorkerConfig.SCHEMA_REGISTRY_URL);
        if (isFor(converter) && (own == null || own.toString().isBlank())) {
            settings.remove(WorkerConfig.SCHEMA_REGISTRY_URL);
            boolean hasOwnLogin = settings.keySet().stream().anyMatch(DefaultRegistry::isLogin);
            worker.schemaRegistrySettings().forEach((name, value) -> {
                if (!(hasOwnLogin && isLogin(name))) {
                    settings.putIfAbsent(name, value);
                }
            });
        }
    }

    private static boolean isLogin(String setting) {
        return setting.contains("basic.auth.") || setting.startsWith("bearer.auth.");
    }

    /** Changes a converter's settings so that it registers its schemas in memory only. */
    static void keepUnchanged(Map<String, Object> settings, Plugin converter) {
        String registers = String.valueOf(settings.get("auto.register.schemas")).strip();
        if (isFor(converter) && !registers.equalsIgnoreCase("false")) {
            settings.put(WorkerConfig.SCHEMA_REGISTRY_URL, IN_MEMORY);
        }
    }
}
