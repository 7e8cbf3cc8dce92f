package dev.millrace.connect.deploy;

import dev.millrace.connect.mirror.MirrorOffsets;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.SourceEnd;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the partitions of a source whose offsets lie behind rows that no topic has. Connect's API does not tell the topic of an offset,
 * so all are stale or none, unless the source's end knows their tables.
 */
public final class StaleOffsets implements Predicate<Map<String, ? extends @Nullable Object>> {

    /** The suffix that tells apart the topics of tables with similar names. */
    private static final String HASH = "-[0-9a-f]+$";

    private final Map<String, String> source;
    private final SourceEnd end;
    private final Set<String> established;

    /** @param established the claimed topics that are not new */
    public StaleOffsets(Map<String, String> source, SourceEnd end, Set<String> established) {
        this.source = source;
        this.end = end;
        this.established = established.stream()
                .map(StaleOffsets::folded)
                .flatMap(topic -> Stream.of(topic, topic.replaceFirst(HASH, "")))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean test(Map<String, ? extends @Nullable Object> partition) {
        if (MirrorOffsets.isOwn(partition)) {
            // A comparison looks at its topics itself.
            String topic = mirroredTopicOf(partition);
            return topic != null && !established.contains(folded(topic));
        }
        if (established.isEmpty()) {
            return true;
        }
        return end.originOf(source, partition)
                .filter(SourceEnd.Origin::isCertain)
                .filter(origin ->
                        origin.topics().stream().map(StaleOffsets::folded).noneMatch(established::contains))
                .isPresent();
    }

    /** Returns null unless the partition is that of one table of a mirror. */
    public static @Nullable String mirroredTopicOf(Map<String, ? extends @Nullable Object> partition) {
        String name = String.valueOf(partition.get(Mirror.PARTITION));
        return name.startsWith(Mirror.TABLE_PREFIX) ? name.substring(Mirror.TABLE_PREFIX.length()) : null;
    }

    private static String folded(String topic) {
        return topic.replaceAll("[^a-zA-Z0-9._-]", "_").toLowerCase(Locale.ROOT);
    }
}
