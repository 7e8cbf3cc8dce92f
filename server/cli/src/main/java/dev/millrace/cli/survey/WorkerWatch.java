package dev.millrace.cli.survey;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.deploy.DeploymentDescription;
import dev.millrace.console.cluster.Deadline;
import dev.millrace.console.cluster.groups.GroupSummary;
import dev.millrace.console.cluster.topics.TopicSummary;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.List;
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

    /** Reads a frame. Its parts are null if the worker gives none in time. */
    public TopFrame frame(Supplier<List<TopicSummary>> topics, Supplier<List<GroupSummary>> groups) {
        // A reading that has missed one frame is not awaited again.
        Deadline deadline = Deadline.after(reading == null || reading.isDone() ? PATIENCE : Duration.ZERO);
        if (reading == null || reading.isDone()) {
            var task = new FutureTask<>(this::read);
            KafkaThread.daemon("top-worker", task).start();
            reading = task;
        }
        return new TopFrame(topics.get(), groups.get(), deadline.await(reading).orElse(null));
    }

    private List<DeploymentDescription.Part> read() {
        if (clusterId != null
                && !clusterId.equals(client.get("/").path("kafka_cluster_id").asText())) {
            throw new UserError("the worker at " + client.url() + " belongs to another cluster");
        }
        return DeploymentDescription.allParts(client);
    }
}
