package dev.millrace.connector.elasticsearch.sink;

import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import dev.millrace.connector.elasticsearch.sink.BulkRequests.Outcome;
import dev.millrace.connector.elasticsearch.sink.document.Document;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides what a bulk response means for each document of the request. */
final class BulkOutcomes {

    private BulkOutcomes() {}

    /**
     * Returns an outcome for each document, in order. A change that a later one of the same document has overtaken is not repeated:
     * Elasticsearch forgets the version of a deleted document after a minute, so that the older change would bring it back.
     */
    static Outcome[] of(List<Document> sent, List<BulkResponseItem> items) {
        Outcome[] outcomes = new Outcome[sent.size()];
        boolean hasRetries = false;
        for (int i = 0; i < outcomes.length; i++) {
            outcomes[i] =
                    BulkRequests.outcome(sent.get(i).action(), items.get(i).status());
            hasRetries |= outcomes[i] == Outcome.RETRY;
        }
        if (hasRetries) {
            settleOvertaken(sent, outcomes);
        }
        return outcomes;
    }

    private static void settleOvertaken(List<Document> sent, Outcome[] outcomes) {
        Set<String> written = new HashSet<>();
        for (int i = outcomes.length - 1; i >= 0; i--) {
            Document document = sent.get(i);
            if (document.version() == null) {
                continue; // Each of these changes counts.
            }
            String place = document.index() + '/' + document.id();
            if (outcomes[i] == Outcome.WRITTEN || outcomes[i] == Outcome.ALREADY_THERE) {
                written.add(place);
            } else if (outcomes[i] == Outcome.RETRY && written.contains(place)) {
                outcomes[i] = Outcome.ALREADY_THERE;
            }
        }
    }
}
