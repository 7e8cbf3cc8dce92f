package dev.millrace.connect.plugin;

import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The end of a source whose plugin declares none. Connect's API tells no facts, so they come from the settings that most sources share. */
final class ForeignSource extends SourceEnd {

    private static final String PREFIX = UsualSettings.TOPIC_PREFIX;
    private static final Pattern MAY_NAME_TOPICS =
            Pattern.compile("(?!errors\\.|transforms\\.|topic\\.creation\\.).*topic.*");

    ForeignSource(String className) {
        super(new EndType(className, List.of(), Set.of()), className, Map.of());
    }

    @Override
    public void configure(EndDraft draft) {
        if (isDebezium()) {
            draft.set(PREFIX, draft.topic().replaceFirst("\\.$", ""), "topic");
        } else if (draft.config().keySet().stream().noneMatch(MAY_NAME_TOPICS.asMatchPredicate())) {
            draft.set("topic", draft.topic(), "topic");
        } else if (draft.value("topic") != null) {
            throw draft.error("topic", "config names the topics too: remove one of them");
        }
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        if (isDebezium()) {
            return Set.of(Trait.FOLLOWS); // Its snapshot has pauses that would look like the end of the input.
        }
        return config.containsKey("input.path") ? Set.of(Trait.FILES) : Set.of();
    }

    @Override
    public KeyKind keyKind(Map<String, String> config) {
        return isDebezium() ? KeyKind.OPTIONAL : KeyKind.NONE;
    }

    @Override
    public List<String> settings(SettingRole role) {
        return UsualSettings.of(role);
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        String prefix = config.getOrDefault(PREFIX, "").strip();
        if (prefix.isEmpty()) {
            return Stream.of("topic", "kafka.topic", "topic.name")
                    .flatMap(setting -> Topics.in(config, setting).stream())
                    .toList();
        }
        if (isDebezium()) {
            // PREFIX.SCHEMA.TABLE. Its other topics, such as that of transactions, have fewer parts.
            String beforeTable = Topics.literal(prefix) + "\\..+\\.";
            return List.of(new Topics(prefix + ".", beforeTable + "[^.]+", beforeTable));
        }
        return List.of(new Topics(prefix, Topics.literal(prefix) + ".*", Topics.literal(prefix) + "\\.?(?=.)"));
    }

    private boolean isDebezium() {
        return connectorClass().startsWith("io.debezium.");
    }
}
