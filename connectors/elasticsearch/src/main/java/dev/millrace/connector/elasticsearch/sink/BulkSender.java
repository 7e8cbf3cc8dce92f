package dev.millrace.connector.elasticsearch.sink;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.elasticsearch.core.BulkResponse;
import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import co.elastic.clients.transport.TransportException;
import dev.millrace.connector.elasticsearch.cluster.ConnectionConfig;
import dev.millrace.connector.elasticsearch.cluster.Statuses;
import dev.millrace.connector.elasticsearch.sink.BulkRequests.Outcome;
import dev.millrace.connector.elasticsearch.sink.document.Document;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.connect.errors.ConnectException;
import org.elasticsearch.client.ResponseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends bulk requests, one after the other, until all their documents are written or refused. The client's own bulk ingester is
 * no choice: it sends a refused document again behind later ones, so an old version could replace a new one.
 *
 * <p>One thread.
 */
final class BulkSender {

    private static final Logger LOG = LoggerFactory.getLogger(BulkSender.class);
    private static final int TOO_LARGE = 413;
    private static final int DOUBTFUL_MAX = 5;

    /** The pause between two attempts. */
    interface Pause {
        void await(long durationMs) throws InterruptedException;
    }

    /** Receives each document when it is written, or needs no write. */
    interface Written {
        void accept(Document document);
    }

    private final ElasticsearchClient client;
    private final ConnectionConfig.Retries retries;
    private final boolean requiresAlias;
    private final Refusals refusals;
    private final Written written;
    private final Pause pause;

    /** @param requiresAlias whether an index that is no alias is refused, instead of being created */
    BulkSender(
            ElasticsearchClient client,
            ConnectionConfig.Retries retries,
            boolean requiresAlias,
            Refusals refusals,
            Written written,
            Pause pause) {
        this.client = client;
        this.retries = retries;
        this.requiresAlias = requiresAlias;
        this.refusals = refusals;
        this.written = written;
        this.pause = pause;
    }

    /**
     * Writes documents. Returns when none is left.
     *
     * @throws ConnectException in one line, when the task has to fail
     */
    void send(List<Document> documents) throws InterruptedException {
        List<Document> left = documents;
        int failures = 0;
        int doubtful = 0;
        while (!left.isEmpty()) {
            int before = left.size();
            String error;
            try {
                BulkResponse response = client.bulk(BulkRequests.of(left, requiresAlias));
                List<Document> again = new ArrayList<>();
                error = handle(left, response, again);
                left = again;
                doubtful = 0;
            } catch (ElasticsearchException | IOException e) {
                int status = status(e);
                if (status == TOO_LARGE) {
                    sendHalves(left);
                    return;
                }
                doubtful += Statuses.isDoubtful(status) ? 1 : 0;
                error = retriable(status, doubtful, e);
            }
            if (!left.isEmpty()) {
                failures = left.size() < before ? 1 : failures + 1;
                await(failures, left.size(), error);
            }
        }
    }

    /** Returns the last temporary error; adds the documents to send again. */
    private String handle(List<Document> sent, BulkResponse response, List<Document> again) {
        String error = "";
        List<BulkResponseItem> items = response.items();
        if (items.size() != sent.size()) {
            throw new ConnectException("Elasticsearch answered " + items.size() + " of " + sent.size()
                    + " changes: is connection.url that of another service?");
        }
        Outcome[] outcomes = BulkOutcomes.of(sent, items);
        for (int i = 0; i < sent.size(); i++) {
            Document document = sent.get(i);
            if (outcomes[i] == Outcome.RETRY) {
                error = BulkRequests.reason(items.get(i));
                again.add(document);
                continue;
            }
            if (outcomes[i] == Outcome.REFUSED) {
                refusals.refuse(document.record(), BulkRequests.reason(items.get(i)));
            }
            written.accept(document);
        }
        return error;
    }

    /** Returns the status of a response, or 0 if there was none. The client has three exceptions for a refused request. */
    private static int status(Exception failure) {
        if (failure instanceof ElasticsearchException refused) {
            return refused.status();
        }
        if (failure instanceof ResponseException refused) {
            return refused.getResponse().getStatusLine().getStatusCode();
        }
        return failure instanceof TransportException refused ? Math.max(0, refused.statusCode()) : 0;
    }

    /** @param doubtful the number of answers in a row that may be wrong */
    private static String retriable(int status, int doubtful, Exception failure) {
        String message = failure.toString().replaceAll("\\s+", " ");
        boolean isDoubtful = Statuses.isDoubtful(status) && doubtful <= DOUBTFUL_MAX;
        if (status == 0 || Statuses.isTemporary(status) || isDoubtful) {
            return message;
        }
        String remedy = status == 401 || status == 403
                ? "; check connection.username and connection.password, and the rights to write and create indexes"
                : "";
        throw new ConnectException(
                "Elasticsearch refused a bulk request with status " + status + ": " + message + remedy, failure);
    }

    private void sendHalves(List<Document> documents) throws InterruptedException {
        if (documents.size() == 1) {
            Document document = documents.get(0);
            refusals.refuse(
                    document.record(),
                    "the document has " + document.json().length
                            + " bytes, more than Elasticsearch accepts (http.max_content_length)");
            written.accept(document);
            return;
        }
        int half = documents.size() / 2;
        send(documents.subList(0, half));
        send(documents.subList(half, documents.size()));
    }

    private void await(int failures, int left, String error) throws InterruptedException {
        if (failures > retries.max()) {
            throw new ConnectException("given up after " + retries.max() + " retries (max.retries): " + error);
        }
        long pauseMs = retries.pauseMs(failures, ThreadLocalRandom.current().nextDouble());
        LOG.warn("Sending again: documents={} failures={} pauseMs={} error={}", left, failures, pauseMs, error);
        pause.await(pauseMs);
    }
}
