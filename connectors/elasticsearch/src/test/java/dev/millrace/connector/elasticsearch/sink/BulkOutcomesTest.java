package dev.millrace.connector.elasticsearch.sink;

import static dev.millrace.connector.elasticsearch.sink.BulkOutcomes.Outcome.OVERTAKEN;
import static dev.millrace.connector.elasticsearch.sink.BulkOutcomes.Outcome.REFUSED;
import static dev.millrace.connector.elasticsearch.sink.BulkOutcomes.Outcome.RETRY;
import static dev.millrace.connector.elasticsearch.sink.BulkOutcomes.Outcome.WRITTEN;
import static org.assertj.core.api.Assertions.assertThat;

import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import co.elastic.clients.elasticsearch.core.bulk.OperationType;
import dev.millrace.connector.elasticsearch.Worker;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import dev.millrace.connector.elasticsearch.sink.document.Change.Action;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BulkOutcomesTest {

    private static Change change(Action action, String id, long offset) {
        return new Change(Worker.record(offset, id, Map.of()), "orders", id, action, offset, true, null);
    }

    private static BulkResponseItem status(int status) {
        return BulkResponseItem.of(
                item -> item.operationType(OperationType.Index).index("orders").status(status));
    }

    private static BulkResponseItem error(int status, String type, String reason) {
        return BulkResponseItem.of(item -> item.operationType(OperationType.Index)
                .index("orders")
                .status(status)
                .error(error -> error.type(type).reason(reason)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | strict_dynamic_mapping_exception | mapping set to strict                        | REFUSED
            400 | illegal_argument_exception       | mapper [n] cannot be changed from type       | REFUSED
            403 | cluster_block_exception          | index [orders] blocked by                    | RETRY
            400 | index_closed_exception           | closed                                       | RETRY
            400 | validation_exception             | has [2]/[1] maximum normal shards open       | RETRY
            403 | security_exception               | action is unauthorized                       | FAILED
            404 | index_not_found_exception        | no such index                                | FAILED
            400 | invalid_index_name_exception     | must not start with _                        | FAILED
            400 | illegal_argument_exception       | no write index is defined for alias [orders] | FAILED
            400 | illegal_argument_exception       | pipeline with id [p] does not exist          | FAILED
            """)
    void only_a_fault_of_the_document_refuses_it(int status, String type, String reason, BulkOutcomes.Outcome outcome) {
        assertThat(BulkOutcomes.of(List.of(change(Action.INDEX, "a", 0)), List.of(error(status, type, reason)), false))
                .containsExactly(outcome);
    }

    @Test
    void a_refused_change_is_repeated_unless_a_later_one_of_the_same_document_is_written() {
        List<Change> sent = List.of(
                change(Action.INDEX, "a", 0),
                change(Action.INDEX, "b", 1),
                change(Action.INDEX, "c", 2),
                change(Action.DELETE, "a", 3),
                change(Action.INDEX, "c", 4));
        assertThat(BulkOutcomes.of(
                        sent,
                        List.of(
                                status(429),
                                status(429),
                                status(429),
                                status(200),
                                error(400, "document_parsing_exception", "")),
                        false))
                .containsExactly(OVERTAKEN, RETRY, RETRY, WRITTEN, REFUSED);
    }
}
