package dev.millrace.connector.elasticsearch.sink;

import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.transport.TransportException;
import dev.millrace.connector.elasticsearch.cluster.ConnectionConfig.Retries;
import dev.millrace.connector.elasticsearch.cluster.RefusedException;
import dev.millrace.connector.elasticsearch.cluster.TooLargeException;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.elasticsearch.client.ResponseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the failures in a row of one lane, pauses after each, and decides when to give up. One thread. */
final class Attempts {

    static final Text RIGHTS = Text.format(
            "; check {connection.username} and {connection.password}, and the rights to write and create indexes");

    private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);
    /** Elasticsearch has no reason for these answers to a whole request, but a proxy that restarts gives them. */
    private static final Set<Integer> DOUBTFUL = Set.of(400, 404, 409);

    private static final int DOUBTFUL_MAX = 5;

    private final Retries retries;
    private final Contact contact;
    private int failures;
    /** The number of answers in a row that may be wrong. */
    private int doubtful;

    Attempts(Retries retries, Contact contact) {
        this.contact = contact;
        this.retries = retries;
    }

    /** Returns the status of a response, or 0 if there was none. The clients have four exceptions for a refused request. */
    static int status(Exception failure) {
        if (failure instanceof RefusedException refused) {
            return refused.status();
        }
        if (failure instanceof ElasticsearchException refused) {
            return refused.status();
        }
        if (failure instanceof ResponseException refused) {
            return refused.getResponse().getStatusLine().getStatusCode();
        }
        return failure instanceof TransportException refused ? Math.max(0, refused.statusCode()) : 0;
    }

    void progressed() {
        if (failures > 0) {
            contact.onSuccess(this);
        }
        failures = 0;
        doubtful = 0;
    }

    /**
     * Pauses after a request that has failed as a whole.
     *
     * @throws ConnectException in one line, when the task has to fail
     */
    void awaitAfter(Exception failure) throws InterruptedException {
        int status = status(failure);
        String message = failure.toString().replaceAll("\\s+", " ");
        boolean passes = failure instanceof RefusedException refused
                ? Faults.passes(refused)
                : RefusedException.TEMPORARY_STATUSES.contains(status) || message.contains("cluster_block_exception");
        boolean isUnanswered = status == 0 && !(failure instanceof TooLargeException);
        if (!passes && !isUnanswered && (!DOUBTFUL.contains(status) || ++doubtful > DOUBTFUL_MAX)) {
            String cause = "Elasticsearch refused a request with status " + status + ": " + message;
            throw (status == 401 || status == 403
                            ? Problem.of(Code.ACCESS_DENIED, cause, RIGHTS)
                            : Problem.of(Code.OTHER, cause))
                    .toException(failure);
        }
        pause(message);
    }

    /**
     * Pauses after a response with changes to send again.
     *
     * @throws ConnectException in one line, when the task has to fail
     */
    void awaitAfter(String error) throws InterruptedException {
        doubtful = 0;
        pause(error);
    }

    private void pause(String error) throws InterruptedException {
        if (++failures > retries.max()) {
            throw Code.UNREACHABLE.error("given up after {} retries ({max.retries}): {}", retries.max(), error);
        }
        long pauseMs = retries.pauseMs(failures);
        LOG.info("Sending again: failures={} pauseMs={} error={}", failures, pauseMs, error);
        contact.onRetry(this, "Elasticsearch takes no documents: " + error);
        Thread.sleep(pauseMs);
    }
}
