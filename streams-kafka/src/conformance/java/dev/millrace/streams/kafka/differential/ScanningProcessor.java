package dev.millrace.streams.kafka.differential;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** A user's processor whose output shows its context and the contents and order of its store. */
final class ScanningProcessor extends ContextualProcessor<String, String, String, String> {

    private final String storeName;
    private final @Nullable Duration interval;
    private KeyValueStore<String, String> store;

    ScanningProcessor(String storeName, @Nullable Duration interval) {
        this.storeName = storeName;
        this.interval = interval;
    }

    @Override
    public void init(ProcessorContext<String, String> context) {
        super.init(context);
        store = context.getStateStore(storeName);
        if (interval != null) {
            context.schedule(
                    interval,
                    PunctuationType.STREAM_TIME,
                    timeMs -> context.forward(new Record<>("a", digest(store.all()), timeMs)));
            context.schedule(
                    Duration.ofSeconds(7),
                    PunctuationType.WALL_CLOCK_TIME,
                    timeMs -> context.forward(new Record<>(
                            "b", Values.mix(timeMs, store.delete("b")), Math.max(0, context.currentStreamTimeMs()))));
        }
    }

    @Override
    public void process(Record<String, String> record) {
        String key = String.valueOf(record.key());
        String found = switch (Values.number(record.value()) % 5) {
            case 0 -> store.putIfAbsent(key + "x", "1");
            case 1 -> digest(store.range("a", key));
            case 2 -> digest(store.reverseAll());
            case 3 -> digest(store.prefixScan(key, new StringSerializer()));
            default -> store.get(key);
        };
        store.put(key, record.value());
        String place = context()
                        .recordMetadata()
                        .map(at -> at.topic() + "@" + at.offset())
                        .orElse("none") + " " + context().currentStreamTimeMs();
        Record<String, String> result =
                record.withValue(Values.mix(found, record.value())).withTimestamp(record.timestamp() + 1);
        result.headers().add("place", place.getBytes(StandardCharsets.UTF_8));
        context().forward(result);
    }

    private static String digest(KeyValueIterator<String, String> entries) {
        try (entries) {
            return Values.mix("", Utils.toList(entries));
        }
    }
}
