package dev.millrace.connect.worker.client;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** Waits for the answers of an admin client under its own time limit, and marks the errors that a task may retry. */
public final class AdminAnswers {

    private AdminAnswers() {}

    /** Returns an answer, or throws an error that starts with {@code failure} and is retriable if its cause is. */
    public static <T> T get(Future<T> answer, String failure) {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw failure(failure, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException(failure + ": interrupted", e);
        }
    }

    /** Returns an answer like {@link #get}, or nothing if the request fails with one of the expected errors. */
    public static <T> Optional<T> find(Future<T> answer, String failure, Class<?>... expected) {
        try {
            return Optional.of(get(answer, failure));
        } catch (ConnectException e) {
            if (e.getCause() instanceof ExecutionException failed
                    && Arrays.stream(expected).anyMatch(type -> type.isInstance(failed.getCause()))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns a retriable error if the cause is retriable. */
    static ConnectException failure(String message, ExecutionException e) {
        return e.getCause() instanceof org.apache.kafka.common.errors.RetriableException
                ? new RetriableException(message + ": " + e.getMessage(), e)
                : new ConnectException(message + ": " + e.getMessage(), e);
    }

    /** Asks for an offset of each partition of the topics. */
    static KafkaFuture<Map<TopicPartition, ListOffsetsResultInfo>> offsets(
            Admin admin, Collection<TopicDescription> topics, OffsetSpec place) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        for (TopicDescription topic : topics) {
            topic.partitions().forEach(info -> wanted.put(new TopicPartition(topic.name(), info.partition()), place));
        }
        return admin.listOffsets(wanted).all();
    }

    public static Optional<TopicDescription> topic(Admin admin, String name, Class<?>... expected) {
        return find(admin.describeTopics(Set.of(name)).allTopicNames(), "Cannot look up topic " + name, expected)
                .map(topics -> topics.get(name));
    }
}
