package dev.millrace.connector.elasticsearch.sink;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._types.VersionType;
import co.elastic.clients.elasticsearch.core.bulk.BulkOperation;
import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import co.elastic.clients.util.BinaryData;
import co.elastic.clients.util.ContentType;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/** Sends changes as one bulk request, for the sink and for a repair. Thread-safe. */
public final class BulkRequests {

    /** Conflicts between an update and changes by others are resolved by the server first. */
    private static final int RETRIES_ON_CONFLICT = 3;

    private final ElasticsearchClient client;

    /** Whether an index that is no alias is refused, instead of being created. */
    private final boolean requiresAlias;

    public BulkRequests(Rest rest, ElasticsearchSinkConfig config) {
        this.client = rest.typed();
        this.requiresAlias = config.requiresAlias();
    }

    /** Returns the result of each change, in order. */
    public <T> List<BulkResponseItem> send(List<T> writes, Function<T, Change> change, Function<T, byte[]> document)
            throws IOException {
        List<BulkOperation> operations = writes.stream()
                .map(write -> operation(change.apply(write), document.apply(write)))
                .toList();
        return client.bulk(request ->
                        request.requireAlias(requiresAlias ? true : null).operations(operations))
                .items();
    }

    private static BulkOperation operation(Change change, byte[] document) {
        return BulkOperation.of(operation -> switch (change.action()) {
            case INDEX ->
                operation.index(index -> {
                    index.index(change.index()).id(change.id()).document(json(document));
                    return change.version() == null
                            ? index
                            : index.version(change.version()).versionType(VersionType.ExternalGte);
                });
            case PREPARE -> throw new IllegalArgumentException("a preparation is not sent");
            case CREATE ->
                operation.create(
                        create -> create.index(change.index()).id(change.id()).document(json(document)));
            case UPSERT ->
                operation.update(update -> update.index(change.index())
                        .id(change.id())
                        .retryOnConflict(RETRIES_ON_CONFLICT)
                        .binaryAction(json(upsert(document))));
            case DELETE ->
                operation.delete(delete -> delete.index(change.index())
                        .id(change.id())
                        .version(change.version())
                        .versionType(change.version() == null ? null : VersionType.ExternalGte));
        });
    }

    private static BinaryData json(byte[] json) {
        return BinaryData.of(json, ContentType.APPLICATION_JSON);
    }

    private static byte[] upsert(byte[] json) {
        byte[] start = "{\"doc_as_upsert\":true,\"doc\":".getBytes(StandardCharsets.US_ASCII);
        byte[] action = new byte[start.length + json.length + 1];
        System.arraycopy(start, 0, action, 0, start.length);
        System.arraycopy(json, 0, action, start.length, json.length);
        action[action.length - 1] = '}';
        return action;
    }
}
