package dev.millrace.streams.kafka.lowering;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kafka.plan.KafkaInternals;
import java.lang.invoke.MethodHandle;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.BooleanSerializer;
import org.apache.kafka.common.serialization.DoubleSerializer;
import org.apache.kafka.common.serialization.FloatSerializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.ShortSerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.serialization.UUIDSerializer;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windows;
import org.apache.kafka.streams.kstream.internals.AbstractKStreamTimeWindowAggregateProcessor;
import org.apache.kafka.streams.kstream.internals.KStreamWindowAggregate;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.internals.InternalProcessorContext;
import org.apache.kafka.streams.processor.internals.ProcessorRecordContext;
import org.apache.kafka.streams.state.StateSerdes;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.internals.ValueAndTimestampSerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Combines the updates of an aggregate as objects in front of its store's cache, which would serialize, sort and meter each of
 * them. The cache gets the last update of each key, in the same order and with the same record context, so its output is the same.
 */
final class NativeAggregate implements Processor<Object, Object, Object, Object> {

    private static final MethodHandle REPORT_LATE = KafkaInternals.method(
            AbstractKStreamTimeWindowAggregateProcessor.class,
            "logSkippedRecordForExpiredWindow",
            Logger.class,
            long.class,
            long.class,
            String.class);

    /** The bound of the pending updates, each of which keeps its input record for exception handlers. */
    private static final int BYTES_MAX = 2 << 20;

    private static final int ENTRY_BYTES = 256;

    // Combining costs more than it saves if hardly any key repeats. The step then writes through for a while.
    private static final int SAMPLE_UPDATES = 4096;
    private static final int COMBINED_PERCENT_MIN = 5;
    private static final int WRITE_THROUGH_UPDATES = 16 * SAMPLE_UPDATES;

    /** Their values can't change, and come back from bytes as they were. */
    private static final Set<Class<?>> PLAIN_SERIALIZERS = Set.of(
            StringSerializer.class,
            LongSerializer.class,
            IntegerSerializer.class,
            ShortSerializer.class,
            DoubleSerializer.class,
            FloatSerializer.class,
            BooleanSerializer.class,
            UUIDSerializer.class);

    private record Slot(Object key, long windowStartMs) {}

    private record Update(@Nullable ValueAndTimestamp<Object> aggregate, ProcessorRecordContext cause) {}

    private final Processor<Object, Object, Object, Object> original;
    private final Aggregation aggregation;
    private final StateStore store;

    /** In the order of the last updates. */
    private final Map<Slot, Update> pending = new LinkedHashMap<>();

    /** Null if the serdes leave all work to the original. */
    private @Nullable InternalProcessorContext<Object, Object> context;

    private long pendingBytes;
    private long sampled;
    private long combined;
    private int writeThroughLeft;
    private long streamTimeMs = ConsumerRecord.NO_TIMESTAMP;

    NativeAggregate(Processor<Object, Object, Object, Object> original, Aggregation aggregation, StateStore store) {
        this.original = original;
        this.aggregation = aggregation;
        this.store = store;
    }

    @Override
    public void init(ProcessorContext<Object, Object> given) {
        original.init(given); // It connects the cache to the nodes downstream.
        var serdes = (StateSerdes<?, ?>) KafkaInternals.field(store, "serdes");
        if (serdes.valueSerializer() instanceof ValueAndTimestampSerializer<?> values
                && isPlain(values.valueSerializer)
                && isPlain(serdes.keySerializer())) {
            context = (InternalProcessorContext<Object, Object>) given;
        }
    }

    private static boolean isPlain(Serializer<?> serializer) {
        return PLAIN_SERIALIZERS.contains(serializer.getClass());
    }

