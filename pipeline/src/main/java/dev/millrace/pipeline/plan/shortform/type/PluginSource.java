package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Source;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Any other source connector. Connect's API does not tell its topics, so they come from the settings that most share. */
record PluginSource(String connectorClass) implements SourceType {

    private static final String PREFIX = "topic.prefix";
    private static final List<String> TOPIC_SETTINGS = List.of("topic", "kafka.topic", "topic.name");
    private static final Pattern MAY_NAME_TOPICS =
            Pattern.compile("(?!errors\\.|transforms\\.|topic\\.creation\\.).*topic.*");

    @Override
    public String name() {
        return connectorClass;
    }

    @Override
    public Set<String> keys() {
        return Set.of();
    }

    @Override
    public void translate(Source source, Draft draft) {
        Place place = source.endpoint().at("topic");
        if (isDebezium()) {
            draft.set(PREFIX, source.topicName().replaceFirst("\\.$", ""), place);
        } else if (source.endpoint().config().keySet().stream().noneMatch(MAY_NAME_TOPICS.asMatchPredicate())) {
            draft.set("topic", source.topicName(), place);
        } else if (source.topic() != null) {
            throw place.error("config names the topics too: remove one of them");
        }
        SourceType.keyFromValue(source, draft);
    }

    @Override
    public RecordKeys recordKeys(Map<String, String> config) {
        return isDebezium() ? RecordKeys.OPTIONAL : RecordKeys.NONE.after(config);
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        String prefix = config.getOrDefault(PREFIX, "").strip();
        if (prefix.isEmpty()) {
            return TOPIC_SETTINGS.stream()
                    .flatMap(setting -> topicIn(config, setting).stream())
                    .toList();
        }
        if (isDebezium()) {
            // PREFIX.SCHEMA.TABLE. Its other topics, such as that of transactions, have fewer parts.
            String beforeTable = Topics.literal(prefix) + "\\..+\\.";
            return List.of(new Topics(prefix + ".", beforeTable + "[^.]+", beforeTable));
        }
        return List.of(new Topics(prefix, Topics.literal(prefix) + ".*", Topics.literal(prefix) + "\\.?(?=.)"));
    }

    static List<Topics> topicIn(Map<String, String> config, String setting) {
        String topic = config.getOrDefault(setting, "").strip();
        return topic.isEmpty() ? List.of() : List.of(Topics.one(topic));
    }

    /** The snapshot of Debezium has pauses that would look like the end of the input. */
    @Override
    public boolean follows(Source source, Map<String, String> config) {
        return source.follow() == null ? isDebezium() : source.follows();
    }

    private boolean isDebezium() {
        return connectorClass.startsWith("io.debezium.");
    }
}
