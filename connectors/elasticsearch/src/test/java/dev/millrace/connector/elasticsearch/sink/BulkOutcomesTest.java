package dev.millrace.connector.elasticsearch.sink;

import static dev.millrace.connector.elasticsearch.sink.BulkRequests.Outcome.ALREADY_THERE;
import static dev.millrace.connector.elasticsearch.sink.BulkRequests.Outcome.REFUSED;
import static dev.millrace.connector.elasticsearch.sink.BulkRequests.Outcome.RETRY;
import static dev.millrace.connector.elasticsearch.sink.BulkRequests.Outcome.WRITTEN;
import static org.assertj.core.api.Assertions.assertThat;

import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import co.elastic.clients.elasticsearch.core.bulk.OperationType;
import dev.millrace.connector.elasticsearch.Worker;
import dev.millrace.connector.elasticsearch.sink.document.Document;
import dev.millrace.connector.elasticsearch.sink.document.Document.Action;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BulkOutcomesTest {

    private static Document change(Action action, String id, long offset) {
        return new Document(Worker.record(offset, id, Map.of()), "orders", id, action, offset, new byte[0]);
    }

    private static BulkResponseItem status(int status) {
        return BulkResponseItem.of(
                item -> item.operationType(OperationType.Index).index("orders").status(status));
    }

    @Test
    void a_refused_change_is_repeated_unless_a_later_one_of_the_same_document_is_written() {
        List<Document> sent = List.of(
                change(Action.INDEX, "a", 0),
                change(Action.INDEX, "b", 1),
                change(Action.INDEX, "c", 2),
                change(Action.DELETE, "a", 3),
                change(Action.INDEX, "c", 4));
        assertThat(BulkOutcomes.of(sent, List.of(status(429), status(429), status(429), status(200), status(400))))
                .containsExactly(ALREADY_THERE, RETRY, RETRY, WRITTEN, REFUSED);
    }
}
