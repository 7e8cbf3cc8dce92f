package dev.millrace.streams.process;

import dev.millrace.streams.plan.time.InputRule;
import java.util.Collection;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the input partition whose record a task processes next: by its {@link InputRule}, else by the lowest event time. The task waits for an
 * empty partition only while the broker has more records for it, and then for {@link InputLag#idleMsMax}.
 */
final class InputMerge {

    /** By precedence. */
    private final InputQueue[] queues;

    InputMerge(Collection<InputQueue> inputs) {
        queues = inputs.stream()
                .sorted(Comparator.comparing(queue -> queue.rule.precedence()))
                .toArray(InputQueue[]::new);
    }

    /** Returns null if the task has to wait. */
    @Nullable
    InputQueue next(InputLag lag, long nowMs) {
        if (queues.length == 1 && !queues[0].rule.waitsForTables()) {
            return queues[0].headTimestampMs() == InputQueue.NO_TIMESTAMP ? null : queues[0];
        }
        InputQueue earliest = null;
        long earliestMs = Long.MAX_VALUE;
        for (InputQueue queue : queues) {
            if (queue.rule.waitsForTables() && lag.tablesLoading()) {
                continue;
            }
            if (queue.headTimestampMs() == InputQueue.NO_TIMESTAMP) {
                if (lag.hasMore(queue.partition)) {
                    return null;
                }
            } else if (queue.rule.precedence() == InputRule.Precedence.FIRST) {
                return queue;
            } else if (queue.isTurnUnknown() && queue.size() <= lag.bufferedMax() && lag.hasMore(queue.partition)) {
                return null;
            } else if (earliest == null || queue.turnMs() < earliestMs) {
                earliest = queue;
                earliestMs = queue.turnMs();
            }
        }
        return earliest != null && lag.idleMsMax() > 0 && idles(lag.idleMsMax(), nowMs) ? null : earliest;
    }

    private boolean idles(long idleMsMax, long nowMs) {
        boolean idles = false;
        for (InputQueue queue : queues) {
            idles |= queue.unprocessed() == 0 && queue.waitedMs(nowMs) < idleMsMax;
        }
        return idles;
    }
}
