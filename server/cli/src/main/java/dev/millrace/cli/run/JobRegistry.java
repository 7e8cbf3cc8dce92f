package dev.millrace.cli.run;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.config.KnownKeys;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives the run's schema registry to the serdes of a job that names none. */
final class JobRegistry {

    private JobRegistry() {}

    /** Returns the settings for the serdes that a job creates. */
    static Map<String, Object> serdeSettings(Pipeline.Job job, @Nullable String registryUrl) {
        Map<String, Object> settings = KnownKeys.forSerdes(job.config());
        if (registryUrl != null) {
            settings.putIfAbsent(KnownKeys.SCHEMA_REGISTRY_URL, registryUrl);
        }
        return settings;
    }

    /**
     * Completes the config that a job's default serdes get. Call it after the job has built its topology: a job may use a
     * registry of its own when the config names none.
     */
    static void addTo(Map<? super String, Object> config, JobContext context) {
        Object url = context.serdeSettings().get(KnownKeys.SCHEMA_REGISTRY_URL);
        if (url != null) {
            config.putIfAbsent(KnownKeys.SCHEMA_REGISTRY_URL, url);
        }
    }
}
