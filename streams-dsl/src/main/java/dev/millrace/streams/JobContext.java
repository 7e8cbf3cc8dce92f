package dev.millrace.streams;

import java.util.Map;

/**
 * The name and settings of a job.
 *
 * @param name the job's name, and the application's id unless its settings have another one
 * @param settings the job's own settings, as written in the pipeline file
 * @param serdeSettings the settings for the serdes that the job creates, such as {@code schema.registry.url}
 */
public record JobContext(String name, Map<String, String> settings, Map<String, Object> serdeSettings) {

    public JobContext {
        settings = Map.copyOf(settings);
        serdeSettings = Map.copyOf(serdeSettings);
    }

    public JobContext(String name, Map<String, String> settings) {
        this(name, settings, Map.of());
    }

    public String setting(String key, String otherwise) {
        return settings.getOrDefault(key, otherwise);
    }

    /**
     * Returns a setting as a whole number.
     *
     * @throws IllegalArgumentException if it is not one
     */
    public long setting(String key, long otherwise) {
        String value = settings.get(key);
        if (value == null) {
            return otherwise;
        }
        try {
            return Long.parseLong(value.trim());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "Setting '" + key + "' of job '" + name + "' must be a whole number, not '" + value + "'.", e);
        }
    }
}
