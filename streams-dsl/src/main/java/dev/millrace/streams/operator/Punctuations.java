package dev.millrace.streams.operator;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.LongConsumer;

/** The periodic actions of a task for one kind of time. Missed intervals are skipped. The task's thread only, but for {@link Schedule#cancel}. */
public final class Punctuations {

    private final PriorityQueue<Schedule> queue =
            new PriorityQueue<>(Comparator.comparingLong(schedule -> schedule.dueAtMs));

    /** An action, which receives the present time, with its interval. */
    public static final class Schedule {

        private final LongConsumer action;
        private final long intervalMs;
        private long dueAtMs;
        private volatile boolean cancelled;

        private Schedule(long dueAtMs, Duration interval, LongConsumer action) {
            if (interval.toMillis() < 1) {
                throw new IllegalArgumentException(
                        "A punctuator's interval is " + interval + ": choose 1 millisecond or more.");
            }
            this.action = action;
            this.dueAtMs = dueAtMs;
            this.intervalMs = interval.toMillis();
        }

        /** Returns a schedule that is due at once, and then at the multiples of the interval. */
        public static Schedule onStreamTime(Duration interval, LongConsumer action) {
            return new Schedule(0, interval, action);
        }

        /** Returns a schedule that is first due after one interval. */
        public static Schedule onWallClock(Duration interval, long nowMs, LongConsumer action) {
            return new Schedule(nowMs + interval.toMillis(), interval, action);
        }

        /** Returns a schedule that is due at the start and after each further interval, but not in the past. */
        public static Schedule from(Instant start, Duration interval, long nowMs, LongConsumer action) {
            if (start.isBefore(Instant.EPOCH)) {
                throw new IllegalArgumentException("A punctuator starts at " + start + ": choose a time from 1970 on.");
            }
            var schedule = new Schedule(start.toEpochMilli(), interval, action);
            if (schedule.dueAtMs < nowMs) {
                schedule.advancePast(nowMs);
            }
            return schedule;
        }

        /** Skips all due times up to the given one. Call it before the schedule is added. */
        public void advancePast(long timeMs) {
            if (dueAtMs <= timeMs) {
                dueAtMs += ((timeMs - dueAtMs) / intervalMs + 1) * intervalMs;
                if (dueAtMs < 0) {
                    cancel(); // The next time is beyond the range of timestamps.
                }
            }
        }

        public void cancel() {
            cancelled = true;
        }
    }

    public void add(Schedule schedule) {
        queue.add(schedule);
    }

    public void runDue(long timeMs) {
        while (!queue.isEmpty() && queue.element().dueAtMs <= timeMs) {
            Schedule due = queue.remove();
            if (!due.cancelled) {
                due.action.accept(timeMs);
            }
            if (!due.cancelled) {
                due.advancePast(timeMs);
                queue.add(due);
            }
        }
    }
}
