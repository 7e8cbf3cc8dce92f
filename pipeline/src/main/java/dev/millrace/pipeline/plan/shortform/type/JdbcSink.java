package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Sink;
import dev.millrace.rows.connect.verify.FormerRows;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tables that are created and extended. Records with a key are upserted, and tombstones delete. */
final class JdbcSink implements SinkType {

    static final String CONNECTOR_CLASS = "dev.millrace.connector.jdbc.JdbcSinkConnector";

    private static final String TABLE = "table.name.format";
    private static final String DESCRIPTION = "table.description";
    private static final String TOPIC = "${topic}";

    @Override
    public String name() {
        return "jdbc";
    }

    @Override
    public String connectorClass() {
        return CONNECTOR_CLASS;
    }

    @Override
    public Set<String> keys() {
        return Set.of("url", "table");
    }

    @Override
    public void translate(Sink sink, Input input, Draft draft) {
        DatabaseUrl.set(draft);
        if (canValidate(draft)) {
            draft.set("connection.validate", "true");
        }
        if (sink.table() != null) {
            draft.set(TABLE, sink.table(), sink.endpoint().at("table"));
        }
        draft.set("auto.create", "true");
        draft.set("auto.evolve", "true");
        draft.set("auto.evolve.required", "true");
        draft.set(DESCRIPTION, "true");
        draft.set("replace.null.with.default", "false");
        draft.set("string.output.value.column.name", "record_value");
        String keys =
                sink.endpoint().config().getOrDefault("pk.mode", "auto").strip().toLowerCase(Locale.ROOT);
        draft.set("pk.mode", keys);
        if (!keys.equals("none")) {
            draft.set("insert.mode", "upsert");
        }
        if (keys.equals("auto") || keys.equals("record_key")) {
            draft.set("delete.enabled", "true");
        }
        draft.set("exactly.once.offset.reset", "earliest");
        if (!input.topics().stream().allMatch(Topics::isOne)) {
            // With the default, each new topic would make the sink close all partitions, and fetch each again.
            draft.set(
                    "consumer.override.partition.assignment.strategy",
                    "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
        }
    }

    @Override
    public boolean replacesByKey(Draft draft) {
        return !draft.isGiven("pk.mode") && !draft.isGiven("pk.fields");
    }

    @Override
    public void besideMirror(Draft draft) {
        draft.set(FormerRows.SETTING, "true");
    }

    @Override
    public boolean takesRepeats(Draft draft) {
        return replacesByKey(draft) && draft.get("insert.mode").strip().equalsIgnoreCase("upsert");
    }

    @Override
    public Optional<String> needsOneTask(Draft draft) {
        String url = draft.get(DatabaseUrl.SETTING);
        return url.startsWith("jdbc:sqlite:") || EmbeddedUrl.of(url) != null
                ? Optional.of("an embedded database has one writer")
                : Optional.empty();
    }

    @Override
    public boolean hasOwnKeys(Draft draft) {
        return !replacesByKey(draft) || draft.isGiven("transforms");
    }

    private static boolean canValidate(Draft draft) {
        EmbeddedUrl url = EmbeddedUrl.of(draft.get(DatabaseUrl.SETTING));
        Path file = url == null ? null : url.path();
        Path folder = file == null ? null : file.getParent();
        return folder == null || !draft.comesWithDataFolder(folder);
    }

    @Override
    public void prepareSource(Map<String, String> sink, Input input, Draft source) {
        if (!(Types.ofSource(source.config()) instanceof JdbcSource type) || JdbcSource.isQuery(source.config())) {
            return;
        }
        // A transform may make keys of the fields, whose bytes would then change with a column's definition.
        if (Boolean.parseBoolean(sink.get(DESCRIPTION))
                && !source.isGiven("transforms")
                && type.topics(source.config()).stream()
                        .anyMatch(written -> input.topics().stream().anyMatch(written::overlaps))) {
            source.set(DESCRIPTION, "true");
        }
        if (!DatabaseUrl.isSameDatabase(sink, source.config())) {
            return;
        }
        String format = sink.getOrDefault(TABLE, TOPIC);
        String schema =
                DatabaseUrl.isSame(sink, source.config()) || format.contains(".") ? "" : DatabaseUrl.schema(sink);
        for (Topics topics : input.topics()) {
            String table = (schema.isEmpty() ? "" : schema + ".")
                    + format.replace(TOPIC, topics.isOne() ? topics.target() : "*");
            // A name without a schema would also hide a named table of another schema.
            if (table.contains(".") || !JdbcSource.namesEachTable(source.config())) {
                JdbcSource.exclude(table, source);
            }
        }
    }

    @Override
    public Optional<String> conflict(
            Map<String, String> sink, Input input, Map<String, String> source, List<Topics> own) {
        if (!(Types.ofSource(source) instanceof JdbcSource)
                || !DatabaseUrl.isSame(sink, source)
                || sink.containsKey("topics.to.tables.mapping")) {
            return Optional.empty();
        }
        String format = sink.getOrDefault(TABLE, TOPIC);
        for (Topics topics : input.topics()) {
            String table = format.replace(TOPIC, topics.target());
            boolean isItself =
                    own.contains(topics) && !topics.prefix().isEmpty() && table.equalsIgnoreCase(topics.target());
            if (isItself || (topics.isOne() && JdbcSource.selects(source, table))) {
                return Optional.of("choose another database, or a table: that the source does not read");
            }
        }
        return Optional.empty();
    }
}
