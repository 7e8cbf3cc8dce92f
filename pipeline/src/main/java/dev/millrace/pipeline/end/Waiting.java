package dev.millrace.pipeline.end;

import dev.millrace.pipeline.PipelineException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.RetriableException;

/** Waits for the response of a cluster, and turns a refusal into one line. */
final class Waiting {

    private Waiting() {}

    /**
     * Waits for a response.
     *
     * @throws RetriableException when the cluster is unavailable
     * @throws PipelineException when it refuses
     */
    static <T> T on(String what, KafkaFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof RetriableException passing) {
                throw passing;
            }
            throw new PipelineException("could not " + what + ": " + cause.getMessage(), cause);
        }
    }
}
