package dev.millrace.streams.process.schedule;

import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.LocalExchange;
import dev.millrace.streams.process.StreamTask;
import java.util.List;

/**
 * Shares a thread's time among its tasks. Each task processes a bounded number of records per turn. When the time is up or the memory is full,
 * the current record is finished, and the next call continues with the next task.
 */
public final class TaskTurns {

    private static final int RECORDS_MAX = 1000;

    private final Clock clock;
    private final LocalExchange exchange;
    private final MemoryAccount memory;
    private int next;

    public TaskTurns(Clock clock, LocalExchange exchange, MemoryAccount memory) {
        this.exchange = exchange;
        this.clock = clock;
        this.memory = memory;
    }

    /**
     * Processes at least one record, if there is one.
     *
     * @return whether the time was up, or the memory full, before the work was done
     */
    public boolean process(List<StreamTask> tasks, long deadlineMs, InputLag lag) {
        int idle = 0;
        long nowMs = clock.nowMs();
        boolean timeIsUp = false;
        while (idle < tasks.size() && !timeIsUp) {
            next = next < tasks.size() ? next : 0;
            StreamTask task = tasks.get(next++);
            int recordsMax = exchange.holds(task, lag) ? 0 : RECORDS_MAX;
            int processed =
                    task.step(nowMs, recordsMax, lag, () -> clock.roughlyNowMs() >= deadlineMs || memory.isFull());
            idle = processed == 0 ? idle + 1 : 0;
            nowMs = clock.nowMs();
            timeIsUp = processed > 0 && (nowMs >= deadlineMs || memory.isFull());
        }
        exchange.afterSteps(nowMs);
        return timeIsUp;
    }
}
