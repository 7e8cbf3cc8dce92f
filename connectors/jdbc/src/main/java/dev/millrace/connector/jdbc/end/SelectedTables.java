package dev.millrace.connector.jdbc.end;

import dev.millrace.connector.jdbc.sink.config.SinkSettings;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.config.TableFilter;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.Topics;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Selects the tables of a source, and keeps them apart from the targets of sinks in the same database. */
final class SelectedTables {

    private static final String TOPIC = "${topic}";

    private SelectedTables() {}

    /** Translates the key {@code tables}. */
    static void configure(EndDraft draft) {
        List<String> tables = draft.values("tables");
        String schema = JdbcUrls.schema(draft);
        String qualifier = schema.isEmpty() || schema.contains(",") ? "" : schema + ".";
        for (int i = 0; i < tables.size(); i++) {
            String table = tables.get(i).replace(',', '*'); // A comma would end the item of a list setting.
            String pattern = table.contains(".") ? table : qualifier + table;
            draft.add(SourceSettings.PATTERNS, pattern, "tables", Integer.toString(i));
        }
        if (tables.isEmpty()
                && !qualifier.isEmpty()
                && !draft.isGiven(
                        SourceSettings.WHITELIST, SourceSettings.INCLUDE_LIST, SourceSettings.SCHEMA_PATTERN)) {
            draft.add(SourceSettings.PATTERNS, qualifier + "*", "url");
        }
        List<String> names =
                tables.stream().filter(table -> !table.contains("*")).distinct().toList();
        if (names.stream().map(SelectedTables::withoutSchema).distinct().count() < names.size()) {
            draft.set(SourceSettings.TOPIC_FORMAT, "${schema}.${table}", "tables");
        }
        draft.set(SourceSettings.TABLE_HEADER, "true", "tables");
    }

    static List<Topics> topics(Map<String, String> config, String prefix) {
        List<String> tables = named(config);
        List<Topics> topics = tables.stream()
                .map(table -> Topics.table(prefix, withoutSchema(table)))
                .distinct()
                .toList();
        // The connector tells tables apart whose topics would be the same.
        boolean areKnown = !tables.isEmpty()
                && (!config.containsKey(SourceSettings.PATTERNS) || topics.size() == tables.size())
                && !config.containsKey(SourceSettings.TOPIC_FORMAT);
        return areKnown ? topics : Topics.tables(prefix);
    }

    /** Returns none unless a config names each table. */
    private static List<String> named(Map<String, String> config) {
        List<String> tables = ConnectorEnd.items(
                config,
                config.containsKey(SourceSettings.PATTERNS) ? SourceSettings.PATTERNS : SourceSettings.WHITELIST);
        return tables.stream().anyMatch(table -> table.contains("*")) ? List.of() : tables;
    }

    private static String withoutSchema(String table) {
        return table.substring(table.lastIndexOf('.') + 1).replaceAll("[\"`]", "");
    }

    /** Has a source leave out the tables that a sink writes. */
    static void excludeTargets(EndDraft source, EndDraft sink) {
        String format = sink.config().getOrDefault(SinkSettings.TABLE_NAME_FORMAT, TOPIC);
        String schema = JdbcUrls.schema(sink);
        boolean needsSchema = !schema.isEmpty() && !schema.equals(JdbcUrls.schema(source)) && !format.contains(".");
        for (Topics topics : sink.topics()) {
            String table =
                    (needsSchema ? schema + "." : "") + format.replace(TOPIC, topics.isOne() ? topics.target() : "*");
            // A name without a schema would also hide a named table of another schema.
            if (table.contains(".") || named(source.config()).isEmpty()) {
                source.add(SourceSettings.EXCLUDE_LIST, Topics.glob(table));
            }
        }
    }

    /** Returns whether a sink would write to a table that the source reads. */
    static boolean includeTarget(EndDraft source, EndDraft sink) {
        if (!JdbcUrls.schema(sink).equals(JdbcUrls.schema(source)) || sink.isGiven(SinkSettings.TABLES_MAPPING)) {
            return false;
        }
        String format = sink.config().getOrDefault(SinkSettings.TABLE_NAME_FORMAT, TOPIC);
        return sink.topics().stream().anyMatch(topics -> {
            String table = format.replace(TOPIC, topics.target());
            boolean isOwn = !topics.prefix().isEmpty() && source.uses(topics);
            return (isOwn && table.equalsIgnoreCase(topics.target())) || (topics.isOne() && asksFor(source, table));
        });
    }

    private static boolean asksFor(EndDraft source, String table) {
        // Without a schema, a name means that of the URL, where a sink's table without one is too.
        String qualified = (JdbcUrls.schema(source).isEmpty() ? "public" : JdbcUrls.schema(source)) + "." + table;
        try {
            return TableFilter.included(setting -> ConnectorEnd.items(source.config(), setting)).stream()
                    .map(Pattern::asMatchPredicate)
                    .anyMatch(matches -> matches.test(table) || matches.test(qualified));
        } catch (SettingException e) {
            return false; // The source's validation reports it.
        }
    }
}
