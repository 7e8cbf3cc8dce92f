package dev.millrace.connect.job;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The services of the worker for an instance of a job. Warnings that the instance's threads log appear in its status. */
public interface JobTaskContext {

    /** Returns an id that this instance has on any worker of the group, and no other instance; null on a worker without a group. */
    @Nullable
    String instanceId();

    /** Returns the address of the worker's cluster. */
    String bootstrapServers();

    /**
     * Returns the worker's client settings, such as TLS and login, that a job's config lacks.
     *
     * @param config the complete config, without {@link AbstractJobConnector#CONFIG_PREFIX}
     * @return no settings if any client of the job has another address
     */
    Map<String, String> clientSettings(Map<?, ?> config);

    /** Returns the settings of a client for the worker's schema registry: its address, and its login and TLS settings if it needs them. */
    Map<String, String> schemaRegistrySettings();

    /**
     * Declares the job's topics, and returns the origins of its input. Call it once. May wait for the brokers.
     *
     * @param config as for {@link #clientSettings}
     * @return null if the worker has no positions, or if any client of the job has another address
     */
    @Nullable
    JobOrigins origins(Map<?, ?> config, Set<String> inputs, Set<String> outputs);

    /** Returns the local files of {@link AbstractJobConnector#CODE}, in its order. */
    List<Path> code();

    /**
     * Returns the folder for the state of all jobs. A job uses the subfolder that {@link AbstractJobConnector#APPLICATION_ID} names, which the
     * worker removes some time after the job has left.
     */
    Path stateDir();

    /**
     * Returns the budget for state memory that all jobs of the worker share.
     *
     * @param create makes the budget from the worker's bytes, for the first job that asks
     */
    <T> T stateMemory(Class<T> type, LongFunction<T> create);
}
