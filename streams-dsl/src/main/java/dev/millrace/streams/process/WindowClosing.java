package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TopicFlow;
import dev.millrace.streams.process.TaskGraph.Input;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import dev.millrace.streams.process.progress.CommittedNumbers;
import dev.millrace.streams.process.progress.HeldResults;
import dev.millrace.streams.process.progress.TaskWatermarks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides for each operator of a task whether its input is idle or has ended, and lets it close its windows then. */
final class WindowClosing {

    /** @param topics those that the operator's records come from */
    private record Stage(
            NodeSetup node, Set<String> topics, @Nullable HeldResults held, LongSupplier clockLimitMs) {}

    private final List<Stage> stages = new ArrayList<>();
    private final List<HeldResults> marks = new ArrayList<>();
    private final long idleMs;

    WindowClosing(
            SubTopology sub,
            Map<PlanNode, NodeSetup> nodes,
            InternalTopics topics,
            TopicFlow flow,
            CommittedNumbers numbers,
            TaskWatermarks watermarks) {
        this.idleMs = topics.plan().time().idleMs();
        Map<PlanNode, TopicFlow.Feed> feeds = TopicFlow.feedsOf(sub, topics);
        nodes.forEach((node, setup) -> {
            HeldResults held = null;
            if (node.step().holdsResults()) {
                held = new HeldResults(node.name(), numbers, flow.isFedBy(node.name()));
                marks.add(held);
            }
            stages.add(new Stage(
                    setup, requireNonNull(feeds.get(node)).topics(), held, () -> watermarks.clockLimitMs(node)));
        });
    }

    void onRecords() {
        marks.forEach(HeldResults::onRecords);
    }

    /** Closes windows, upstream first. Returns false if the time was up before all were closed, or if calls to a service are open. */
    boolean close(List<Input> inputs, long lastRecordMs, BooleanSupplier timeIsUp) {
        for (Stage stage : stages) {
            List<Input> own = inputs.stream()
                    .filter(input -> stage.topics().contains(input.topic()))
                    .toList();
            long asOfMs = own.stream().mapToLong(Input::caughtUpMs).min().orElse(CaughtUpTimes.UNKNOWN);
            Idleness idleness = own.stream().anyMatch(Input::hasRecords) ? null : idleness(asOfMs, lastRecordMs);
            if (idleness != null
                    && (!stage.node().onIdle(idleness.within(timeIsUp), timeIsUp) || timeIsUp.getAsBoolean())) {
                return false;
            }
            if (stage.held() != null) {
                // A busy operator has sent what its event time has closed. On old input, that keeps the windows
                // downstream open.
                long eventTimeMs = Math.min(
                        stage.clockLimitMs().getAsLong(),
                        own.stream().mapToLong(Input::eventTimeMs).max().orElse(CaughtUpTimes.UNKNOWN));
                stage.held()
                        .onSent(
                                idleness != null
                                        ? asOfMs
                                        : Math.min(asOfMs, Math.min(eventTimeMs, CaughtUpTimes.END - 1)));
            }
        }
        return true;
    }

    private @Nullable Idleness idleness(long asOfMs, long lastRecordMs) {
        if (asOfMs == CaughtUpTimes.END) {
            return Idleness.END_OF_INPUT;
        }
        return asOfMs - lastRecordMs >= idleMs ? new Idleness(asOfMs, asOfMs - lastRecordMs) : null;
    }
}
