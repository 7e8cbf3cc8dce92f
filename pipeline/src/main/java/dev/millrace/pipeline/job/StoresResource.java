package dev.millrace.pipeline.job;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.streams.evolution.TopicRole;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;

/** Serves the largest stores of jobs. The size of a store is that of its changelog on the brokers, with all copies. */
@Path("/deploy/stores")
@Produces(MediaType.APPLICATION_JSON)
public record StoresResource(ConnectWorker worker) {
    private static final int STORES_MAX = 5;
    private static final Duration WAIT = Duration.ofSeconds(2);

    /** @param outputs the views or other topics that it feeds */
    public record Store(String topic, long bytes, Set<String> outputs) {}

    /** Returns those of a job or a pipeline; none while the brokers are away. */
    @GET
    @Needs(HttpRole.LOOK)
    public List<Store> largest(@QueryParam("name") String name) {
        List<TopicRole> stores = worker.connectors().stream()
                .filter(job -> job.equals(name)
                        || job.startsWith(name + "-" + worker.config(job).get(JobConfig.NAME)))
                .map(worker::config)
                .filter(config -> config.containsKey(StateSetting.NAME))
                .flatMap(config -> StateSetting.outlineIn(config).roles().stream())
                .filter(role ->
                        role.topic().endsWith("-changelog") && !role.outputs().isEmpty())
                .toList();
        Map<String, Long> bytes = stores.isEmpty() ? Map.of() : bytesByTopic();
        return stores.stream()
                .map(role -> new Store(role.topic(), bytes.getOrDefault(role.topic(), 0L), role.outputs()))
                .filter(store -> store.bytes > 0)
                .sorted(Comparator.comparingLong(Store::bytes).reversed())
                .limit(STORES_MAX)
                .toList();
    }

    private Map<String, Long> bytesByTopic() {
        try {
            var cluster = new ClusterAdmin(worker.worker().admin(), WAIT);
            var logs = cluster.client()
                    .describeLogDirs(cluster.brokers().stream().map(Node::id).toList());
            return Futures.get(logs.allDescriptions(), "measure the topics", WAIT).values().stream()
                    .flatMap(folders -> folders.values().stream())
                    .flatMap(folder -> folder.replicaInfos().entrySet().stream())
                    .collect(Collectors.toMap(
                            log -> log.getKey().topic(), log -> log.getValue().size(), Long::sum));
        } catch (KafkaException e) {
            return Map.of();
        }
    }
}
