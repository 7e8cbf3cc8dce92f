package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.Aggregator;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.Initializer;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.TimeWindowedKStream;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.plan.time.Windowing;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Builds the aggregates of all windows but sessions. */
final class WindowedStage<K, V> extends WindowedAggregates<K, V> implements TimeWindowedKStream<K, V> {

    WindowedStage(GroupedStage<K, V> group, Windowing windowing) {
        super(group, windowing);
    }

    @Override
    public TimeWindowedKStream<K, V> emitStrategy(EmitStrategy strategy) {
        setEmitStrategy(strategy);
        return this;
    }

    @Override
    public TimeWindowedKStream<K, V> onLate(Consumer<KStream<K, V>> late) {
        addLateReader(late);
        return this;
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            @Nullable Named named,
            Materialized<K, A> materialized) {
        return aggregated(Erased.aggregating(initializer, aggregator), null, named, materialized);
    }
}
