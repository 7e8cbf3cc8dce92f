package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import java.util.Objects;

/** Replaces each record by another one. */
final class MapOperator extends Operator {

    private final KeyValueMapper<Object, Object, KeyValue<?, ?>> mapper;

    MapOperator(OperatorSetup setup, KeyValueMapper<Object, Object, KeyValue<?, ?>> mapper) {
        super(setup);
        this.mapper = mapper;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        KeyValue<?, ?> mapped = Objects.requireNonNull(mapper.apply(key, value), "The mapper returned null.");
        forward(mapped.key, mapped.value, timestampMs);
    }
}
