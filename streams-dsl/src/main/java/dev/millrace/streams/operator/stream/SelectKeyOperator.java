package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;

/** Replaces the key and keeps the value. */
final class SelectKeyOperator extends Operator {

    private final KeyValueMapper<Object, Object, Object> mapper;

    SelectKeyOperator(OperatorSetup setup, KeyValueMapper<Object, Object, Object> mapper) {
        super(setup);
        this.mapper = mapper;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        forward(mapper.apply(key, value), value, timestampMs);
    }
}
