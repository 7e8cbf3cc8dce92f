package dev.millrace.connector.jdbc.mysql.log;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** The foreign keys through which InnoDB changes rows without logging them. Has those above the selected tables, by folded names. */
final class Cascades {

    private static final Set<Integer> MISSING = Set.of(1049, 1146);
    private static final Pattern FOREIGN_KEY =
            Pattern.compile("(?m)^\\s*CONSTRAINT .* FOREIGN KEY \\((.*)\\) REFERENCES " + Names.TABLE
                    + " \\((.*)\\)(.* (?:CASCADE|SET NULL).*)");

    /** @param referenced columns of the parent */
    private record Reference(TableName child, BitSet columns, BitSet referenced, String rules) {
        boolean actsOn(String operation) {
            return rules.contains(operation + " CASCADE") || rules.contains(operation + " SET NULL");
        }
    }

    /** @param columns the changed ones; null for a delete */
    record Effect(TableName table, @Nullable BitSet columns) {}

    private final Map<TableName, List<Reference>> byParent = new HashMap<>();
    private final Map<TableName, String> obstacles = new HashMap<>();
    private final Server server;

    Cascades(Layouts layouts, Set<TableName> selected) {
        server = layouts.server();
        Set<TableName> known = new HashSet<>(selected);
        Set<TableName> hidden = new HashSet<>();
        Set<TableName> versioned = new HashSet<>();
        for (Queue<TableName> open = new ArrayDeque<>(selected); !open.isEmpty(); ) {
            TableName child = open.remove();
            String definition = definition(child, hidden);
            if (definition.contains(" WITH SYSTEM VERSIONING")) {
                versioned.add(child);
            }
            for (Matcher key = FOREIGN_KEY.matcher(definition); key.find(); ) {
                TableName parent = Names.table(key.group(2), child.parts().get(0));
                byParent.computeIfAbsent(server.folded(parent), name -> new ArrayList<>())
                        .add(new Reference(
                                server.folded(child),
                                columns(layouts.read(child), key.group(1)),
                                columns(layouts.read(parent), key.group(3)),
                                key.group(4)));
                if (known.add(parent)) {
                    open.add(parent);
                }
            }
        }
        // The log has their deletes as updates.
        versioned.forEach(table -> below(server.folded(table))
                .forEach(
                        child -> obstacles.put(child, "changes may cascade to it from the system-versioned " + table)));
        for (TableName table : hidden) {
            String grant = "; run GRANT SELECT ON " + Names.quoted(table) + " TO " + server.account() + ";";
            String obstacle = "changes may cascade to it through " + table + ", which the user can't see" + grant;
            below(server.folded(table)).forEach(child -> obstacles.put(child, obstacle));
            obstacles.put(server.folded(table), "the user can't see its foreign keys, which may cascade" + grant);
        }
    }

    /** MariaDB's information_schema hides the rules of a foreign key from a user who may only read. */
    private String definition(TableName table, Set<TableName> hidden) {
        try {
            return server.list("SHOW CREATE TABLE " + Names.quoted(table), (row, context) -> row.getString(2))
                    .get(0);
        } catch (JdbiException e) {
            SQLException cause = Database.cause(e);
            if (Server.isDenied(e)) {
                hidden.add(table);
            } else if (cause == null || !MISSING.contains(cause.getErrorCode())) {
                throw e;
            }
            return "";
        }
    }

    private static BitSet columns(Layouts.Layout layout, String list) {
        List<String> names = Names.of(list);
        BitSet columns = new BitSet();
        for (DeclaredColumn column : layout.columns()) {
            columns.set(column.place(), names.stream().anyMatch(column.name()::equalsIgnoreCase));
        }
        return columns;
    }

    Optional<String> obstacle(TableName table) {
        return Optional.ofNullable(obstacles.get(server.folded(table)));
    }

    Set<TableName> parents() {
        return byParent.keySet();
    }

    /** Returns the tables that any change of a table may reach. */
    Set<TableName> below(TableName table) {
        BitSet all = new BitSet();
        byParent.getOrDefault(table, List.of()).forEach(reference -> all.or(reference.referenced()));
        Set<TableName> reached = reachedBy(table, all);
        reached.addAll(reachedBy(table, null));
        return reached;
    }

    /** Returns the tables that an update of these columns reaches; for null, a delete. */
    private Set<TableName> reachedBy(TableName table, @Nullable BitSet columns) {
        return effects(table, columns).stream().map(Effect::table).collect(Collectors.toCollection(HashSet::new));
    }

    Set<Effect> effects(TableName table, @Nullable BitSet columns) {
        Set<Effect> effects = new HashSet<>();
        spread(table, columns, effects);
        return effects;
    }

    private void spread(TableName table, @Nullable BitSet columns, Set<Effect> effects) {
        for (Reference key : byParent.getOrDefault(table, List.of())) {
            boolean acts = columns == null
                    ? key.actsOn("DELETE")
                    : key.actsOn("UPDATE") && columns.intersects(key.referenced());
            BitSet changed = columns == null && key.rules().contains("DELETE CASCADE") ? null : key.columns();
            if (acts && effects.add(new Effect(key.child(), changed))) {
                spread(key.child(), changed, effects);
            }
        }
    }
}
