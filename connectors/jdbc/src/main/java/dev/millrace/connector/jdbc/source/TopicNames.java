package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.database.TableHeader;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.Printable;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.connect.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Names the topics of tables.
 *
 * @param keepsNames whether records have a {@link TableHeader} where they need one
 */
record TopicNames(String prefix, String format, boolean keepsNames) {

    /** The topic of a table or of the query, and the header for its records. */
    record Topic(String name, @Nullable Header table) {}

    static final String TABLE = "${table}";
    private static final String SCHEMA = "${schema}";
    private static final Pattern ILLEGAL = Pattern.compile("[^a-zA-Z0-9._-]");

    TopicNames {
        check(SourceSettings.TOPIC_PREFIX, prefix);
        check(SourceSettings.TOPIC_FORMAT, format.replace(TABLE, "").replace(SCHEMA, ""));
        keepsNames = keepsNames && format.equals(TABLE);
    }

    private static void check(String setting, String text) {
        if (ILLEGAL.matcher(text).find()) {
            throw new SettingException(
                    setting,
                    "'" + Printable.line(text)
                            + "' can't be in a topic's name; use a-z, A-Z, digits, dots, hyphens and underscores");
        }
    }

    Topic ofQuery() {
        return new Topic(prefix, null);
    }

    /**
     * Returns the topics of tables. Kept names that a topic can't tell apart end in their hash.
     *
     * @throws SettingException for tables that would share a topic, unless the format names one topic for many tables
     */
    Map<QualifiedName, Topic> of(List<QualifiedName> tables, TableFilter filter) {
        Map<String, Long> uses = tables.stream()
                .collect(Collectors.groupingBy(table -> folded(spelling(table, filter)), Collectors.counting()));
        Set<QualifiedName> namesakes = keepsNames ? namesakes(tables) : Set.of();
        Map<QualifiedName, Topic> topics = new HashMap<>();
        Map<String, QualifiedName> owners = new HashMap<>();
        for (QualifiedName table : tables) {
            String name = table.name().table();
            String spelling = spelling(table, filter);
            if (namesakes.contains(table)) {
                spelling = ILLEGAL.matcher(table.name().parts().get(0)).replaceAll("_") + "." + spelling;
            } else if (keepsNames
                    && uses.getOrDefault(folded(spelling), 0L) > 1
                    && !name.equals(TableHeader.plain(name))) {
                spelling += "-" + Integer.toHexString(name.hashCode());
            }
            QualifiedName other = owners.put(spelling, table);
            if (other != null && format.contains(TABLE)) {
                throw new SettingException(
                        SourceSettings.TOPIC_FORMAT,
                        "tables " + other + " and " + table + " would share the topic " + prefix + spelling + "; set "
                                + SourceSettings.TOPIC_FORMAT + " to ${schema}.${table}, or leave one table out");
            }
            topics.put(
                    table,
                    new Topic(
                            prefix + spelling,
                            keepsNames && !namesakes.contains(table) ? TableHeader.header(name, spelling) : null));
        }
        if (keepsNames) {
            requireDistinctInAnyCase(
                    tables.stream().filter(table -> !namesakes.contains(table)).toList());
        }
        return topics;
    }

    /** Returns the tables that have the name of one in another schema. That in the schema public keeps its plain topic. */
    static Set<QualifiedName> namesakes(List<QualifiedName> tables) {
        return tables.stream()
                .collect(Collectors.groupingBy(table -> table.name().table()))
                .values()
                .stream()
                .filter(alike -> alike.size() > 1)
                .flatMap(List::stream)
                .filter(table -> !table.name().parts().get(0).equalsIgnoreCase("public"))
                .collect(Collectors.toSet());
    }

    private static String folded(String spelling) {
        return TableHeader.plain(spelling).toLowerCase(Locale.ROOT);
    }

    private String spelling(QualifiedName table, TableFilter filter) {
        List<String> parts = table.name().parts();
        String schema = parts.size() > 1 ? parts.get(0) : "main";
        return ILLEGAL.matcher(format.replace(SCHEMA, schema).replace(TABLE, filter.nameOf(table)))
                .replaceAll("_");
    }

    /** The JDBC sink finds tables in any case. */
    private static void requireDistinctInAnyCase(List<QualifiedName> tables) {
        Map<String, QualifiedName> names = new HashMap<>();
        for (QualifiedName table : tables) {
            QualifiedName other = names.put(table.name().table().toLowerCase(Locale.ROOT), table);
            if (other != null) {
                throw new SettingException(
                        SourceSettings.TABLE_HEADER,
                        "tables " + other + " and " + table
                                + " differ in letter case only, so a sink would write them to"
                                + " one table; rename one, leave one out, or create both in the target and set "
                                + SourceSettings.TABLE_HEADER + "=false");
            }
        }
    }
}
