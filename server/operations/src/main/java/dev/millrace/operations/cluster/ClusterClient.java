package dev.millrace.operations.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Waits for the answers of an Admin client, and turns its failures into one line. Any thread.
 *
 * @param address the cluster's name in errors
 * @param refusals explains a failure that the client's security settings cause
 * @param patience the longest wait for figures that a result can do without, such as the offsets on a dead broker
 */
public record ClusterClient(
        Admin admin, String address, Function<Throwable, Optional<String>> refusals, Duration patience)
        implements AutoCloseable {

    /** For the Admin client, which keeps sending requests to a frozen broker until its metadata shows it fenced. */
    public static final long METADATA_AGE_MS_MAX = 2_000;

    /** Starts the wait for a set of optional answers. */
    public Deadline deadline() {
        return Deadline.after(patience);
    }

    /** Returns the names of all topics, including the internal ones. */
    public Set<String> topicNames() {
        return get(
                "list the topics",
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    /** Describes those of the topics that exist, and that the user may see. */
    public List<TopicDescription> describe(Collection<String> topics) {
        List<TopicDescription> found = new ArrayList<>();
        // An Admin client has one request under way to each broker. Small ones let other callers in between.
        for (List<String> chunk : Chunks.of(topics)) {
            for (var described : admin.describeTopics(chunk).topicNameValues().values()) {
                getUnless(
                                cause -> cause instanceof UnknownTopicOrPartitionException
                                        || cause instanceof TopicAuthorizationException,
                                "describe the topics",
                                described)
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    /** Describes a topic, and refuses the name of none. */
    public TopicDescription describe(String topic) {
        return getUnless(
                        cause -> cause instanceof UnknownTopicOrPartitionException
                                || cause instanceof InvalidTopicException,
                        "describe topic " + topic,
                        admin.describeTopics(List.of(topic)).allTopicNames())
                .map(found -> found.get(topic))
                .orElseThrow(
                        () -> ClusterException.missing("topic", topic, topicNames(), "millrace topics lists them"));
    }

    /** Returns the partitions of all topics, including the internal ones. */
    public Map<TopicPartition, TopicPartitionInfo> partitions() {
        Map<TopicPartition, TopicPartitionInfo> partitions = new HashMap<>();
        for (TopicDescription topic : describe(topicNames())) {
            topic.partitions()
                    .forEach(partition ->
                            partitions.put(new TopicPartition(topic.name(), partition.partition()), partition));
        }
        return partitions;
    }

    public <T> T get(String action, Future<T> response) {
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw failure(action, cause(e));
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Returns the response; empty for an error of the expected type. */
    public <T> Optional<T> getUnless(Class<? extends ApiException> expected, String action, Future<T> response) {
        return getUnless(expected::isInstance, action, response);
    }

    private <T> Optional<T> getUnless(Predicate<Throwable> expected, String action, Future<T> response) {
        try {
            return Optional.of(get(action, response));
        } catch (ClusterException e) {
            if (expected.test(cause(e))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public ClusterException failure(String action, Throwable cause) {
        String reason = cause instanceof TimeoutException
                ? "no answer from " + address + "; check the address, and that a majority of the controllers runs"
                : String.valueOf(cause.getMessage());
        return new ClusterException(
                cause instanceof RetriableException ? ClusterException.Kind.UNAVAILABLE : ClusterException.Kind.REFUSED,
                "could not " + action + ": " + refusals.apply(cause).orElse(reason),
                cause);
    }

    private static Throwable cause(Exception e) {
        return Objects.requireNonNullElse(e.getCause(), e);
    }

    /** Closes the Admin client. */
    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
