package dev.millrace.connect.worker.job;

import dev.millrace.connect.job.JobOrigins;
import dev.millrace.connect.job.JobTaskContext;
import dev.millrace.rows.position.Positions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The worker's services for one instance of a job. Any thread. */
public record WorkerJobContext(
        @Nullable String instanceId,
        JobClients clients,
        JobState state,
        Map<String, String> schemaRegistrySettings,
        List<Path> code,
        @Nullable Positions positions,
        Supplier<List<PlannedOrigins.Writer>> writers)
        implements JobTaskContext {

    @Override
    public String bootstrapServers() {
        return clients.bootstrapServers();
    }

    @Override
    public Map<String, String> clientSettings(Map<?, ?> config) {
        return clients.settings(config);
    }

    @Override
    public @Nullable JobOrigins origins(Map<?, ?> config, Set<String> inputs, Set<String> outputs) {
        if (positions == null) {
            return null;
        }
        if (clients.leadElsewhere(config)) {
            positions.claim(Set.of());
            return null;
        }
        return new PlannedOrigins(positions, inputs, outputs, writers);
    }

    @Override
    public Path stateDir() {
        return state.directory();
    }

    @Override
    public <T> T stateMemory(Class<T> type, LongFunction<T> create) {
        return state.memory(type, create);
    }
}
