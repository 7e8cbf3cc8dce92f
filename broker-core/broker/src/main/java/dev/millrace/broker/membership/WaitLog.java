package dev.millrace.broker.membership;

import dev.millrace.broker.statemachine.Loop;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator every few seconds why a node is waiting. One thread at a time. */
final class WaitLog {
    private static final Logger LOG = LoggerFactory.getLogger(WaitLog.class);

    private static final long INTERVAL_MS = 5_000;

    private final Loop loop;
    private final Consumer<String> onWait;
    private long nextAtMs;

    WaitLog(Loop loop, Consumer<String> onWait) {
        this.loop = loop;
        this.onWait = onWait;
        reset();
    }

    void reset() {
        nextAtMs = loop.nowMs() + INTERVAL_MS;
    }

    void waiting(String purpose, @Nullable String cause) {
        if (loop.nowMs() >= nextAtMs) {
            reset();
            String line = "Waiting to " + purpose + ". " + cause;
            LOG.warn("{}", line);
            onWait.accept(line);
        }
    }
}
