package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import java.util.Objects;

/** Replaces each record by any number of records. */
final class FlatMapOperator extends Operator {

    private final KeyValueMapper<Object, Object, Iterable<KeyValue<?, ?>>> mapper;

    FlatMapOperator(OperatorSetup setup, KeyValueMapper<Object, Object, Iterable<KeyValue<?, ?>>> mapper) {
        super(setup);
        this.mapper = mapper;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        Iterable<KeyValue<?, ?>> results =
                Objects.requireNonNull(mapper.apply(key, value), "The mapper returned null.");
        for (KeyValue<?, ?> result : results) {
            forward(result.key, result.value, timestampMs);
        }
    }
}
