package dev.millrace.streams.process.progress;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.WatermarkPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Passes the watermarks of a task's input through its operators, and commits those of its sinks for the {@link WatermarkTracker}. That happens
 * while a commit flushes the operators, so no record is left in a cache or an open call before them.
 */
public final class TaskWatermarks {

    static final char INPUT_TAG = '<';
    private static final char SINK_TAG = '>';
    private static final char BEHIND_TAG = '?';
    private static final String BEHIND_OWNER = "watermarks";

    private final Map<String, Input> inputs = new HashMap<>();
    private final Map<PlanNode, WatermarkStage> stages = new HashMap<>();
    private final List<Sink> sinks = new ArrayList<>();

    /** Positive while an operator has results left that its watermark has released. */
    private final CommittedLong behind;

    /** Whether the operators have to wait for the next commit. */
    private boolean stopped;

    private boolean inputIsFinite;

    private record Input(boolean isRepartitioned, CommittedLong watermarkMs) {}

    private record Sink(LongSupplier watermarkMs, CommittedLong committedMs) {}

    /** @param operators parents come before their children */
    public TaskWatermarks(
            WatermarkPlan plan,
            Set<TopicPartition> partitions,
            Map<PlanNode, Operator> operators,
            InternalTopics topics,
            CommittedNumbers numbers) {
        for (TopicPartition partition : partitions) {
            String topic = partition.topic();
            if (plan.topics().contains(topic)) {
                inputs.put(
                        topic,
                        new Input(
                                !plan.sendersTo(topic).isEmpty(),
                                numbers.openCombinable(topic, INPUT_TAG, EventClock.UNKNOWN, Math::min)));
            }
        }
        this.behind = inputs.isEmpty() ? new CommittedLong(0) : numbers.open(BEHIND_OWNER, BEHIND_TAG, 0);
        operators.forEach((node, operator) -> {
            if (plan.passes(node)) {
                var stage = new WatermarkStage(
                        operator,
                        plan.waits(node),
                        limitsOf(node, plan, topics),
                        topics.plan().time());
                stages.put(node, stage);
                if (node.step() instanceof Step.Sink) {
                    sinks.add(new Sink(
                            stage.results(),
                            numbers.openCombinable(node.name(), SINK_TAG, EventClock.UNKNOWN, Math::min)));
                }
            }
        });
    }

    /** Returns the watermarks of a node's parents, and of the topics that it reads or waits for. */
    private List<LongSupplier> limitsOf(PlanNode node, WatermarkPlan plan, InternalTopics topics) {
        Stream<String> read = node.step() instanceof Step.Source source
                ? source.topics().stream().map(topics::physical)
                : plan.joinedTopics(node).stream();
        Stream<LongSupplier> ofTopics = read.map(inputs::get)
                .filter(Objects::nonNull) // A topic with fewer partitions than the others has none in this task.
                .map(input -> input.watermarkMs()::get);
        return Stream.concat(
                        ofTopics,
                        node.parents().stream()
                                .map(parent ->
                                        requireNonNull(stages.get(parent)).results()))
                .toList();
    }

    /** Returns whether an offset was committed with a watermark of its topic, and with all results that this releases. */
    static boolean hasPassed(long watermarkMs, String topic, @Nullable OffsetAndMetadata committed) {
        return CommittedNumbers.read(committed, topic, INPUT_TAG) >= watermarkMs
                && CommittedNumbers.read(committed, BEHIND_OWNER, BEHIND_TAG) <= 0;
    }

    /** Returns the watermark of a sink that an offset was committed with. */
    static long sentMs(String sink, @Nullable OffsetAndMetadata committed) {
        return CommittedNumbers.read(committed, sink, SINK_TAG);
    }

    /** Raises the watermark of an input topic. The event time of a partition that is not repartitioned is a watermark too. */
    public void onInput(String topic, long watermarkMs, long eventTimeMs) {
        Input input = inputs.get(topic);
        if (input != null) {
            raise(input.watermarkMs(), input.isRepartitioned() ? watermarkMs : Math.max(watermarkMs, eventTimeMs));
        }
    }

    public void setFiniteInput(boolean finite) {
        inputIsFinite = finite;
    }

    /** Passes the watermark through an operator whose parents are flushed. If the time is up before it has sent its results, the next commit continues. */
    public void advance(PlanNode node, long nowMs, BooleanSupplier timeIsUp) {
        WatermarkStage stage = stages.get(node);
        if (stage != null && !stopped && !stage.advance(nowMs, inputIsFinite, timeIsUp)) {
            stopped = true;
        }
    }

    /** Called when all operators are flushed. */
    public void onFlushed() {
        behind.set(stopped ? 1 : 0);
        for (Sink sink : sinks) {
            raise(sink.committedMs(), sink.watermarkMs().getAsLong());
        }
    }

    private static void raise(CommittedLong numberMs, long timeMs) {
        numberMs.set(Math.max(numberMs.get(), timeMs));
    }

    /** Lets the next commit continue. */
    public void resume() {
        stopped = false;
    }

    /** Returns whether released results are left. Further records wait for them, and so does the expiry of the rows that they may be joined with. */
    public boolean isBehind() {
        return behind.get() > 0;
    }

    /** Returns the time beyond which an operator's clock has not moved. */
    public long clockLimitMs(PlanNode node) {
        WatermarkStage stage = stages.get(node);
        return stage == null ? Long.MAX_VALUE : stage.clockLimitMs();
    }
}
