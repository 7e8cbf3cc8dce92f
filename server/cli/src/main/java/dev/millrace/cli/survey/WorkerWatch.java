package dev.millrace.cli.survey;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.deploy.DeploymentDescription;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.KafkaThread;
import org.jspecify.annotations.Nullable;

/** Reads the connectors and jobs of a worker beside the brokers' figures, so that a silent worker delays no frame for long. One thread. */
public final class WorkerWatch {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final RestClient client;
    private final @Nullable String clusterId;
    private @Nullable Future<List<DeploymentDescription.Part>> reading;

    /**
     * Creates the watch.
     *
     * @param clusterId the cluster to which the worker must belong; null for a worker that the user has named
     */
    public WorkerWatch(RestClient client, @Nullable String clusterId) {
        this.client = client;
        this.clusterId = clusterId;
    }

    /** Starts a reading. The supplier waits for its parts, and is empty if the worker gives none in time. */
    public Supplier<Optional<List<DeploymentDescription.Part>>> start() {
        // A reading that has missed one frame is not awaited again.
        Deadline deadline = Deadline.after(reading == null || reading.isDone() ? PATIENCE : Duration.ZERO);
        if (reading == null || reading.isDone()) {
            var task = new FutureTask<>(this::read);
            KafkaThread.daemon("top-worker", task).start();
            reading = task;
        }
        var started = reading;
        return () -> deadline.await(started);
    }

    private List<DeploymentDescription.Part> read() {
        if (clusterId != null
                && !clusterId.equals(client.get("/").path("kafka_cluster_id").asText())) {
            throw new UserError("the worker at " + client.url() + " belongs to another cluster");
        }
        return DeploymentDescription.allParts(client);
    }
}
