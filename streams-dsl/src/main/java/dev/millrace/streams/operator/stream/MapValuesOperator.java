package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.ValueMapperWithKey;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;

/** Replaces the value and keeps the key. */
final class MapValuesOperator extends Operator {

    private final ValueMapperWithKey<Object, Object, Object> mapper;

    MapValuesOperator(OperatorSetup setup, ValueMapperWithKey<Object, Object, Object> mapper) {
        super(setup);
        this.mapper = mapper;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        forward(key, mapper.apply(key, value), timestampMs);
    }
}
