package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.Aggregator;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.Initializer;
import dev.millrace.streams.kstream.KGroupedStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.Reducer;
import dev.millrace.streams.kstream.SessionWindowedKStream;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.TimeWindowedKStream;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windows;
import dev.millrace.streams.plan.CountSerde;
import dev.millrace.streams.plan.Folding;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.plan.time.Windowing;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the aggregates of a grouped stream. */
final class GroupedStage<K, V> implements KGroupedStream<K, V> {

    static final String AGGREGATE = "KSTREAM-AGGREGATE-";
    static final String REDUCE = "KSTREAM-REDUCE-";

    final TopologyGraph graph;
    final Grouped<K, V> grouped;
    private final PlanNode node;
    private final boolean keyChanged;
    private @Nullable PlanNode namedRepartition;

    GroupedStage(TopologyGraph graph, PlanNode node, Grouped<K, V> grouped, boolean keyChanged) {
        this.graph = graph;
        this.node = node;
        this.grouped = grouped;
        this.keyChanged = keyChanged;
    }

    @Override
    public KTable<K, Long> count(@Nullable Named named, @Nullable Materialized<K, Long> materialized) {
        var stage = new Aggregation<>(counted(materialized), AGGREGATE, named, null);
        return table(stage, new Folding.Counting());
    }

    @Override
    public KTable<K, V> reduce(Reducer<V> reducer, @Nullable Named named, Materialized<K, V> materialized) {
        var stage = new Aggregation<>(reduced(materialized), REDUCE, named, null);
        return table(stage, Erased.reducing(reducer));
    }

    @Override
    public <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            @Nullable Named named,
            Materialized<K, A> materialized) {
        var stage = new Aggregation<>(materialized, AGGREGATE, named, null);
        return table(stage, Erased.aggregating(initializer, aggregator));
    }

    @Override
    public TimeWindowedKStream<K, V> windowedBy(TimeWindows windows) {
        return windowedBy((Windows) windows);
    }

    @Override
    public TimeWindowedKStream<K, V> windowedBy(Windows windows) {
        return new WindowedStage<>(this, new Windowing.Fixed(windows));
    }

    @Override
    public TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows) {
        return new WindowedStage<>(this, new Windowing.Sliding(windows));
    }

    @Override
    public SessionWindowedKStream<K, V> windowedBy(SessionWindows windows) {
        return new SessionStage<>(this, windows);
    }

    /** Takes one number more when the options of a count don't name the store, as Kafka Streams does. */
    Materialized<K, Long> counted(@Nullable Materialized<K, Long> materialized) {
        if (materialized == null) {
            return Materialized.with(null, CountSerde.INSTANCE);
        }
        if (materialized.storeName() == null) {
            graph.names.skip(1);
        }
        return Options.withSerdes(materialized, null, CountSerde.INSTANCE);
    }

    Materialized<K, V> reduced(Materialized<K, V> materialized) {
        return Options.withSerdes(materialized, null, grouped.valueSerde());
    }

    private <A> KTable<K, A> table(Aggregation<A> aggregation, Folding folding) {
        PlanNode added = aggregation.add(store -> new TableStep.Aggregate(folding, store));
        Materialized<K, A> kept = aggregation.materialized;
        return new TableStage<>(graph, added, kept.keySerde(), kept.valueSerde(), kept.storeName());
    }

    /**
     * Names an aggregate's parts in the order store, aggregate, repartition topic. With an explicit name, all aggregates of
     * a grouping share one repartition topic.
     */
    final class Aggregation<A> {

        final Materialized<K, A> materialized;
        private final String storeName;
        private final String name;
        private final @Nullable TimeWindows windows;

        Aggregation(Materialized<K, A> given, String prefix, @Nullable Named named, @Nullable TimeWindows windows) {
            this.materialized = Options.withSerdes(given, grouped.keySerde(), null);
            this.windows = windows;
            this.storeName = graph.names.ofStore(given, prefix);
            this.name = graph.names.or(named, prefix);
        }

        PlanNode add(Function<StoreSpec, Step> step) {
            StoreSpec store = StoreSpec.of(storeName, materialized, windows);
            return graph.add(name, step.apply(store), keyChanged ? repartitioned() : node);
        }

        private PlanNode repartitioned() {
            String groupName = grouped.name();
            if (groupName != null && namedRepartition != null) {
                graph.names.skipRepartition();
                return namedRepartition;
            }
            String prefix = groupName != null ? groupName : storeName;
            namedRepartition =
                    graph.repartition(node, new Repartition(prefix, grouped.keySerde(), grouped.valueSerde(), null));
            return namedRepartition;
        }
    }
}
