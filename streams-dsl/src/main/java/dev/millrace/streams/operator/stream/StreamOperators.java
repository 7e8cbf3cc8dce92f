package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.processor.ProcessOperator;
import dev.millrace.streams.plan.StreamStep;

/** Builds the operators of a single stream. */
public final class StreamOperators {

    private StreamOperators() {}

    public static Operator create(StreamStep step, OperatorSetup setup) {
        if (step instanceof StreamStep.Filter filter) {
            return new FilterOperator(setup, filter.predicate(), filter.passWhen());
        } else if (step instanceof StreamStep.Map map) {
            return new MapOperator(setup, map.mapper());
        } else if (step instanceof StreamStep.SelectKey select) {
            return new SelectKeyOperator(setup, select);
        } else if (step instanceof StreamStep.MapValues map) {
            return new MapValuesOperator(setup, map.mapper());
        } else if (step instanceof StreamStep.MapAsync map) {
            return new MapAsyncOperator(setup, map);
        } else if (step instanceof StreamStep.FlatMap map) {
            return new FlatMapOperator(setup, map.mapper());
        } else if (step instanceof StreamStep.FlatMapValues map) {
            return new FlatMapValuesOperator(setup, map.mapper());
        } else if (step instanceof StreamStep.Split split) {
            return new SplitOperator(setup, split.predicates());
        } else if (step instanceof StreamStep.Peek peek) {
            return new PeekOperator(setup, peek.action());
        } else if (step instanceof StreamStep.Foreach foreach) {
            return new PeekOperator(setup, foreach.action());
        } else if (step instanceof StreamStep.RunProcessor process) {
            return new ProcessOperator(setup, process);
        } else if (step instanceof StreamStep.Deduplicate deduplicate) {
            return new DeduplicateOperator(setup, deduplicate);
        } else if (step instanceof StreamStep.Pack pack) {
            var records = new PackedRecords(setup, pack.packing());
            return new MapOperator(
                    setup,
                    (key, value) -> KeyValue.pair(pack.keySelector().apply(key, value), records.pack(key, value)));
        } else if (step instanceof StreamStep.Unpack unpack) {
            var records = new PackedRecords(setup, unpack.packing());
            return new MapOperator(setup, (key, value) -> records.unpack((byte[]) value));
        } else if (step instanceof StreamStep.DropNullKeys) {
            return new NullKeyGuard(setup);
        } else if (step instanceof StreamStep.PassThrough) {
            return new PassThroughOperator(setup);
        }
        throw new IllegalArgumentException("No operator for " + step);
    }
}
