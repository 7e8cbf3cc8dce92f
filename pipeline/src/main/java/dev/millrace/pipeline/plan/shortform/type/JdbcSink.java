package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Sink;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tables that are created and extended. Records with a key are upserted, and tombstones delete. */
final class JdbcSink implements SinkType {

    private static final String TABLE = "table.name.format";
    private static final String TOPIC = "${topic}";

    @Override
    public String name() {
        return "jdbc";
    }

    @Override
    public String connectorClass() {
        return "dev.millrace.connector.jdbc.JdbcSinkConnector";
    }

    @Override
    public Set<String> keys() {
        return Set.of("url", "table");
    }

    @Override
    public void translate(Sink sink, Input input, Draft draft) {
        DatabaseUrl.set(draft);
        if (sink.table() != null) {
            draft.set(TABLE, sink.table(), sink.endpoint().at("table"));
        }
        draft.set("auto.create", "true");
        draft.set("auto.evolve", "true");
        draft.set("replace.null.with.default", "false");
        if (!input.keyless()) {
            draft.set("insert.mode", "upsert");
            draft.set("pk.mode", "record_key");
            draft.set("delete.enabled", "true");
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
