package dev.millrace.connect.task;

import java.util.ArrayList;
import java.util.List;

/** A clock that advances when a task waits. */
public final class VirtualClock implements TaskClock {

    public long nowMs = 1_000_000;
    public boolean stopping;
    public final List<Long> pauses = new ArrayList<>();

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public boolean pause(long durationMs) {
        pauses.add(durationMs);
        nowMs += durationMs;
        return !stopping;
    }
}
