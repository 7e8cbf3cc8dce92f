package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.MirrorSignal;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Keeps a mirror from deleting the rows that row-level security has begun to hide. An offset marks each topic that has had all rows. */
record RowSecurity(SourceConfig config, OffsetStorageReader offsets, Consumer<List<SourceRecord>> batches) {

    static final Map<String, ?> ALL_ROWS = Map.of("rows", "all");

    static Map<String, String> partition(String topic) {
        return Map.of(Mirror.PARTITION, "#visible:" + topic);
    }

    /** Checks a relation between its reading and its comparison, since the security may be turned on while it is read. */
    void check(Relations relations, Relation relation, String topic) {
        if (!config.workerCompares || relations.session().dialect().refusePoliciesQuery() == null) {
            return;
        }
        boolean isAccepted = config.getBoolean(SourceSettings.ACCEPT_ROW_SECURITY);
        boolean hadAllRows = ALL_ROWS.equals(offsets.offset(partition(topic)));
        boolean hasAllRows = !isAccepted && !relations.isRestricted(relation);
        if (hadAllRows && !hasAllRows && !isAccepted) {
            throw new ConnectException(
                    "row-level security now applies to it, and the mirror would delete the hidden rows from its targets;"
                            + " connect as a user with BYPASSRLS, or set row.security.accept=true");
        }
        if (hadAllRows != hasAllRows) {
            Map<String, ?> offset = hasAllRows ? ALL_ROWS : Map.of();
            batches.accept(List.of(MirrorSignal.STORE.toRecord(List.of(), partition(topic), offset)));
        }
    }
}
