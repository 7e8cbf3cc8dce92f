package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jdbi.v3.core.JdbiException;

/** Keeps a mirror from deleting the rows that row-level security has begun to hide. An offset marks each topic whose rows were all visible. */
public record RowSecurity(SourceConfig config, OffsetStorageReader offsets, Consumer<List<SourceEvent>> batches) {

    static final Map<String, ?> ALL_ROWS = Map.of("rows", "all");

    /** Checks a relation between its reading and its comparison, since the security may be turned on while it is read. */
    void check(Relations relations, Relation relation, String topic) {
        if (!config.workerCompares || relations.session().dialect().refusePoliciesQuery() == null) {
            return;
        }
        Map<String, String> partition = Mirror.visibilityPartition(topic);
        Map<String, ?> before = Objects.requireNonNullElse(offsets.offset(partition), Map.of());
        Map<String, ?> visible = Map.of();
        if (!config.getBoolean(SourceSettings.ACCEPT_ROW_SECURITY)) {
            visible = relations.isRestricted(relation) ? Mirror.SOME_ROWS : ALL_ROWS;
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
            byTopic(config, relations, offsets).forEach((topic, relation) -> {
                if (ALL_ROWS.equals(offsets.get(Mirror.visibilityPartition(topic)))
                        && relations.isRestricted(relation.get())) {
                    throw refusal(topic);
                }
            });
        } catch (JdbiException e) {
            throw database.failed("the database can't be read: ", e);
        }
    }

    private static Map<String, Supplier<Relation>> byTopic(
            SourceConfig config, Relations relations, Map<?, ?> offsets) {
        String query = config.query;
        if (query != null) {
            return Map.of(config.topics.ofQuery().name(), () -> relations.ofQuery(query));
        }
        var selection = new Inheritance(config, relations, config.listTables(relations), table -> false);
        Map<String, Supplier<Relation>> found = new TreeMap<>();
        new TableTopics(config, relations, new StoredOffsets(offsets))
                .of(selection.tables())
                .forEach((table, topic) -> found.put(topic.name(), () -> selection.relationOf(table)));
        return found;
    }

    private static ConnectException refusal(String subject) {
        return Code.ACCESS_DENIED.error(
                "row-level security now applies to {}, and the mirror would delete the hidden rows from its targets;"
                        + " connect as a user with BYPASSRLS, or set {row.security.accept=true}",
                subject);
    }
}
