package dev.millrace.conformance;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/** Waits for other processes. */
final class Wait {

    private Wait() {}

    static ConditionFactory patiently() {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(45))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions();
    }

    static void until(ThrowingRunnable assertion) {
        patiently().untilAsserted(assertion);
    }
}
