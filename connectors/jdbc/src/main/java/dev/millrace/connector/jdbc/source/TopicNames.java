package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.values.Printable;
import dev.millrace.connector.values.SettingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names the topics of tables. */
record TopicNames(String prefix, String format) {

    static final String TABLE = "${table}";
    private static final String SCHEMA = "${schema}";
    private static final Pattern ILLEGAL = Pattern.compile("[^a-zA-Z0-9._-]");

    TopicNames {
        check(SourceSettings.TOPIC_PREFIX, prefix);
        check(SourceSettings.TOPIC_FORMAT, format.replace(TABLE, "").replace(SCHEMA, ""));
    }

    private static void check(String setting, String text) {
        if (ILLEGAL.matcher(text).find()) {
            throw new SettingException(
                    setting,
                    "'" + Printable.line(text)
                            + "' can't be in a topic's name; use a-z, A-Z, digits, dots, hyphens and underscores");
        }
    }

    /** Returns the topic of a table, or of the query for null. */
    String of(@Nullable TableName table) {
        if (table == null) {
            return prefix;
        }
        String schema = table.parts().size() > 1 ? table.parts().get(0) : "main";
        return prefix
                + ILLEGAL.matcher(format.replace(SCHEMA, schema).replace(TABLE, table.table()))
                        .replaceAll("_");
    }

    /** Refuses tables that would share a topic, unless the format names one topic for many tables. */
    void requireDistinct(List<QualifiedName> tables) {
        Map<String, QualifiedName> topics = new HashMap<>();
        for (QualifiedName table : tables) {
            QualifiedName other = topics.put(of(table.name()), table);
            if (other != null && format.contains(TABLE)) {
                throw new SettingException(
                        SourceSettings.TOPIC_FORMAT,
                        "tables " + other + " and " + table + " would share the topic " + of(table.name())
                                + "; set it to ${schema}.${table}, or leave one table out");
            }
        }
    }
}
