package dev.millrace.broker.membership;

import dev.millrace.broker.statemachine.Loop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator every few seconds why a node is waiting. One thread at a time. */
public final class WaitLog {
    /** Has no other lines, so a process can pass them on to its launcher. */
    public static final Logger LOG = LoggerFactory.getLogger(WaitLog.class);

    private static final long INTERVAL_MS = 5_000;

    private final Loop loop;
    private long nextAtMs;

    WaitLog(Loop loop) {
        this.loop = loop;
        reset();
    }

    void reset() {
        nextAtMs = loop.nowMs() + INTERVAL_MS;
    }

    void waiting(String purpose, @Nullable String cause) {
        if (loop.nowMs() >= nextAtMs) {
            reset();
            LOG.warn("Waiting to {}. {}", purpose, cause);
        }
    }
}
