package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.WeightedRow;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Builds the operators of a {@linkplain RelationStep relation}. The names of operators may be any text. */
public record Relation(TopologyGraph graph, PlanNode node) {

    /** Continues a stream whose next step is a {@link RelationStep.Read}. */
    public static Relation after(KStream<?, ?> records) {
        var stage = (StreamStage<?, ?>) records;
        return new Relation(stage.graph, stage.node);
    }

    public static Relation of(String name, Step step, List<Relation> parents) {
        TopologyGraph graph = parents.get(0).graph;
        String unique = name;
        for (int number = 2; graph.hasOperator(unique); number++) {
            unique = name + " (" + number + ")";
        }
        return new Relation(
                graph,
                graph.add(unique, step, parents.stream().map(Relation::node).toArray(PlanNode[]::new)));
    }

    public Relation then(String name, Step step) {
        return of(name, step, List.of(this));
    }

    /**
     * Sends relations through one repartition topic, so that rows with equal values in some columns meet.
     *
     * @param partitions null for as many as upstream
     * @param first whether the readers take these rows before those of other topics
     */
    public static List<Relation> exchange(
            String name, List<Relation> relations, int[] columns, @Nullable Integer partitions, boolean first) {
        TopologyGraph graph = relations.get(0).graph;
        String topic = name + TopologyGraph.REPARTITION_SUFFIX;
        List<Relation> packed = IntStream.range(0, relations.size())
                .mapToObj(number -> relations.get(number).then(topic + "-send", new RelationStep.Send(number, columns)))
                .toList();
        Relation all = packed.size() == 1 ? packed.get(0) : of(topic + "-merge", new StreamStep.PassThrough(), packed);
        var source = new Relation(
                graph,
                graph.through(all.node, new Step.Sink(topic, Serdes.ByteArray(), WeightedRow.SERDE), partitions));
        if (first) {
            graph.readFirst(source.node);
        }
        return IntStream.range(0, relations.size())
                .mapToObj(number -> source.then(topic + "-receive", new RelationStep.Receive(number)))
                .toList();
    }

    /** Returns the partition in which {@link #exchange} places the rows with these values in its columns. */
    public static int partitionOf(@Nullable Object[] values, int partitions) {
        return Utils.toPositive(Utils.murmur2(
                        SortKeys.of(values, IntStream.range(0, values.length).toArray())))
                % partitions;
    }
}
