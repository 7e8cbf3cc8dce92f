package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.CalendarWindows;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Merger;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.Reducer;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.kstream.WindowedKStream;
import dev.millrace.streams.plan.CountSerde;
import dev.millrace.streams.plan.Folding;
import dev.millrace.streams.plan.OperatorNode;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.WindowedKeys;
import dev.millrace.streams.plan.time.Windowing;
import dev.millrace.streams.record.stored.InferredSerde;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Builds the aggregates of a windowed grouping, of any kind of windows. */
abstract class WindowedAggregates<K, V> implements WindowedKStream<K, V> {

    private final GroupedStage<K, V> group;
    private final Windowing windowing;
    private final List<Consumer<KStream<K, V>>> lateReaders = new ArrayList<>();
    private boolean finalOnly;
    private @Nullable PlanNode firstAggregate;

    WindowedAggregates(GroupedStage<K, V> group, Windowing windowing) {
        this.group = group;
        this.windowing = windowing;
    }

    final void setEmitStrategy(EmitStrategy strategy) {
        finalOnly = strategy.finalOnly();
    }

    final void addLateReader(Consumer<KStream<K, V>> reader) {
        PlanNode aggregate = firstAggregate;
        if (aggregate == null) {
            lateReaders.add(reader);
        } else {
            reader.accept(group.graph.sideStream(
                    aggregate, Side.LATE, group.grouped.keySerde(), group.grouped.valueSerde(), false));
        }
    }

    @Override
    public final KTable<Windowed<K>, Long> count(@Nullable Named named, @Nullable Materialized<K, Long> materialized) {
        // For sliding windows alone, Kafka Streams takes no extra number.
        Materialized<K, Long> counted = windowing instanceof Windowing.Sliding && materialized != null
                ? Options.withSerdes(materialized, null, CountSerde.INSTANCE)
                : group.counted(materialized);
        return table(counted, GroupedStage.AGGREGATE, named, new Folding.Counting(), null);
    }

    @Override
    public final KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, @Nullable Named named, Materialized<K, V> materialized) {
        return table(group.reduced(materialized), GroupedStage.REDUCE, named, Erased.reducing(reducer), null);
    }

    final <A> KTable<Windowed<K>, A> aggregated(
            Folding folding,
            @Nullable Merger<Object, Object> merger,
            @Nullable Named named,
            Materialized<K, A> materialized) {
        return table(materialized, GroupedStage.AGGREGATE, named, folding, merger);
    }

    private <A> KTable<Windowed<K>, A> table(
            Materialized<K, A> materialized,
            String prefix,
            @Nullable Named named,
            Folding folding,
            @Nullable Merger<Object, Object> merger) {
        var aggregation = group.new Aggregation<>(materialized, prefix, named, timeWindows());
        PlanNode added = aggregation.add(
                store -> new WindowStep.Aggregate(folding, merger, windowing, finalOnly, store.withLayout(layout())));
        if (firstAggregate == null) {
            firstAggregate = added;
            lateReaders.forEach(this::addLateReader);
        }
        Materialized<K, A> kept = aggregation.materialized;
        return new TableStage<>(group.graph, added, windowedKeys(kept.keySerde()), kept.valueSerde(), kept.storeName());
    }

    private @Nullable TimeWindows timeWindows() {
        return windowing instanceof Windowing.Fixed fixed && fixed.windows() instanceof TimeWindows windows
                ? windows
                : null;
    }

    /** The stored starts of one calendar mean nothing in another, so the layout names the calendar. */
    private String layout() {
        if (windowing instanceof Windowing.Fixed fixed) {
            return fixed.windows() instanceof CalendarWindows calendar
                    ? OperatorNode.WINDOWED + "/" + calendar.unit().name() + "/" + calendar.zone() + "/"
                            + calendar.firstDayOfWeek()
                    : OperatorNode.WINDOWED;
        }
        return windowing instanceof Windowing.Sliding ? "sliding" : "sessions";
    }

    private Serde<Windowed<K>> windowedKeys(@Nullable Serde<K> keys) {
        if (keys instanceof InferredSerde || keys instanceof WindowedKeys) {
            return InferredSerde.placeholder();
        }
        TimeWindows fixed = timeWindows();
        long sizeMs = windowing instanceof Windowing.Sliding sliding
                ? sliding.windows().timeDifferenceMs()
                : fixed != null ? fixed.sizeMs() : WindowedKeys.ANY_SIZE;
        var windowed = new WindowedKeys<K>(sizeMs);
        return keys == null ? windowed : windowed.around(keys);
    }
}
