package dev.millrace.pipeline.job;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.state.StoreReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Looks a key up in the tasks of one stream thread, on that thread. A serde does not tell its class, so the text gets the class of the stored
 * keys. All tasks are asked, since any partitioner may have placed the key.
 *
 * @param key null for some rows of any keys
 */
record StoreLookup(String store, @Nullable String key, StoredText text) {

    /** The keys of a task that show their classes, or serve as examples. */
    private static final int SAMPLES = 10;

    private static final int VALUE_LENGTH_MAX = 1 << 20;
    private static final int EXAMPLE_LENGTH_MAX = 2_000;

    /** @throws PipelineException if the text is no key of the store */
    StoreRows in(List<StreamTask> tasks) {
        StoreRows found = StoreRows.NONE;
        for (StreamTask task : tasks) {
            Optional<StoreReader> reader = task.graph().storeReaders().stream()
                    .filter(each -> each.name().equals(store))
                    .findFirst();
            boolean enough = found.global() || (key == null && found.rows().size() >= StoreRows.ROWS_MAX);
            if (reader.isPresent() && !enough) {
                found = found.plus(read(reader.get(), task.id().partition()));
            }
        }
        return found;
    }

    private StoreRows read(StoreReader reader, int partition) {
        List<Object> samples = reader.someKeys(SAMPLES);
        var rows = new ArrayList<StoreRows.Row>();
        boolean complete = key != null || samples.size() < SAMPLES;
        // The windows of a key share the room of one value.
        int room = VALUE_LENGTH_MAX;
        for (Object each : key == null ? distinct(samples) : keysFor(key, samples, reader)) {
            StoreReader.Rows stored = reader.read(each, key == null ? 1 : StoreRows.ROWS_MAX);
            complete &= stored.complete();
            for (StoreReader.Row row : stored.rows()) {
                String value = text.value(row.value());
                int length =
                        Math.min(value.length(), key == null ? EXAMPLE_LENGTH_MAX : Math.max(room, EXAMPLE_LENGTH_MAX));
                room -= length;
                rows.add(new StoreRows.Row(
                        partition, text.key(each), row.window(), value.substring(0, length), length < value.length()));
            }
        }
        String keyType = samples.isEmpty() ? null : samples.get(0).getClass().getSimpleName();
        return new StoreRows(reader.kind(), reader.isGlobal(), keyType, List.of(partition), rows, complete);
    }

    private List<Object> distinct(List<Object> keys) {
        Map<String, Object> byText = new LinkedHashMap<>();
        keys.forEach(each -> byText.putIfAbsent(each.getClass().getName() + text.key(each), each));
        return List.copyOf(byText.values());
    }

    /** Returns the keys that the text stands for: one for each class of the samples that takes it. */
    private List<Object> keysFor(String typed, List<Object> samples, StoreReader reader) {
        Map<Class<?>, Object> byClass = new LinkedHashMap<>();
        samples.forEach(sample -> byClass.putIfAbsent(sample.getClass(), sample));
        var keys = new ArrayList<>();
        byClass.forEach((type, sample) -> {
            requireTypable(sample, reader);
            text.parse(typed, type).ifPresent(keys::add);
        });
        if (keys.isEmpty() && !samples.isEmpty()) {
            throw new PipelineException("Store " + store + " has keys of type "
                    + samples.get(0).getClass().getSimpleName() + ": write the key like "
                    + text.key(samples.get(0)));
        }
        return keys;
    }

    /** Refuses keys that their own text does not lead to, since a stored key would then seem absent. */
    private void requireTypable(Object sample, StoreReader reader) {
        boolean leadsBack = text.parse(text.key(sample), sample.getClass())
                .filter(parsed -> reader.read(parsed, 1).rows().size()
                        == reader.read(sample, 1).rows().size())
                .isPresent();
        if (!leadsBack) {
            throw new PipelineException("The keys of store " + store + " have the type "
                    + sample.getClass().getSimpleName()
                    + ", which can't be typed as text: read the store's changelog topic instead");
        }
    }
}
