package dev.millrace.streams.placement;

import dev.millrace.streams.plan.TaskId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Estimates how much of a task's state each member lacks. It uses only the members' reports, so a rebalance waits for no broker. */
final class Warmth {
    private final Map<TaskId, Long> endSums = new HashMap<>();
    private final Map<TaskId, Long> leastLags = new HashMap<>();
    private final long acceptableLag;

    Warmth(Set<TaskId> stateful, List<Share> shares, long acceptableLag) {
        this.acceptableLag = acceptableLag;
        for (Share share : shares) {
            share.member.open().forEach((task, state) -> endSums.merge(task, state.endSum(), Math::max));
        }
        Set<TaskId> measured = Set.copyOf(endSums.keySet());
        for (Share share : shares) {
            share.member.stored().forEach((task, sum) -> {
                if (!measured.contains(task)) {
                    endSums.merge(task, sum, Math::max);
                }
            });
        }
        endSums.keySet().retainAll(stateful);
        for (TaskId task : stateful) {
            shares.forEach(share -> leastLags.merge(task, lag(share, task), Math::min));
        }
    }

    /** A member's own measurement goes first: the reports of two members are from different moments. */
    long lag(Share share, TaskId task) {
        StateLag open = share.member.open().get(task);
        if (open != null) {
            return open.lag();
        }
        return Math.max(
                0, endSums.getOrDefault(task, 0L) - share.member.stored().getOrDefault(task, 0L));
    }

    /** Returns whether the member could run the task soon, or at least as soon as any other. */
    boolean isWarm(Share share, TaskId task) {
        return lag(share, task) <= Math.max(acceptableLag, leastLags.getOrDefault(task, 0L));
    }

    /** Orders moves by the work of their targets. That also keeps a warm-up in its place from one rebalance to the next. */
    Comparator<Move> cheapestFirst() {
        return Comparator.comparing((Move move) -> !isWarm(move.to(), move.task()))
                .thenComparing(move -> !move.to().member.duties().warmUps().contains(move.task()))
                .thenComparing(move -> !move.to().hasOpen(move.task()))
                .thenComparingLong(move -> lag(move.to(), move.task()));
    }
}
