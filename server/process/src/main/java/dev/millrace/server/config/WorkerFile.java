package dev.millrace.server.config;

import dev.millrace.connect.worker.config.WorkerConfig;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Lets the settings file of a Kafka Connect worker start a Millrace worker. */
final class WorkerFile {
    private WorkerFile() {}

    static boolean is(Map<String, String> file) {
        return file.containsKey(WorkerConfig.CONFIG_TOPIC) && !file.containsKey(ServerConfig.PROCESS_ROLES);
    }

    /** Returns a worker file's settings under a server's names. */
    static Map<String, String> toServerSettings(Map<String, String> file) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(ServerConfig.PROCESS_ROLES, "connect");
        settings.put(ServerConfig.CONNECT_PREFIX + WorkerConfig.EXACTLY_ONCE_SOURCE, "disabled"); // Kafka's default
        file.forEach((key, value) -> put(key, value, settings));
        return settings;
    }

    /** Returns overrides under a server's names. They may have those or the file's, unless they add a broker. */
    static Map<String, String> toServerOverrides(Map<String, String> overrides) {
        if (overrides.getOrDefault(ServerConfig.PROCESS_ROLES, "").matches("(?i).*(broker|controller).*")) {
            return overrides;
        }
        Map<String, String> settings = new LinkedHashMap<>();
        overrides.forEach((key, value) -> {
            if (key.startsWith(ServerConfig.CONNECT_PREFIX)) {
                settings.put(key, value);
            } else {
                put(key, value, settings);
            }
        });
        return settings;
    }

    private static void put(String key, String value, Map<String, String> settings) {
        switch (key) {
            case "listeners" -> settings.put(ServerConfig.HTTP_LISTENERS, value.toLowerCase(Locale.ROOT));
            case ServerConfig.PROCESS_ROLES,
                    ServerConfig.BOOTSTRAP_SERVERS,
                    ServerConfig.HTTP_LISTENERS,
                    ServerConfig.HTTP_ALLOWED_HOSTS,
                    ServerConfig.HTTP_LOGINS_ENABLE,
                    ServerConfig.HTTP_LOGINS_RECHECK_MS,
                    ServerConfig.HTTP_SESSION_IDLE_TIMEOUT_MS,
                    ServerConfig.HTTP_SESSION_MAX_AGE_MS,
                    ServerConfig.AUDIT_LOG_FILE,
                    ServerConfig.SCHEMAS_TOPIC,
                    ServerConfig.SCHEMAS_LISTENERS -> settings.put(key, value);
            default -> settings.put(ServerConfig.CONNECT_PREFIX + key, value);
        }
    }
}
