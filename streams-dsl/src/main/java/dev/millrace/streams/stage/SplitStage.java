package dev.millrace.streams.stage;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Branched;
import dev.millrace.streams.kstream.BranchedKStream;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.StreamStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the branches of a split stream. */
final class SplitStage<K, V> implements BranchedKStream<K, V> {

    private static final String PREFIX = "KSTREAM-BRANCH-";
    private static final int DEFAULT_POSITION = 0;

    private final StreamStage<K, V> stream;
    private final PlanNode split;
    private final List<Predicate<Object, Object>> predicates = new ArrayList<>();
    private final Map<String, KStream<K, V>> branches = new LinkedHashMap<>();
    private boolean ended;

    SplitStage(StreamStage<K, V> stream, @Nullable Named named) {
        this.stream = stream;
        this.split =
                stream.graph.add(stream.graph.names.or(named, PREFIX), new StreamStep.Split(predicates), stream.node);
    }

    @Override
    public BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate, Branched<K, V> branched) {
        add(Erased.predicate(predicate), branched, predicates.size() + 1);
        return this;
    }

    @Override
    public Map<String, KStream<K, V>> defaultBranch(Branched<K, V> branched) {
        add((key, value) -> true, branched, DEFAULT_POSITION);
        ended = true;
        return branches;
    }

    @Override
    public Map<String, KStream<K, V>> noDefaultBranch() {
        return branches;
    }

    private void add(Predicate<Object, Object> predicate, Branched<K, V> branched, int position) {
        if (ended) {
            throw new TopologyException("Split '" + split.name()
                    + "' has a branch after its default branch, which takes all records: add the default branch last.");
        }
        TopologyGraph graph = stream.graph;
        String name = split.name() + Options.or(branched.name(), Integer.toString(position));
        graph.names.skip(1); // Kafka Streams uses up a number for each branch.
        PlanNode node = graph.add(name, new StreamStep.PassThrough(), split);
        predicates.add(predicate);
        KStream<K, V> result = branched.chain()
                .apply(new StreamStage<>(graph, node, stream.keySerde, stream.valueSerde, stream.keyChanged));
        if (result != null) {
            branches.put(name, result);
        }
    }
}
