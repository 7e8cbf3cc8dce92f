package dev.millrace.connector.jdbc.source.config;

import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.TableHeader;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.kafka.connect.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Spells the topics that a table may get by the settings. {@link dev.millrace.connector.jdbc.source.table.TableTopics} chooses among them.
 *
 * @param keepsNames whether records have a {@link TableHeader} where they need one
 */
public record TopicNames(String prefix, String format, boolean keepsNames, TableFilter filter) {

    /**
     * The topic of a table or of the query.
     *
     * @param table the header for its records
     * @param rowName the name of its rows' schema, which a schema registry does not let change; empty for the query
     */
    public record Topic(String name, @Nullable Header table, String rowName) {}

    static final String TABLE = "${table}";
    private static final String SCHEMA = "${schema}";
    private static final Pattern ILLEGAL = Pattern.compile("[^a-zA-Z0-9._-]");

    public TopicNames {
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

    /** The forms of a topic's name. Each but the first is for a table whose name another one has too. */
    public enum Form {
        PLAIN,
        WITH_SCHEMA,
        /** For names that differ only in signs. The header restores them. */
        WITH_HASH,
        /** For a.b beside another b and a table a_b. */
        WITH_SCHEMA_AND_HASH,
        /** For names in one schema that differ only in letter case, which the JDBC sink ignores. The target has this name too. */
        UNIQUE
    }

    public boolean hasTopicPerTable() {
        return format.contains(TABLE);
    }

    /** Returns a topic's name without the prefix. */
    public String spelling(QualifiedName table, Form form) {
        String schema = schemaOf(table.name());
        String plain = format.replace(SCHEMA, schema).replace(TABLE, filter.nameOf(table));
        String hash = TableHeader.hashSuffix(table.name().table());
        String text = switch (form) {
            case PLAIN -> plain;
            case WITH_SCHEMA -> schema + "." + plain;
            case WITH_HASH -> plain + hash;
            case WITH_SCHEMA_AND_HASH -> schema + "." + plain + hash;
            case UNIQUE ->
                plain + TableHeader.hashSuffix(schema + "." + table.name().table());
        };
        return ILLEGAL.matcher(text).replaceAll("_");
    }

    /** Returns a text that is the same for all topics that a sink would write to one target. */
    public String target(QualifiedName table, Form form) {
        String spelling = spelling(table, form);
        return keepsNames ? TableHeader.plain(spelling).toLowerCase(Locale.ROOT) : spelling;
    }

    public Topic topic(String table, Form form, String spelling) {
        boolean hasHeader = keepsNames && (form == Form.PLAIN || form == Form.WITH_HASH);
        return new Topic(prefix + spelling, hasHeader ? TableHeader.header(table, spelling) : null, table);
    }

    /** Returns the form that a table gets if it is free, beside these tables with the same plain target. */
    public static Form preferred(QualifiedName table, Collection<QualifiedName> rivals) {
        String name = table.name().table();
        List<String> others = rivals.stream()
                .filter(rival -> !rival.equals(table))
                .map(rival -> rival.name().table())
                .toList();
        if (others.contains(name) && !schemaOf(table.name()).equalsIgnoreCase("public")) {
            return Form.WITH_SCHEMA;
        }
        return others.isEmpty() || name.equals(TableHeader.plain(name)) ? Form.PLAIN : Form.WITH_HASH;
    }

    static String schemaOf(TableName table) {
        return table.parts().size() > 1 ? table.parts().get(0) : "main";
    }
}
