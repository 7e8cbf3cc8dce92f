package dev.millrace.connector.contract;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.millrace.testing.Patience;
import java.time.Duration;
import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs a contract's tests within a test. */
final class ContractRun {

    private static final Duration SHORT_PATIENCE = Duration.ofMillis(150);

    /** The patience of the little contracts. */
    static volatile Duration patience = Patience.LIMIT;

    private ContractRun() {}

    /**
     * Returns the failures of a connector that breaks a promise. The contract notices a hang only when its patience ends, so
     * the patience is short. A slow call may then fail a test before it reaches the promise: the run is repeated with more.
     */
    static List<String> failures(Class<? extends ConnectorContract> contract, String promise) {
        try {
            for (patience = SHORT_PATIENCE; ; patience = patience.multipliedBy(4)) {
                List<String> failures = failures(contract);
                if (failures.isEmpty()
                        || failures.stream().anyMatch(failure -> failure.contains(promise))
                        || patience.compareTo(Patience.LIMIT) > 0) {
                    return failures;
                }
            }
        } finally {
            patience = Patience.LIMIT;
        }
    }

    /** Returns the messages of the tests that have failed. */
    private static List<String> failures(Class<? extends ConnectorContract> contract) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(contract))
                .execute()
                .testEvents()
                .failed()
                .stream()
                .flatMap(event -> event.getPayload(TestExecutionResult.class).stream())
                .flatMap(result -> result.getThrowable().stream())
                .map(Throwable::toString)
                .toList();
    }
}
