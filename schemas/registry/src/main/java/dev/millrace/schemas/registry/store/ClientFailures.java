package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.log.LogException;
import dev.millrace.schemas.registry.log.LogException.Kind;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ApplicationRecoverableException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TransactionAbortableException;

/** Decides which failures of Kafka's clients a new attempt can overcome, and words the others. */
final class ClientFailures {

    /** A fenced producer reports any of these but the first two, depending on the request and the brokers' version. */
    private static final List<Class<? extends KafkaException>> TRANSIENT = List.of(
            RetriableException.class,
            InvalidReplicationFactorException.class,
            ApplicationRecoverableException.class,
            InvalidTxnStateException.class,
            OutOfOrderSequenceException.class,
            TransactionAbortableException.class);

    private ClientFailures() {}

    static boolean isTransient(KafkaException failure) {
        Throwable cause = cause(failure);
        return TRANSIENT.stream().anyMatch(type -> type.isInstance(cause));
    }

    static LogException lasting(String topic, KafkaException failure) {
        Throwable cause = cause(failure);
        String remedy = "";
        if (cause instanceof AuthenticationException) {
            remedy = ": correct the client's TLS or SASL settings";
        } else if (cause instanceof AuthorizationException) {
            remedy = ": allow the topic, and the transactional id " + Clients.transactionalId(topic);
        } else if (cause instanceof RecordTooLargeException) {
            remedy = ": raise the topic's max.message.bytes";
        }
        return new LogException(
                Kind.FAILURE,
                "The schemas' topic " + topic + " can't be used (" + reason(failure) + ")" + remedy,
                failure);
    }

    static LogException closed() {
        return new LogException(Kind.FAILURE, "The schema registry is stopping: try again later", null);
    }

    static String reason(KafkaException failure) {
        Throwable cause = cause(failure);
        return Objects.toString(cause.getMessage(), cause.toString()).replaceAll("\\s+", " ");
    }

    /** Returns the brokers' error, which the producer wraps, or else the root cause. */
    private static Throwable cause(KafkaException failure) {
        Throwable cause = failure;
        while (!(cause instanceof ApiException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
