package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the database which rows its foreign keys would refuse, many rows in one query. The answers only save attempts: the
 * database's own checks decide about each row.
 */
public final class ForeignKeys {

    private static final Logger LOG = LoggerFactory.getLogger(ForeignKeys.class);
    private static final int LINKS_PER_QUERY = 100;

    private final Database database;
    private final Dialect dialect;
    private final Map<TableName, List<ForeignKey>> byTable = new HashMap<>();
    private @Nullable Set<ForeignKey> all;

    public ForeignKeys(Database database, Dialect dialect) {
        this.database = database;
        this.dialect = dialect;
    }

    public void forget() {
        all = null;
        byTable.clear();
    }

    /** Returns the keys from and to a table. */
    public List<ForeignKey> of(TableName table) {
        Set<ForeignKey> keys = all == null ? ask(handle -> Catalog.foreignKeys(handle.getConnection(), dialect)) : all;
        all = keys;
        return byTable.computeIfAbsent(table, wanted -> keys.stream()
                .filter(key -> key.child().equals(wanted) || key.parent().equals(wanted))
                .toList());
    }

    List<Link> links(SinkRow row) {
        boolean deletes = row.action() == SinkRow.Action.DELETE;
        TableName table = row.target().table();
        List<Link> links = new ArrayList<>();
        for (ForeignKey key : of(table)) {
            if (deletes
                    ? key.restrictsDeletes() && key.parent().equals(table)
                    : key.child().equals(table)) {
                Key values = row.valuesOf(deletes ? key.parentColumns() : key.childColumns());
                if (values != null) {
                    links.add(new Link(key, deletes, values));
                }
            }
        }
        return links;
    }

    /** Returns the links whose conditions don't hold. */
    Set<Link> unmet(Collection<Link> links) {
        Set<Link> unmet = new HashSet<>();
        for (List<Link> alike : links.stream()
                .collect(Collectors.groupingBy(link -> List.of(link.key(), link.toChildren())))
                .values()) {
            for (int from = 0; from < alike.size(); from += LINKS_PER_QUERY) {
                List<Link> some = alike.subList(from, Math.min(alike.size(), from + LINKS_PER_QUERY));
                unmet.addAll(ask(handle -> unmet(handle.getConnection(), some)));
            }
        }
        return unmet;
    }

    private Set<Link> unmet(Connection connection, List<Link> alike) throws SQLException {
        ForeignKey key = alike.get(0).key();
        boolean toChildren = alike.get(0).toChildren();
        String sql = toChildren
                ? dialect.exists(key.child(), key.childColumns(), alike.size())
                : dialect.exists(key.parent(), key.parentColumns(), alike.size());
        Set<Link> unmet = new HashSet<>();
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            int parameter = 1;
            for (Link link : alike) {
                for (Object value : link.values().values()) {
                    query.setObject(parameter++, dialect.types().parameter(value));
                }
            }
            try (ResultSet found = query.executeQuery()) {
                found.next();
                for (int i = 0; i < alike.size(); i++) {
                    if (found.getBoolean(i + 1) == toChildren) {
                        unmet.add(alike.get(i));
                    }
                }
            }
        }
        return unmet;
    }

    /** Returns nothing when the user may not read the table, or a value is wrong. The rows are then found by attempts. */
    private <T> Set<T> ask(HandleCallback<Set<T>, SQLException> query) {
        try {
            return database.call(query);
        } catch (JdbiException e) {
            if (database.isTransient(e)) {
                throw e;
            }
            LOG.debug("foreign keys not looked up: error={}", database.explain(e));
            return Set.of();
        }
    }
}
