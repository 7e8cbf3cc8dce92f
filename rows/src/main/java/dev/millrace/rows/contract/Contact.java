package dev.millrace.rows.contract;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A plugin's contact with its system. It shows a worker the retries and waits
 * that no call of the worker meets, such as those of a reading thread. Each thread or other party has its own entry. Thread-safe.
 */
public final class Contact {

    /** A connector or task whose contact the worker watches. */
    public interface Owner {
        Contact contact();
    }

    private final Map<Object, Problem> errors = new ConcurrentHashMap<>();
    private final Map<Object, Long> requestsNs = new ConcurrentHashMap<>();
    private volatile boolean longWork;

    /** Notes an error after which the party tries again to reach its system. */
    public void onRetry(Object party, String error) {
        onRetry(party, Problem.of(Code.UNREACHABLE, error));
    }

    public void onRetry(Object party, Problem problem) {
        errors.put(party, problem);
    }

    public void onSuccess(Object party) {
        errors.remove(party);
    }

    /** Starts the party's wait for an answer. */
    public void onRequest(Object party) {
        requestsNs.put(party, System.nanoTime());
    }

    /** Starts the party's wait again, if it has one. */
    public void onPartialAnswer(Object party) {
        requestsNs.replace(party, System.nanoTime());
    }

    /** Ends the party's wait, whatever the outcome. */
    public void onRequestEnd(Object party) {
        requestsNs.remove(party);
    }

    /** Ends the party's wait, because its request may take hours. So may the worker's present call, until {@link #onCallEnd}. */
    public void onLongWork(Object party) {
        longWork = true;
        onRequestEnd(party);
    }

    public boolean doesLongWork() {
        return longWork;
    }

    public void onCallEnd() {
        longWork = false;
    }

    /** Returns an error that is being retried. */
    public Optional<Problem> outage() {
        return errors.values().stream().min(Comparator.comparing(Problem::toString));
    }

    public long waitingMs() {
        long nowNs = System.nanoTime();
        return requestsNs.values().stream()
                .mapToLong(startNs -> TimeUnit.NANOSECONDS.toMillis(nowNs - startNs))
                .reduce(0, Math::max);
    }
}
