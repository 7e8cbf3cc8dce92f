package dev.millrace.rows.contract;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongBinaryOperator;
import java.util.stream.Stream;

/**
 * The time up to which some topics or tables have all changes of their source. Times are milliseconds since 1970, by the worker's clock.
 *
 * @param ms holds for each topic that is not listed as older
 * @param older the topics that lag behind the others, such as those of tables that are compared from time to time
 */
public record SourceTime(long ms, Map<String, Long> older) {
    /** The time of a topic for which there is no evidence yet. */
    public static final long UNKNOWN_MS = 0;

    public static final SourceTime UNKNOWN = new SourceTime(UNKNOWN_MS);

    public SourceTime {
        older = Map.copyOf(older);
    }

    public SourceTime(long ms) {
        this(ms, Map.of());
    }

    public long of(String topic) {
        return older.getOrDefault(topic, ms);
    }

    /** Returns this time without its evidence for some topics. */
    public SourceTime without(Stream<String> topics) {
        Map<String, Long> all = new HashMap<>(older);
        topics.forEach(topic -> all.put(topic, UNKNOWN_MS));
        return new SourceTime(ms, all);
    }

    /** Returns the later of two times for each topic. */
    public SourceTime max(SourceTime other) {
        return combine(other, Math::max);
    }

    /** Returns the earlier of two times for each topic. */
    public SourceTime min(SourceTime other) {
        return combine(other, Math::min);
    }

    private SourceTime combine(SourceTime other, LongBinaryOperator choice) {
        long chosenMs = choice.applyAsLong(ms, other.ms);
        Map<String, Long> behind = new HashMap<>();
        Stream.concat(older.keySet().stream(), other.older.keySet().stream())
                .forEach(topic -> behind.put(topic, choice.applyAsLong(of(topic), other.of(topic))));
        behind.values().removeIf(timeMs -> timeMs >= chosenMs);
        return new SourceTime(chosenMs, behind);
    }
}
