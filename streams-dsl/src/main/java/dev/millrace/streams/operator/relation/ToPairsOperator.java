package dev.millrace.streams.operator.relation;

import dev.millrace.streams.kstream.KeyPair;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.RowFunction;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.state.ChangelogFormat;
import org.jspecify.annotations.Nullable;

/** Reads the joined rows of two {@link FromTableOperator}s, and passes their values to the program's joiner. */
final class ToPairsOperator extends Operator {

    private static final int LEFT_VALUE = 2;
    private static final int RIGHT_VALUE = 5;

    private final ChangelogFormat left;
    private final ChangelogFormat right;
    private final RowFunction<Object> joiner;

    ToPairsOperator(OperatorSetup setup, RelationStep.ToPairs step) {
        super(setup);
        this.left = setup.format(step.left());
        this.right = setup.format(step.right());
        this.joiner = new RowFunction<>(
                setup,
                (key, row) -> step.joiner()
                        .apply(key, left.readValue(bytes(row, LEFT_VALUE)), right.readValue(bytes(row, RIGHT_VALUE))));
    }

    private static byte[] bytes(Object row, int column) {
        return (byte[]) ((Object[]) row)[column];
    }

    @Override
    public void process(Object keys, @Nullable Object row, long timestampMs) {
        var key = new KeyPair<>(left.readKey(bytes(keys, 0)), right.readKey(bytes(keys, 1)));
        forward(key, joiner.ofNew(key, row), timestampMs);
    }
}
