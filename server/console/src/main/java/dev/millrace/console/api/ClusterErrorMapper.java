package dev.millrace.console.api;

import dev.millrace.connect.rest.ErrorMapper;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.cluster.ClusterException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Gives the errors of Kafka's clients a status, and answers all errors in the form of Connect's. */
@Provider
public final class ClusterErrorMapper implements ExceptionMapper<Exception> {

    private final ErrorMapper connect = new ErrorMapper();

    ClusterErrorMapper() {}

    @Override
    public Response toResponse(Exception error) {
        if ((error instanceof ExecutionException || error instanceof CompletionException)
                && error.getCause() instanceof Exception cause) {
            return toResponse(cause);
        }
        if (error instanceof ClusterException failure) {
            return connect.toResponse(new RequestRefusedException(status(failure), failure.getMessage()));
        }
        if (error instanceof TimeoutException || error instanceof java.util.concurrent.TimeoutException) {
            return connect.toResponse(new RequestRefusedException(
                    504, "The brokers did not answer in time: check that they are running"));
        }
        return connect.toResponse(
                error instanceof ApiException refusal && !(error instanceof UnknownServerException)
                        ? new RequestRefusedException(status(refusal), refusal.getMessage())
                        : error);
    }

    private static int status(ClusterException error) {
        return switch (error.kind()) {
            case MISSING -> 404;
            case REFUSED -> error.getCause() instanceof ApiException cause ? status(cause) : 400;
            case UNAVAILABLE -> 503;
        };
    }

    private static int status(ApiException error) {
        if (error instanceof UnknownTopicOrPartitionException || error instanceof GroupIdNotFoundException) {
            return 404;
        }
        if (error instanceof AuthorizationException || error instanceof AuthenticationException) {
            return 403;
        }
        if (error instanceof TopicExistsException || error instanceof GroupNotEmptyException) {
            return 409;
        }
        return error instanceof RetriableException ? 503 : 400;
    }
}
