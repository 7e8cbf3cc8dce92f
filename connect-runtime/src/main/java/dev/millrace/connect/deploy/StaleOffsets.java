package dev.millrace.connect.deploy;

import dev.millrace.connect.mirror.MirrorOffsets;
import dev.millrace.rows.connect.Mirror;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the partitions of a source whose offsets lie behind rows that no topic has. Connect's API does not tell the topic of an offset,
 * so all are stale or none, unless they name their table or index as Millrace's sources do.
 */
public final class StaleOffsets implements Predicate<Map<String, ? extends @Nullable Object>> {

    /** The suffix that tells apart the topics of tables with similar names. */
    private static final String HASH = "-[0-9a-f]+$";

    private final Map<String, String> source;
    private final List<String> claims;
    private final Set<String> established;

    /** @param established the claimed topics that are not new */
    public StaleOffsets(Map<String, String> source, List<String> claims, Set<String> established) {
        this.source = source;
        this.claims = claims;
        this.established = established.stream()
                .map(StaleOffsets::folded)
                .flatMap(topic -> Stream.of(topic, topic.replaceFirst(HASH, "")))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean test(Map<String, ? extends @Nullable Object> partition) {
        if (MirrorOffsets.isOwn(partition)) {
            // A comparison looks at its topics itself.
            String name = String.valueOf(partition.get(Mirror.PARTITION));
            return name.startsWith(Mirror.TABLE_PREFIX)
                    && !established.contains(folded(name.substring(Mirror.TABLE_PREFIX.length())));
        }
        if (established.isEmpty()) {
            return true;
        }
        String connector = source.getOrDefault("connector.class", "");
        String prefix = source.getOrDefault("topic.prefix", "").strip();
        if (connector.endsWith(".JdbcSourceConnector") && partition.get("table") instanceof String table) {
            return namesOf(table).map(name -> folded(prefix + name)).noneMatch(established::contains);
        }
        if (connector.endsWith(".ElasticsearchSourceConnector") && partition.get("shard") instanceof String shard) {
            // The topic of an alias has another name than its indexes.
            String topic = folded(prefix + shard.replaceFirst("/\\d+$", ""));
            return claims.stream().map(StaleOffsets::folded).anyMatch(topic::equals) && !established.contains(topic);
        }
        return false;
    }

    /** Returns the names that a table may have in its topic. A name may contain dots, so each dot may end the schema. */
    private Stream<String> namesOf(String table) {
        String format = source.getOrDefault("topic.name.format", "${table}").strip();
        String qualified = "main." + table;
        return Stream.iterate(qualified.indexOf('.'), dot -> dot >= 0, dot -> qualified.indexOf('.', dot + 1))
                .map(dot -> format.replace(
                                "${schema}", qualified.substring(qualified.lastIndexOf('.', dot - 1) + 1, dot))
                        .replace("${table}", qualified.substring(dot + 1)));
    }

    private static String folded(String topic) {
        return topic.replaceAll("[^a-zA-Z0-9._-]", "_").toLowerCase(Locale.ROOT);
    }
}
