package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.TimeWindows;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a store.
 *
 * @param keySerde null for the application's default, as for {@code valueSerde}
 * @param windows null unless the store keeps one value per key and window of a fixed size
 * @param layout names the form of the changelog's records, so that a changed topology never continues a store of another kind
 */
public record StoreSpec(
        String name,
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        @Nullable TimeWindows windows,
        boolean logged,
        Map<String, String> topicConfig,
        boolean cached,
        String layout) {

    /** Defines a store of one value per key, or per key and window. */
    public StoreSpec(
            String name,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            @Nullable TimeWindows windows,
            boolean logged,
            Map<String, String> topicConfig,
            boolean cached) {
        this(
                name,
                keySerde,
                valueSerde,
                windows,
                logged,
                topicConfig,
                cached,
                windows == null ? "" : OperatorNode.WINDOWED);
    }

    /** Returns whether the store keeps one value per key and tumbling, hopping or calendar window. */
    public boolean isWindowed() {
        return layout.startsWith(OperatorNode.WINDOWED);
    }

    public StoreSpec withLayout(String other) {
        return new StoreSpec(name, keySerde, valueSerde, windows, logged, topicConfig, cached, other);
    }

    public static StoreSpec of(String name, Materialized<?, ?> materialized, @Nullable TimeWindows windows) {
        return new StoreSpec(
                name,
                materialized.keySerde(),
                materialized.valueSerde(),
                windows,
                materialized.logged(),
                materialized.topicConfig(),
                materialized.cached());
    }

    /** Defines a store whose keys each have a deadline. */
    public static StoreSpec ofDeadlines(String name, @Nullable Serde<?> keySerde, String layout) {
        return new StoreSpec(name, keySerde, null, null, true, Map.of(), true, layout);
    }
}
