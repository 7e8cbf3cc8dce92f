package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.Aggregator;
import dev.millrace.streams.kstream.ForeachAction;
import dev.millrace.streams.kstream.Initializer;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Merger;
import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.kstream.Reducer;
import dev.millrace.streams.kstream.ValueJoiner;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.kstream.ValueMapperWithKey;
import dev.millrace.streams.plan.Folding;
import dev.millrace.streams.processor.ProcessorSupplier;
import java.util.Comparator;

/**
 * Casts the typed functions of the API to functions over objects, in one place. A predecessor that returns a wrong type
 * causes a ClassCastException at the operator.
 */
@SuppressWarnings("unchecked")
final class Erased {

    private Erased() {}

    static Predicate<Object, Object> predicate(Predicate<?, ?> predicate) {
        return (Predicate<Object, Object>) predicate;
    }

    static <R> KeyValueMapper<Object, Object, R> mapper(KeyValueMapper<?, ?, ?> mapper) {
        return (KeyValueMapper<Object, Object, R>) mapper;
    }

    static <R> ValueMapperWithKey<Object, Object, R> valueMapper(ValueMapperWithKey<?, ?, ?> mapper) {
        return (ValueMapperWithKey<Object, Object, R>) mapper;
    }

    static ValueJoinerWithKey<Object, Object, Object, Object> joiner(ValueJoinerWithKey<?, ?, ?, ?> joiner) {
        return (ValueJoinerWithKey<Object, Object, Object, Object>) joiner;
    }

    static ValueJoinerWithKey<Object, Object, Object, Object> joiner(ValueJoiner<?, ?, ?> joiner) {
        var erased = (ValueJoiner<Object, Object, Object>) joiner;
        return (key, left, right) -> erased.apply(left, right);
    }

    static Comparator<Object> comparator(Comparator<?> comparator) {
        return (Comparator<Object>) comparator;
    }

    static ProcessorSupplier<Object, Object, Object, Object> supplier(ProcessorSupplier<?, ?, ?, ?> supplier) {
        return (ProcessorSupplier<Object, Object, Object, Object>) supplier;
    }

    static ForeachAction<Object, Object> action(ForeachAction<?, ?> action) {
        return (ForeachAction<Object, Object>) action;
    }

    static Merger<Object, Object> merger(Merger<?, ?> merger) {
        return (Merger<Object, Object>) merger;
    }

    static Folding reducing(Reducer<?> reducer) {
        return new Folding.Reducing((Reducer<Object>) reducer);
    }

    static Folding aggregating(Initializer<?> initializer, Aggregator<?, ?, ?> aggregator) {
        return new Folding.Aggregating(
                (Initializer<Object>) initializer, (Aggregator<Object, Object, Object>) aggregator);
    }
}
