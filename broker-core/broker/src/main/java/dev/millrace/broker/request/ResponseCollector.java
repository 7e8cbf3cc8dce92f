package dev.millrace.broker.request;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;

/**
 * Combines the answers of several shards into one response. A shard that fails contributes a part with its error. Any
 * thread.
 */
public final class ResponseCollector<P> {

    private final AtomicReferenceArray<P> parts;
    private final AtomicInteger missing;
    private final Consumer<List<P>> whole;

    /** @param whole receives all parts, in the order of their numbers, on the thread that delivers the last one */
    public ResponseCollector(int count, Consumer<List<P>> whole) {
        this.parts = new AtomicReferenceArray<>(count);
        this.missing = new AtomicInteger(count);
        this.whole = whole;
        if (count == 0) {
            whole.accept(List.of());
        }
    }

    /**
     * Returns the callback for one part.
     *
     * @param failed converts an error of the shard into its part
     */
    public ResponseCallback<P> part(int number, Function<ApiException, P> failed) {
        return ResponseCallback.of(value -> complete(number, value), error -> complete(number, failed.apply(error)));
    }

    public void complete(int number, P value) {
        parts.set(number, value);
        if (missing.decrementAndGet() == 0) {
            List<P> all = new ArrayList<>(parts.length());
            for (int i = 0; i < parts.length(); i++) {
                all.add(parts.get(i));
            }
            whole.accept(all);
        }
    }
}