    @Override
    public void process(Record<Object, Object> record) {
        Windows<?> windows = aggregation.windows();
        if (context == null || record.key() == null || (windows == null && record.value() == null)) {
            original.process(record);
        } else if (windows == null) {
            update(new Slot(record.key(), 0), record, context.recordContext());
        } else {
            streamTimeMs = Math.max(streamTimeMs, record.timestamp());
            for (Map.Entry<Long, ? extends Window> window :
                    windows.windowsFor(record.timestamp()).entrySet()) {
                if (window.getValue().end() > streamTimeMs - windows.gracePeriodMs()) {
                    update(new Slot(record.key(), window.getKey()), record, context.recordContext());
                } else {
                    dropLate(record, window.getValue(), streamTimeMs - windows.gracePeriodMs());
                }
            }
        }
    }

    /** Reports the record in Kafka's own log line and metric, which operators have alerts for. */
    private void dropLate(Record<Object, Object> record, Window window, long closeTimeMs) {
        KafkaInternals.setField(original, "observedStreamTime", streamTimeMs);
        KafkaInternals.call(
                REPORT_LATE,
                original,
                LoggerFactory.getLogger(KStreamWindowAggregate.class),
                record.timestamp(),
                closeTimeMs,
                "[" + window.start() + "," + window.end() + ")");
    }

    private void update(Slot slot, Record<Object, Object> record, ProcessorRecordContext cause) {
        Update last = pending.get(slot);
        ValueAndTimestamp<Object> before = last != null ? last.aggregate() : read(slot);
        Object value = aggregation.fold().apply(record.key(), record.value(), ValueAndTimestamp.getValueOrNull(before));
        long timestampMs = before == null ? record.timestamp() : Math.max(record.timestamp(), before.timestamp());
        if (writeThroughLeft > 0) {
            writeThroughLeft--;
            write(slot, ValueAndTimestamp.make(value, timestampMs));
            return;
        }
        sampled++;
        var next = new Update(ValueAndTimestamp.make(value, timestampMs), cause);
        if (last != null) {
            combined++;
            pending.remove(slot);
            pendingBytes -= bytes(last);
        }
        pending.put(slot, next);
        pendingBytes += bytes(next);
        if (pendingBytes > BYTES_MAX) {
            drain();
        }
    }

    private static int bytes(Update update) {
        byte[] input = update.cause().sourceRawValue();
        return ENTRY_BYTES
                + (input == null ? 0 : input.length)
                + (ValueAndTimestamp.getValueOrNull(update.aggregate()) instanceof String text ? text.length() : 0);
    }

    /** Writes the pending updates. A full cache evicts meanwhile, which can bring further records to this step. */
    void drain() {
        while (!pending.isEmpty()) {
            Slot slot = pending.keySet().iterator().next();
            Update update = requireNonNull(pending.remove(slot));
            pendingBytes -= bytes(update);
            InternalProcessorContext<Object, Object> task = requireNonNull(context);
            ProcessorRecordContext outer = task.recordContext();
            task.setRecordContext(update.cause());
            try {
                write(slot, update.aggregate());
            } finally {
                task.setRecordContext(outer);
            }
        }
        if (sampled >= SAMPLE_UPDATES) {
            writeThroughLeft = combined * 100 < sampled * COMBINED_PERCENT_MIN ? WRITE_THROUGH_UPDATES : 0;
            sampled = 0;
            combined = 0;
        }
    }

    @SuppressWarnings("unchecked")
    private @Nullable ValueAndTimestamp<Object> read(Slot slot) {
        return aggregation.windows() == null
                ? ((TimestampedKeyValueStore<Object, Object>) store).get(slot.key())
                : ((TimestampedWindowStore<Object, Object>) store).fetch(slot.key(), slot.windowStartMs());
    }

    @SuppressWarnings("unchecked")
    private void write(Slot slot, @Nullable ValueAndTimestamp<Object> aggregate) {
        if (aggregation.windows() == null) {
            ((TimestampedKeyValueStore<Object, Object>) store).put(slot.key(), aggregate);
        } else {
            ((TimestampedWindowStore<Object, Object>) store).put(slot.key(), aggregate, slot.windowStartMs());
        }
    }

    @Override
    public void close() {
        original.close();
    }
}
