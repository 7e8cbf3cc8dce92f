package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.process.progress.CommittedNumbers;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.stored.KeyTypes;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a key whose type differs from that of the earlier keys of a store, in this run or before it. The inferred serde would write other bytes
 * for it, and the stored rows would not be found. The task's thread only.
 */
final class KeyTypeCheck implements Consumer<Object> {

    private static final char TAG = 'k';
    private static final long NO_KEY_YET = 0;

    private final List<StoreSpec> stores;
    private final CommittedLong fingerprint;
    private @Nullable Class<?> accepted;

    private KeyTypeCheck(List<StoreSpec> stores, CommittedLong fingerprint) {
        this.stores = stores;
        this.fingerprint = fingerprint;
    }

    /** Returns a store's serdes, with the check if the keys have the inferred one. */
    static SerdeUse.Pair forStore(
            SerdeUse.Pair serdes, StoreSpec store, InternalTopics topics, CommittedNumbers numbers) {
        return add(serdes, List.of(store), topics.changelog(store), numbers);
    }

    /**
     * Does the same for a repartition topic and the stores of its readers. So the topic receives no key that a store would refuse, or that would go
     * to a partition without rows. A store with a new name lifts the refusal.
     */
    static SerdeUse.Pair forTopic(SerdeUse.Pair serdes, String topic, InternalTopics topics, CommittedNumbers numbers) {
        List<StoreSpec> stores = topics.plan()
                .subTopology(requireNonNull(topics.subTopologyOf(topic)))
                .stores();
        String owner = topic + stores.stream().map(topics::changelog).sorted().toList();
        return stores.isEmpty() ? serdes : add(serdes, stores, owner, numbers);
    }

    private static SerdeUse.Pair add(
            SerdeUse.Pair serdes, List<StoreSpec> stores, String owner, CommittedNumbers numbers) {
        SerdeUse key = serdes.key();
        if (!(key.serde() instanceof InferredSerde inferred)) {
            return serdes;
        }
        InferredSerde checked = inferred.checking(new KeyTypeCheck(stores, numbers.share(owner, TAG, NO_KEY_YET)));
        return SerdeUse.Pair.of(
                key.operator(),
                key.place(),
                key.option(),
                checked,
                serdes.value().serde());
    }

    @Override
    public void accept(Object key) {
        if (key.getClass() != accepted) {
            check(key.getClass());
        }
    }

    private void check(Class<?> type) {
        long found = KeyTypes.fingerprint(type);
        if (fingerprint.get() != NO_KEY_YET && fingerprint.get() != found) {
            String names =
                    stores.stream().map(store -> "'" + store.name() + "'").collect(Collectors.joining(", "));
            throw new RecordFailedException(
                    "The key type " + type.getName() + " differs from that of the earlier keys of store " + names
                            + ", whose rows would not be found: change the type back, or give the store another name.");
        }
        fingerprint.set(found);
        accepted = type;
    }
}
