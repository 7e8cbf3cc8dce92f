package dev.millrace.cli.cluster;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Owns the Admin client of a command, and turns its failures into one line. */
final class ClusterClient implements AutoCloseable {

    /** Leaves time to try other brokers when one is silent. */
    private static final int ATTEMPTS = 5;

    final Admin admin;
    private final BrokerAccess cluster;

    ClusterClient(BrokerAccess cluster, int requestTimeoutMs) {
        this.cluster = cluster;
        this.admin = cluster.admin(Map.of(
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                requestTimeoutMs,
                AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
                (long) requestTimeoutMs,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                ATTEMPTS * requestTimeoutMs));
    }

    /** Returns the partitions of all topics, including the internal ones. */
    Map<TopicPartition, TopicPartitionInfo> partitions() throws InterruptedException {
        Set<String> names = get(
                "list the topics",
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        Map<TopicPartition, TopicPartitionInfo> partitions = new HashMap<>();
        for (var described : admin.describeTopics(names).topicNameValues().values()) {
            getUnless(UnknownTopicOrPartitionException.class, "describe the topics", described)
                    .ifPresent(topic -> topic.partitions()
                            .forEach(partition -> partitions.put(
                                    new TopicPartition(topic.name(), partition.partition()), partition)));
        }
        return partitions;
    }

    <T> T get(String action, KafkaFuture<T> response) throws InterruptedException {
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw failure(action, cause(e));
        }
    }

    /** Returns the response; empty for an error of the expected type. */
    <T> Optional<T> getUnless(Class<? extends ApiException> expected, String action, KafkaFuture<T> response)
            throws InterruptedException {
        try {
            return Optional.of(response.get());
        } catch (ExecutionException e) {
            if (expected.isInstance(cause(e))) {
                return Optional.empty();
            }
            throw failure(action, cause(e));
        }
    }

    private UserError failure(String action, Throwable cause) {
        String reason = cause instanceof TimeoutException
                ? "no answer from " + cluster.bootstrapServers()
                        + "; check the address, and that a majority of the controllers runs"
                : String.valueOf(cause.getMessage());
        return new UserError(
                "could not " + action + ": " + cluster.refusal(cause).orElse(reason), cause);
    }

    private static Throwable cause(Exception e) {
        return Objects.requireNonNullElse(e.getCause(), e);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
