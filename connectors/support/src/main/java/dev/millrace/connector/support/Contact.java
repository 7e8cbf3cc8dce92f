package dev.millrace.connector.support;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A plugin's contact with its system, as the metrics {@code outage}, {@code waiting-ms} and {@code long-work}. They show a worker the retries and waits
 * that no call of the worker meets, such as those of a reading thread. Each thread or other party has its own entry. Thread-safe.
 */
public final class Contact {

    private final Map<Object, String> errors = new ConcurrentHashMap<>();
    private final Map<Object, Long> requestsNs = new ConcurrentHashMap<>();
    private volatile boolean longWork;

    /**
     * Returns a contact that the worker sees, if it has metrics for plugins.
     *
     * @param ofContext see {@link Gauges#of}
     */
    public static Contact shownIn(Supplier<?> ofContext) {
        var contact = new Contact();
        Gauges gauges = Gauges.of(ofContext);
        gauges.add("outage", "The error that is being retried, or empty.", contact::outage);
        gauges.add("waiting-ms", "The age of the oldest request without an answer.", contact::waitingMs);
        gauges.add(
                "long-work",
                "1 while a call waits for work that may take hours, else 0.",
                () -> contact.longWork ? 1 : 0);
        return contact;
    }

    /** Notes an error after which the party tries again. */
    public void onRetry(Object party, String error) {
        errors.put(party, error);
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

    public void onCallEnd() {
        longWork = false;
    }

    /** Returns an error that is being retried, or an empty text. */
    public String outage() {
        return errors.values().stream().sorted().findFirst().orElse("");
    }

    public long waitingMs() {
        long nowNs = System.nanoTime();
        return requestsNs.values().stream()
                .mapToLong(startNs -> TimeUnit.NANOSECONDS.toMillis(nowNs - startNs))
                .reduce(0, Math::max);
    }
}
