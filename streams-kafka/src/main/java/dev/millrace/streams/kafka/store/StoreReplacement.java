package dev.millrace.streams.kafka.store;

import dev.millrace.streams.kafka.plan.KafkaInternals;
import dev.millrace.streams.state.segment.Segments;
import dev.millrace.streams.state.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.apache.kafka.streams.processor.StateStore;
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

    /**
     * Puts a newly built store on one of the tables, before its {@code init}.
     *
     * @return the store to use in its place, or null for a kind of store that stays as it is
     */
    public static @Nullable StateStore apply(StateStore root, Tables tables) {
        var wrappers = new ArrayList<StateStore>();
        StateStore bare = root instanceof WrappedStateStore ? replacement(root, wrappers, tables) : null;
        if (bare != null) {
            return bare; // A builder of the program's own has returned the window or session store of a supplier.
        }
        StateStore outer = root;
        for (String field = innerField(outer); field != null; field = innerField(outer)) {
            wrappers.add(outer);
            var inner = (StateStore) KafkaInternals.field(outer, field);
            StateStore replacement = replacement(inner, wrappers, tables);
            if (replacement != null) {
                KafkaInternals.setField(outer, field, replacement);
                return root;
            }
            outer = inner;
        }
        return null;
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
            case "RocksDBWindowStore" ->
                wraps(store, "RocksDBSegmentedBytesStore") ? windows(store, false, wrappers, tables) : null;
            case "RocksDBTimestampedWindowStore" ->
                wraps(store, "RocksDBTimestampedSegmentedBytesStore") ? windows(store, true, wrappers, tables) : null;
            case "RocksDBSessionStore" ->
                wraps(store, "RocksDBSegmentedBytesStore")
                        ? new SessionView(segmented(store, false, tables, sequence -> {}))
                        : null;
            case "RocksDBVersionedStore" ->
                new VersionedTableStore(store.name(), tables, segments(store, "segmentStores"));
            default -> null;
        };
    }

    private static boolean wraps(StateStore store, String kind) {
        return kind(KafkaInternals.field(store, "wrapped")).equals(kind);
    }

    private static StateStore windows(StateStore store, boolean timestamped, List<StateStore> wrappers, Tables tables) {
        Class<?> logging = KafkaInternals.type("state.internals.ChangeLoggingWindowBytesStore");
        List<StateStore> numbering = wrappers.stream()
                .filter(wrapper -> logging.isInstance(wrapper) && retainsDuplicates(wrapper))
                .toList();
        var lastSequence = new AtomicInteger();
        SegmentedBytesStore segmented = segmented(store, timestamped, tables, sequence -> {
            lastSequence.set(sequence);
            numbering.forEach(wrapper -> KafkaInternals.setField(wrapper, "seqnum", sequence));
        });
        long sizeMs = (long) KafkaInternals.field(store, "windowSize");
        AtomicInteger lastDuplicate = retainsDuplicates(store) ? lastSequence : null;
        return timestamped
                ? new WindowView.Timestamped(segmented, sizeMs, lastDuplicate)
                : new WindowView(segmented, sizeMs, lastDuplicate);
    }

    private static boolean retainsDuplicates(StateStore store) {
        return (boolean) KafkaInternals.field(store, "retainDuplicates");
    }

    /** Returns the replacement for the segmented store inside one of Kafka's window or session stores. */
    private static SegmentedBytesStore segmented(
            StateStore outer, boolean timestamped, Tables tables, IntConsumer continueSequence) {
        var store = (StateStore) KafkaInternals.field(outer, "wrapped");
        var schema = (SegmentedBytesStore.KeySchema) KafkaInternals.field(store, "keySchema");
        return new SegmentedTableStore(
                store.name(), tables, schema, timestamped, segments(store, "segments"), continueSequence);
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
