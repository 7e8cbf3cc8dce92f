package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.TimestampExtractor;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.foreignkey.ForeignKeyOperators;
import dev.millrace.streams.operator.join.JoinOperators;
import dev.millrace.streams.operator.rank.RankOperators;
import dev.millrace.streams.operator.relation.HeldOutput;
import dev.millrace.streams.operator.relation.RelationOperators;
import dev.millrace.streams.operator.stream.StreamOperators;
import dev.millrace.streams.operator.table.TableOperators;
import dev.millrace.streams.operator.window.WindowOperators;
import dev.millrace.streams.plan.ForeignKeyStep;
import dev.millrace.streams.plan.JoinStep;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RankStep;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.RepartitionTopic;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.plan.WindowStep;
import java.util.Map;

/** Creates the operator of a node. Sources, sinks and global tables need the task itself; the other steps go to the factory of their family. */
record OperatorFactory(NodeSetup setup, TaskContext context, TaskBlueprint blueprint, NodeSerdes serdes) {

    Operator create(PlanNode node) {
        Step step = node.step();
        if (step instanceof Step.Source source) {
            return source(source);
        } else if (step instanceof Step.Sink sink) {
            return sink(sink);
        } else if (step instanceof Step.GlobalTable) {
            return new GlobalTableOperator(setup, context, setup.globalTable(node));
        } else if (step instanceof StreamStep.DropNullKeys guard && keepsNullKeys(guard.topic())) {
            return StreamOperators.create(new StreamStep.PassThrough(), setup);
        } else if (step instanceof StreamStep stream) {
            return StreamOperators.create(stream, setup);
        } else if (step instanceof TableStep table) {
            return TableOperators.create(table, setup);
        } else if (step instanceof ForeignKeyStep foreignKey) {
            return ForeignKeyOperators.create(foreignKey, setup);
        } else if (step instanceof WindowStep window) {
            return WindowOperators.create(window, setup);
        } else if (step instanceof RankStep rank) {
            return RankOperators.create(rank, setup);
        } else if (step instanceof RelationStep relation) {
            if (context.collector.isAtLeastOnce()) {
                throw new TopologyException("Operator '" + node.name()
                        + "' would count a repeated record twice: set processing.guarantee to exactly_once_v2.");
            }
            return RelationOperators.create(relation, setup);
        }
        return JoinOperators.create((JoinStep) step, setup);
    }

    private Operator source(Step.Source source) {
        TimestampExtractor extractor = source.timestampExtractor();
        boolean internal = source.topics().stream().anyMatch(repartitionTopics()::containsKey);
        TimestampExtractor fallback =
                internal ? TimestampExtractor.RECORD_TIME : blueprint.defaults().timestampExtractor();
        return new SourceOperator(setup, serdes.ofSource(source, internal), extractor != null ? extractor : fallback);
    }

    private Operator sink(Step.Sink sink) {
        String topic = blueprint.topics().physical(sink.topic());
        boolean internal = repartitionTopics().containsKey(sink.topic());
        return switch (sink.content()) {
            case VALUES -> valueSink(topic, serdes.ofSink(sink, internal));
            case MESSAGES -> new MessageSinkOperator(setup, context, topic);
            case INPUT -> new CopySinkOperator(setup, context, topic);
        };
    }

    private Operator valueSink(String topic, SerdeUse.Pair pair) {
        HeldOutput.TopicWriter direct =
                (key, value, timeMs, headers) -> context.write(topic, key, value, timeMs, headers);
        StoreSpec store = blueprint.topics().heldOutputs().get(topic);
        if (store == null) {
            return new SinkOperator(setup, context, topic, pair, direct);
        }
        var held = new HeldOutput(setup, store, direct, !context.collector.isAtLeastOnce());
        held.addChild(new SinkOperator(setup, context, topic, pair, held::write));
        return held;
    }

    private boolean keepsNullKeys(String topic) {
        return requireNonNull(repartitionTopics().get(topic)).keepsNullKeys();
    }

    private Map<String, RepartitionTopic> repartitionTopics() {
        return blueprint.topics().plan().repartitionTopics();
    }
}
