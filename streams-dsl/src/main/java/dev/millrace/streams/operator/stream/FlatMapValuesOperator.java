package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.ValueMapperWithKey;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import java.util.Objects;

/** Replaces each value by any number of values with the same key. */
final class FlatMapValuesOperator extends Operator {

    private final ValueMapperWithKey<Object, Object, Iterable<?>> mapper;

    FlatMapValuesOperator(OperatorSetup setup, ValueMapperWithKey<Object, Object, Iterable<?>> mapper) {
        super(setup);
        this.mapper = mapper;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        for (Object result : Objects.requireNonNull(mapper.apply(key, value), "The mapper returned null.")) {
            forward(key, result, timestampMs);
        }
    }
}
