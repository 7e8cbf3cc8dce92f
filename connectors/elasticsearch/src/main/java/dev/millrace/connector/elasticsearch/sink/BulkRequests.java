package dev.millrace.connector.elasticsearch.sink;

import co.elastic.clients.elasticsearch._types.ErrorCause;
import co.elastic.clients.elasticsearch._types.VersionType;
import co.elastic.clients.elasticsearch.core.BulkRequest;
import co.elastic.clients.elasticsearch.core.bulk.BulkOperation;
import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import co.elastic.clients.util.BinaryData;
import co.elastic.clients.util.ContentType;
import dev.millrace.connector.elasticsearch.cluster.Statuses;
import dev.millrace.connector.elasticsearch.sink.document.Document;
import dev.millrace.connector.elasticsearch.sink.document.Document.Action;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Converts documents to bulk requests, and decides what the status of each one in the response means. */
final class BulkRequests {

    private static final int CONFLICT = 409;
    private static final int NOT_FOUND = 404;

    /** Conflicts between an update and changes by others are resolved by the server first. */
    private static final int RETRIES_ON_CONFLICT = 3;

    /** The result of a document's change. */
    enum Outcome {
        WRITTEN,
        /** The index has a newer version of the document, or exactly this one from an earlier delivery. */
        ALREADY_THERE,
        RETRY,
        REFUSED
    }

    private BulkRequests() {}

    /** @param requiresAlias whether an index that is no alias is refused, instead of being created */
    static BulkRequest of(List<Document> documents, boolean requiresAlias) {
        return BulkRequest.of(request -> request.requireAlias(requiresAlias ? true : null)
                .operations(documents.stream().map(BulkRequests::operation).toList()));
    }

    private static BulkOperation operation(Document document) {
        return BulkOperation.of(operation -> switch (document.action()) {
            case INDEX ->
                operation.index(index -> {
                    index.index(document.index()).id(document.id()).document(json(document.json()));
                    return document.version() == null
                            ? index
                            : index.version(document.version()).versionType(VersionType.ExternalGte);
                });
            case CREATE ->
                operation.create(create ->
                        create.index(document.index()).id(document.id()).document(json(document.json())));
            case UPSERT ->
                operation.update(update -> update.index(document.index())
                        .id(document.id())
                        .retryOnConflict(RETRIES_ON_CONFLICT)
                        .binaryAction(json(upsert(document.json()))));
            case DELETE ->
                operation.delete(delete -> delete.index(document.index())
                        .id(document.id())
                        .version(document.version())
                        .versionType(document.version() == null ? null : VersionType.ExternalGte));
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

    static Outcome outcome(Action action, int status) {
        if (status < 300 || (action == Action.DELETE && status == NOT_FOUND)) {
            return Outcome.WRITTEN;
        }
        if (status == CONFLICT) {
            return action == Action.UPSERT ? Outcome.RETRY : Outcome.ALREADY_THERE;
        }
        return Statuses.isTemporary(status) ? Outcome.RETRY : Outcome.REFUSED;
    }

    /** Returns the server's reason with its cause, which names the field and the expected type. */
    static String reason(BulkResponseItem item) {
        ErrorCause error = item.error();
        if (error == null) {
            return "Elasticsearch answered with status " + item.status();
        }
        StringBuilder reason =
                new StringBuilder(String.valueOf(error.type())).append(": ").append(error.reason());
        for (ErrorCause cause = error.causedBy(); cause != null; cause = cause.causedBy()) {
            reason.append("; ").append(cause.reason());
        }
        return reason.toString();
    }
}
