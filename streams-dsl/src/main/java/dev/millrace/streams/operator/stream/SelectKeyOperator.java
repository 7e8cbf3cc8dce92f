package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.StreamStep;
import org.jspecify.annotations.Nullable;

/** Replaces the key and keeps the value. */
final class SelectKeyOperator extends Operator {

    private final KeyValueMapper<Object, Object, Object> mapper;
    private final StreamStep.@Nullable KeyOfTombstone ofTombstone;

    SelectKeyOperator(OperatorSetup setup, StreamStep.SelectKey step) {
        super(setup);
        this.mapper = step.mapper();
        this.ofTombstone = step.ofTombstone();
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        Object selected = value == null && ofTombstone != null
                ? ofTombstone.apply(key, context.origin().headers())
                : mapper.apply(key, value);
        forward(selected, value, timestampMs);
    }
}
