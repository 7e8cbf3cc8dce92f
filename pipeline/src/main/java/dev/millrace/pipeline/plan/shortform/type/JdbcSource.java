package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Source;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.PatternSyntaxException;

/** Tables of a database, each as a topic, with its primary key and exact values. */
final class JdbcSource implements SourceType {

    private static final String NAMES = "table.whitelist";
    private static final String PATTERNS = "table.include.list";
    private static final String PREFIX = "topic.prefix";
    private static final String TOPIC_FORMAT = "topic.name.format";
    private static final String WITH_SCHEMA = "${schema}.${table}";
    private static final String POLL_INTERVAL = "poll.interval.ms";

    @Override
    public String name() {
        return "jdbc";
    }

    @Override
    public String connectorClass() {
        return "dev.millrace.connector.jdbc.JdbcSourceConnector";
    }

    @Override
    public Set<String> keys() {
        return Set.of("url", "tables", "cursor");
    }

    @Override
    public void translate(Source source, Draft draft) {
        Endpoint endpoint = source.endpoint();
        DatabaseUrl.set(draft);
        boolean isQuery = isQuery(endpoint.config());
        draft.set(PREFIX, isQuery ? source.topicName() : source.topicPrefix(), endpoint.at("topic"));
        selectTables(source, draft);
        if (source.cursor() != null) {
            draft.set("mode", "timestamp", endpoint.at("cursor"));
            draft.set("timestamp.column.name", source.cursor(), endpoint.at("cursor"));
        } else {
            draft.set("mode", source.follows() ? "incrementing" : "bulk", endpoint.at("follow"));
        }
        draft.set(POLL_INTERVAL, source.follows() ? "1000" : "-1", endpoint.at("follow"));
        if (!isQuery || !source.key().isEmpty()) {
            draft.set("pk.mode", "record_key", endpoint.at("key"));
            // The rows of a query without a key have no position at which a task could continue.
            draft.set("exactly.once.support", "required");
        }
        source.key().forEach(column -> draft.add("pk.fields", column, endpoint.at("key")));
        draft.set("timestamp.granularity", "exact");
    }

    private static void selectTables(Source source, Draft draft) {
        Place place = source.endpoint().at("tables");
        List<String> tables = source.tables();
        if (tables.stream().anyMatch(table -> table.contains("*") || table.contains(","))) {
            tables.forEach(table -> draft.add(PATTERNS, Topics.glob(table), place));
            return;
        }
        for (int i = 0; i < tables.size(); i++) {
            draft.add(NAMES, tables.get(i), place.child(Integer.toString(i)));
        }
        if (tables.stream().map(JdbcSource::withoutSchema).distinct().count()
                < tables.stream().distinct().count()) {
            draft.set(TOPIC_FORMAT, WITH_SCHEMA, place);
        }
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        String prefix = config.getOrDefault(PREFIX, "").strip();
        if (isQuery(config)) {
            return List.of(Topics.one(prefix));
        }
        List<String> tables = ConnectorDefinition.list(config.get(NAMES));
        if (!tables.isEmpty() && !config.containsKey(TOPIC_FORMAT)) {
            return tables.stream()
                    .map(table -> Topics.table(prefix, withoutSchema(table)))
                    .distinct()
                    .toList();
        }
        return prefix.isEmpty() ? List.of() : List.of(Topics.tables(prefix));
    }

    @Override
    public boolean follows(Source source, Map<String, String> config) {
        return !ends(config);
    }

    @Override
    public boolean ends(Map<String, String> config) {
        return config.getOrDefault(POLL_INTERVAL, "").strip().equals("-1");
    }

    /** Returns whether a config selects a table by its name or by a pattern. */
    static boolean selects(Map<String, String> config, String table) {
        // Without a schema, a name means that of the URL, where a sink's table without one is too.
        return ConnectorDefinition.list(config.get(NAMES)).stream()
                        .anyMatch(name -> name.equalsIgnoreCase(table) || name.equalsIgnoreCase("public." + table))
                || ConnectorDefinition.list(config.get(PATTERNS)).stream().anyMatch(pattern -> matches(pattern, table));
    }

    private static boolean matches(String pattern, String table) {
        try {
            return table.matches("(?iu)" + pattern);
        } catch (PatternSyntaxException e) {
            return false; // The source's validation reports it.
        }
    }

    private static boolean isQuery(Map<String, String> config) {
        return config.containsKey("query") || config.containsKey("query.masked");
    }

    private static String withoutSchema(String table) {
        return table.substring(table.lastIndexOf('.') + 1).replaceAll("[\"`]", "");
    }
}
