package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jdbi.v3.core.JdbiException;

/** Keeps a mirror from deleting the rows that row-level security has begun to hide. An offset marks each topic whose rows were all visible. */
public record RowSecurity(SourceConfig config, OffsetStorageReader offsets, Consumer<List<SourceEvent>> batches) {

    public static final Map<String, ?> ALL_ROWS = Map.of("rows", "all");

    /** Checks a relation between its reading and its comparison, since the security may be turned on while it is read. */
    public void check(Relations relations, RelationRecords records) {
        if (!config.workerCompares || relations.session().dialect().refusePoliciesQuery() == null) {
            return;
        }
        Map<String, String> partition =
                Mirror.visibilityPartition(records.factory().topic());
        Map<String, ?> before = Objects.requireNonNullElse(offsets.offset(partition), Map.of());
        Map<String, ?> visible = Map.of();
        if (!config.getBoolean(SourceSettings.ACCEPT_ROW_SECURITY)) {
            visible = relations.isRestricted(records.planner().relation()) ? Mirror.SOME_ROWS : ALL_ROWS;
        }
        if (before.equals(ALL_ROWS) && visible.equals(Mirror.SOME_ROWS)) {
            throw refusal("it");
        }
        if (!visible.equals(before)) {
            batches.accept(List.of(new SourceEvent.Offset(partition, visible)));
        }
    }

    /** Checks all relations of a mirror, for a reading outside its task. */
    public static void checkAll(SourceConfig config, Map<?, ?> offsets) {
        if (!offsets.containsValue(ALL_ROWS) || config.getBoolean(SourceSettings.ACCEPT_ROW_SECURITY)) {
            return;
        }
        Database database = Database.connect(config.connection);
        try (database) {
            Relations relations = config.relationsOf(database);
            if (relations.session().dialect().refusePoliciesQuery() == null) {
                return;
            }
            var topics = new TableTopics(config, relations, new StoredOffsets(offsets));
            List<SourceRelation> selected = config.query == null
                    ? topics.of(new Inheritance(config, relations))
                    : List.of(topics.ofQuery(config.query));
            for (SourceRelation source : selected) {
                String topic = source.topic().name();
                if (ALL_ROWS.equals(offsets.get(Mirror.visibilityPartition(topic)))
                        && relations.isRestricted(source.relation().get())) {
                    throw refusal(Term.table(topic));
                }
            }
        } catch (JdbiException e) {
            throw database.failed("the database can't be read: ", e);
        }
    }

    private static ConnectException refusal(Object subject) {
        return Code.ACCESS_DENIED.error(
                "row-level security now applies to {}, and the mirror would delete the hidden rows from its targets;"
                        + " connect as a user with BYPASSRLS, or set {row.security.accept=true}",
                subject);
    }
}
