package dev.millrace.pipeline.operate.await;

import dev.millrace.connect.position.Waits;
import dev.millrace.connect.worker.storage.PositionStore;
import dev.millrace.pipeline.verdict.TableWay;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Asks mirrors and sinks how far they have come, and tells which tables of a wait are still behind. A table has arrived when it shows the state that
 * answers a request, or a position of the log that includes the awaited one. One thread.
 */
final class Evidence {
    private final PositionStore store;
    private final @Nullable AwaitedPosition goal;
    private long firstRequest = Waits.NONE;

    /** The first request from a time at which the mirror had read up to the goal. A standby, for example, may lack it when the wait begins. */
    private long requestAtGoal = Waits.NONE;

    /** @param goal null for the present end of all sources */
    Evidence(PositionStore store, @Nullable AwaitedPosition goal) {
        this.store = store;
        this.goal = goal;
    }

    /** Returns whether the mirror has reached the goal since the last request. */
    boolean needsRequest(AwaitedTables awaited) {
        return requestAtGoal == Waits.NONE && hasMirrorReachedGoal(awaited);
    }

    /** A mirror without a log has no positions. Its next comparison finds all that is committed by now. */
    private boolean hasMirrorReachedGoal(AwaitedTables awaited) {
        if (goal == null) {
            return true;
        }
        String reached = store.logPositionOf(goal.mirror());
        return reached == null ? awaited.ways().stream().allMatch(TableWay::isCompared) : goal.isWithin(reached);
    }

    void ask(AwaitedTables awaited) {
        boolean isAtGoal = needsRequest(awaited);
        long request = store.request(awaited.ends());
        firstRequest = firstRequest == Waits.NONE ? request : firstRequest;
        requestAtGoal = isAtGoal ? request : requestAtGoal;
    }

    /** Returns those of a sink's topics that have not arrived. */
    Set<String> behind(String sink, Set<String> topics) {
        Set<String> behind =
                new HashSet<>(requestAtGoal == Waits.NONE ? topics : store.behindRequest(sink, topics, requestAtGoal));
        if (goal != null) {
            Map<String, Map<String, String>> shown = store.logPositionsOf(sink, topics, firstRequest);
            behind.removeIf(
                    topic -> goal.isWithin(shown.getOrDefault(topic, Map.of()).get(goal.mirror())));
        }
        return behind;
    }

    /** Names what the wait still lacks. */
    String describe(AwaitedTables pending) {
        String reached = goal == null || requestAtGoal != Waits.NONE ? null : store.logPositionOf(goal.mirror());
        return goal == null || reached == null
                ? pending.describe()
                : "the position: " + goal.mirror() + " has read its log up to " + reached;
    }
}
