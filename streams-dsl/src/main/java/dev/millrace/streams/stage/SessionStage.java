package dev.millrace.streams.stage;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.Aggregator;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.Initializer;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Merger;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.SessionWindowedKStream;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.plan.time.Windowing;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Builds the aggregates of sessions. */
final class SessionStage<K, V> extends WindowedAggregates<K, V> implements SessionWindowedKStream<K, V> {

    SessionStage(GroupedStage<K, V> group, SessionWindows windows) {
        super(group, new Windowing.Sessions(windows));
    }

    @Override
    public SessionWindowedKStream<K, V> emitStrategy(EmitStrategy strategy) {
        setEmitStrategy(strategy);
        return this;
    }

    @Override
    public SessionWindowedKStream<K, V> onLate(Consumer<KStream<K, V>> late) {
        addLateReader(late);
        return this;
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> merger,
            @Nullable Named named,
            Materialized<K, A> materialized) {
        requireNonNull(merger, "The merger of sessions is null.");
        return aggregated(Erased.aggregating(initializer, aggregator), Erased.merger(merger), named, materialized);
    }
}
