package dev.millrace.connector.elasticsearch.end;

import dev.millrace.connector.elasticsearch.cluster.ConnectionSettings;
import dev.millrace.connector.elasticsearch.sink.SinkSettings;
import dev.millrace.connector.elasticsearch.source.SourceSettings;
import dev.millrace.connector.elasticsearch.source.reading.Origin;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Indexes, each as a topic. The key is the document's id. */
public final class ElasticsearchSourceEnd extends SourceEnd {

    private static final Map<String, String> KEYS = Map.of(
            ConnectionSettings.URL, "url",
            SourceSettings.INDEXES, "tables",
            SourceSettings.FIELD, "cursor",
            Mirror.ENABLE, "mirror");

    public ElasticsearchSourceEnd() {
        super(ElasticsearchSinkEnd.TYPE, "dev.millrace.connector.elasticsearch.ElasticsearchSourceConnector", KEYS);
    }

    @Override
    public void configure(EndDraft draft) {
        List<String> indexes = draft.values("tables");
        ElasticsearchSinkEnd.setUrl(draft);
        draft.set(SourceSettings.INDEXES, indexes.isEmpty() ? "*" : String.join(",", indexes));
        draft.set(SourceSettings.TOPIC_PREFIX, draft.topicPrefix(), "topic");
        draft.set(SourceSettings.FIELD, draft.value("cursor"));
        draft.set(EXACTLY_ONCE, "required");
    }

    @Override
    public List<String> settings(SettingRole role) {
        return switch (role) {
            case SELECTION -> List.of(ConnectionSettings.USER, SourceSettings.QUERY);
            case POLL_INTERVAL -> List.of(SourceSettings.POLL_INTERVAL_MS);
            case DEFINITIONS -> List.of(SourceSettings.TABLE_DEFINITIONS);
            default -> List.of();
        };
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        boolean isSchemaless = "schemaless".equalsIgnoreCase(config.get(SourceSettings.FORMAT));
        return isSchemaless ? Set.of(Trait.STORED, Trait.SCHEMALESS) : Set.of(Trait.STORED);
    }

    @Override
    public KeyKind keyKind(Map<String, String> config) {
        return KeyKind.PRIMARY;
    }

    @Override
    public Optional<String> divide(EndDraft draft) {
        return Optional.empty(); // By shards.
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        String prefix = config.getOrDefault(SourceSettings.TOPIC_PREFIX, "").strip();
        List<String> indexes = items(config, SourceSettings.INDEXES);
        return indexes.stream().anyMatch(index -> index.contains("*") || index.startsWith("-"))
                ? Topics.tables(prefix)
                : indexes.stream().map(index -> Topics.table(prefix, index)).toList();
    }

    /** The topic of an alias has another name than its indexes, so only that of a named index is certain. */
    @Override
    public Optional<Origin> originOf(Map<String, String> config, Map<String, ? extends @Nullable Object> partition) {
        if (!(partition.get("shard") instanceof String shard)) {
            return Optional.empty();
        }
        String prefix = config.getOrDefault(SourceSettings.TOPIC_PREFIX, "").strip();
        Topics topic = Topics.table(prefix, shard.replaceFirst("/.*", ""));
        return Optional.of(
                new Origin(shard, List.of(topic.start()), topics(config).contains(topic)));
    }

    @Override
    public Optional<Text> meet(EndDraft source, EndDraft sink) {
        boolean isRead = sink.end() instanceof ElasticsearchSinkEnd
                && sink.get(ConnectionSettings.URL).equals(source.get(ConnectionSettings.URL))
                && sink.topics().stream().anyMatch(topics -> readsTarget(source, topics, sink.get(SinkSettings.INDEX)));
        return isRead
                ? Optional.of(Text.format("choose another cluster, or a {table:} that the source does not read"))
                : Optional.empty();
    }

    /** @param format the sink's name for an index; empty for that of the topic */
    private static boolean readsTarget(EndDraft source, Topics topics, String format) {
        if (!topics.isOne()) {
            return format.isEmpty() && source.uses(topics);
        }
        String index = format.isEmpty() ? topics.target() : format.replace("${topic}", topics.target());
        boolean selected = false;
        for (String pattern : items(source.config(), SourceSettings.INDEXES)) {
            if (index.toLowerCase(Locale.ROOT).matches(Topics.glob(pattern.replaceFirst("^-", "")))) {
                selected = !pattern.startsWith("-");
            }
        }
        return selected;
    }
}
