package dev.millrace.connect.worker.storage;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** Waits for the answers of Kafka's clients. */
public final class Futures {
    private Futures() {}

    /**
     * Waits for at most {@link StorageLog#TIMEOUT}.
     *
     * @param action completes the sentence "Could not …"
     * @throws ConnectException with the client's error as its cause; a {@link RetriableException} if the brokers are unavailable
     */
    public static <T> T get(Future<T> future, String action) {
        return get(future, action, StorageLog.TIMEOUT);
    }

    /** Sends all records, and then waits for their acknowledgements. */
    static List<RecordMetadata> sendAll(
            List<ProducerRecord<byte[], byte[]>> records,
            Function<ProducerRecord<byte[], byte[]>, Future<RecordMetadata>> send) {
        List<Future<RecordMetadata>> writes = records.stream().map(send).toList();
        return IntStream.range(0, records.size())
                .mapToObj(index -> written(writes.get(index), records.get(index).topic()))
                .toList();
    }

    static RecordMetadata written(Future<RecordMetadata> write, String topic) {
        try {
            return get(write, "write to topic " + topic);
        } catch (ConnectException e) {
            throw e.getCause() instanceof TopicAuthorizationException
                    ? MissingAclException.explain(e, Login.WORKER, Right.onTopic(AclOperation.WRITE, topic))
                    : e;
        }
    }

    /** Waits with its own limit. The futures of Kafka's admin client ignore {@code orTimeout}. */
    public static <T> T get(Future<T> future, String action, Duration timeout) {
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            String message = "Could not " + action + ": " + cause.getMessage();
            throw cause instanceof org.apache.kafka.common.errors.RetriableException
                    ? new RetriableException(message, cause)
                    : new ConnectException(message, cause);
        } catch (TimeoutException e) {
            throw new RetriableException("Could not " + action + ": no answer for " + timeout.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Could not " + action + ": interrupted", e);
        }
    }
}
