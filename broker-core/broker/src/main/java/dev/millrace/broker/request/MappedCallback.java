package dev.millrace.broker.request;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;

/** Converts the answer of a command before it passes it to the target callback. */
public record MappedCallback<A, R>(ResponseCallback<R> target, Function<A, R> mapping) implements ResponseCallback<A> {

    @Override
    public void answer(A value) {
        target.answer(mapping.apply(value));
    }

    @Override
    public void fail(ApiException error) {
        target.fail(error);
    }
}
