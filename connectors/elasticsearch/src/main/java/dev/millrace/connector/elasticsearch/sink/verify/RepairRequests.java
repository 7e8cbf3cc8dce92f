package dev.millrace.connector.elasticsearch.sink.verify;

import co.elastic.clients.elasticsearch._types.ErrorCause;
import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.sink.BulkOutcomes;
import dev.millrace.connector.elasticsearch.sink.BulkRequests;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.connector.elasticsearch.sink.Faults;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends the changes of a repair in bulk requests. Each change by another program has raised a document's version, perhaps beyond the
 * offset of its next record. So a document that has a version is deleted first, and begins again at 0.
 */
final class RepairRequests {
    private static final int CONFLICT = 409;
    private static final int REPORTS_MAX = 10;

    /** Each batch with conflicts changes a setting twice. */
    private static final int CHANGES_MAX = 10_000;

    @SuppressWarnings("ArrayRecordComponent") // None is compared.
    private record Write(Change change, byte[] document) {
        Write as(Change.Action action, @Nullable Long version) {
            return new Write(change.as(action, change.id(), version), document);
        }
    }

    private record Conflict(Write write, String index, long storedVersion) {}

    private final BulkRequests requests;
    private final Rest rest;
    private final long bytesMax;
    private final boolean versionsAreOffsets;
    private final List<Write> batch = new ArrayList<>();
    private final Set<String> reported = new LinkedHashSet<>();
    private long bytes;

    RepairRequests(Rest rest, ElasticsearchSinkConfig config) {
        this.requests = new BulkRequests(rest, config);
        this.rest = rest;
        this.bytesMax = config.bulk().bytes();
        this.versionsAreOffsets = config.documentRules().versionsAreOffsets();
    }

    void add(Change change, byte[] document) throws IOException {
        if (batch.size() == CHANGES_MAX || bytes + document.length > bytesMax) {
            flush();
        }
        batch.add(new Write(change, document));
        bytes += document.length;
    }

    void flush() throws IOException {
        List<Conflict> conflicts = send(batch, versionsAreOffsets);
        batch.clear();
        bytes = 0;
        try (var forgetting = new ForgottenDeletes(rest)) {
            List<Write> again = new ArrayList<>();
            for (Conflict conflict : conflicts) {
                Write write = conflict.write();
                if (forgetting.begin(conflict.index())) {
                    again.addAll(List.of(write.as(Change.Action.DELETE, null), write));
                } else {
                    again.add(
                            conflict.storedVersion() == Long.MAX_VALUE
                                    ? write
                                    : write.as(write.change().action(), conflict.storedVersion()));
                }
            }
            send(again, false);
        }
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<Conflict> send(List<Write> writes, boolean returnsConflicts) throws IOException {
        if (writes.isEmpty()) {
            return List.of();
        }
        List<BulkResponseItem> items = requests.send(writes, Write::change, Write::document);
        List<Conflict> conflicts = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            BulkResponseItem item = items.get(i);
            ErrorCause error = item.error();
            if (item.status() == CONFLICT && returnsConflicts) {
                conflicts.add(new Conflict(writes.get(i), item.index(), BulkOutcomes.storedVersion(item)));
            } else if (error != null
                    && !(writes.get(i).change().action() == Change.Action.DELETE
                            && Faults.MISSING_INDEX.equals(error.type()))) {
                report("index " + item.index() + " has refused changes: "
                        + error.type()); // The reason may quote values.
            }
        }
        return conflicts;
    }

    void report(String line) {
        if (reported.size() < REPORTS_MAX) {
            reported.add(line);
        }
    }

    List<String> reported() {
        return List.copyOf(reported);
    }
}
