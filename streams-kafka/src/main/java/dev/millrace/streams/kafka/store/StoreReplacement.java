package dev.millrace.streams.kafka.store;

import dev.millrace.streams.kafka.plan.KafkaInternals;
import dev.millrace.streams.state.Tables;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.internals.RocksDBWindowStore;
import org.apache.kafka.streams.state.internals.SegmentedBytesStore;
import org.apache.kafka.streams.state.internals.WrappedStateStore;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the RocksDB store at the bottom of Kafka's wrappers. Only exact classes are replaced: a user's subclass or wrapper may depend on
 * RocksDB, or write rows that the changelog doesn't have.
 */
public final class StoreReplacement {

    private static final String INTERNALS = WrappedStateStore.class.getPackageName();

    private StoreReplacement() {}

    /** Puts a newly built store on one of the tables, before its {@code init}. Other kinds of stores stay as they are, with the result false. */
    public static boolean apply(StateStore root, Tables tables) {
        var wrappers = new ArrayList<StateStore>();
        StateStore outer = root;
        for (String field = innerField(outer); field != null; field = innerField(outer)) {
            wrappers.add(outer);
            var inner = (StateStore) KafkaInternals.field(outer, field);
            StateStore replacement = replacement(inner, wrappers, tables);
            if (replacement != null) {
                KafkaInternals.setField(outer, field, replacement);
                return true;
            }
            outer = inner;
        }
        return false;
    }

    private static @Nullable String innerField(StateStore store) {
        return switch (kind(store)) {
            case "" -> null;
            case "VersionedKeyValueToBytesStoreAdapter" -> "inner";
            case "WindowToTimestampedWindowByteStoreAdapter",
                    "TimestampedToHeadersWindowStoreAdapter",
                    "PlainToHeadersWindowStoreAdapter",
                    "SessionToHeadersStoreAdapter" -> "store";
            default -> store instanceof WrappedStateStore ? "wrapped" : null;
        };
    }

    private static @Nullable StateStore replacement(StateStore store, List<StateStore> wrappers, Tables tables) {
        return switch (kind(store)) {
            case "RocksDBStore" -> new KeyValueTableStore(store.name(), tables);
            case "RocksDBTimestampedStore" -> new TimestampedTableStore(store.name(), tables, true);
            // The adapter goes too, since its range queries cast to RocksDB's iterator.
            case "KeyValueToTimestampedKeyValueByteStoreAdapter" ->
                kind(KafkaInternals.field(store, "store")).equals("RocksDBStore")
                        ? new TimestampedTableStore(store.name(), tables, false)
                        : null;
            case "RocksDBSegmentedBytesStore" -> segmented(store, false, wrappers, tables);
            case "RocksDBTimestampedSegmentedBytesStore" -> segmented(store, true, wrappers, tables);
            case "RocksDBVersionedStore" ->
                new VersionedTableStore(store.name(), tables, segments(store, "segmentStores"));
            default -> null;
        };
    }

    private static StateStore segmented(
            StateStore store, boolean timestamped, List<StateStore> wrappers, Tables tables) {
        var layout = new SegmentLayout(
                (SegmentedBytesStore.KeySchema) KafkaInternals.field(store, "keySchema"), timestamped);
        Class<?> logging = KafkaInternals.type("state.internals.ChangeLoggingWindowBytesStore");
        List<StateStore> numbering = wrappers.stream()
                .filter(wrapper -> wrapper instanceof RocksDBWindowStore || logging.isInstance(wrapper))
                .filter(wrapper -> (boolean) KafkaInternals.field(wrapper, "retainDuplicates"))
                .toList();
        return new SegmentedTableStore(
                store.name(),
                tables,
                layout,
                segments(store, "segments"),
                sequence -> numbering.forEach(wrapper -> KafkaInternals.setField(wrapper, "seqnum", sequence)));
    }

    private static Segments segments(StateStore store, String field) {
        Object original = KafkaInternals.field(store, field);
        return new Segments((long) KafkaInternals.field(original, "retentionPeriod"), (long)
                KafkaInternals.field(original, "segmentInterval"));
    }

    /** Returns the name of one of Kafka's classes; empty for others. */
    private static String kind(Object store) {
        return store.getClass().getPackageName().equals(INTERNALS)
                ? store.getClass().getSimpleName()
                : "";
    }
}
