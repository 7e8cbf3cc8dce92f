package dev.millrace.server.config;

import dev.millrace.connect.worker.WorkerConfig;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Lets the settings file of a Kafka Connect worker start a Millrace worker. */
final class WorkerFile {
    private WorkerFile() {}

    /** Returns a worker file's settings under a server's names, and those of any other file unchanged. */
    static Map<String, String> toServerSettings(Map<String, String> file) {
        if (!file.containsKey(WorkerConfig.CONFIG_TOPIC) || file.containsKey(ServerConfig.PROCESS_ROLES)) {
            return file;
        }
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(ServerConfig.PROCESS_ROLES, "connect");
        settings.put(ServerConfig.CONNECT_PREFIX + WorkerConfig.EXACTLY_ONCE_SOURCE, "disabled"); // Kafka's default
        file.forEach((key, value) -> {
            switch (key) {
                case "listeners" -> settings.put(ServerConfig.HTTP_LISTENERS, value.toLowerCase(Locale.ROOT));
                case ServerConfig.BOOTSTRAP_SERVERS,
                        ServerConfig.HTTP_ALLOWED_HOSTS,
                        ServerConfig.SCHEMAS_TOPIC,
                        ServerConfig.SCHEMAS_LISTENERS -> settings.put(key, value);
                default -> settings.put(ServerConfig.CONNECT_PREFIX + key, value);
            }
        });
        return settings;
    }
}
