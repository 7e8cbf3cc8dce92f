package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.task.TaskClock;
import java.time.Duration;
import java.time.InstantSource;

/** The clock for parts of a task that run within a request. It refuses to wait beyond a deadline. */
record RequestClock(InstantSource time, long deadlineMs) implements TaskClock {

    static RequestClock lasting(Duration duration) {
        InstantSource time = InstantSource.system();
        return new RequestClock(time, time.millis() + duration.toMillis());
    }

    @Override
    public long nowMs() {
        return time.millis();
    }

    @Override
    public boolean pause(long durationMs) {
        if (nowMs() + durationMs > deadlineMs) {
            return false;
        }
        try {
            Thread.sleep(durationMs);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
