package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.state.table.Cursor;
import java.util.function.Predicate;

/** An operator whose store has its results by a key. Joins look rows up there through an {@link IndexReader}, and store no copy of them. */
abstract class IndexedOperator extends StatefulOperator {

    private long version;

    IndexedOperator(OperatorSetup setup, RelationStep.Stateful step) {
        super(setup, step);
    }

    /**
     * Passes the rows of a key to a visitor, until it returns false. While the operator sends a change, these are the rows before that change.
     *
     * @param key the {@link SortKeys} of its values
     * @param columns the number of those values. Only an aggregate may have a key of more columns
     * @return false if the visitor has ended the scan
     */
    abstract boolean scan(byte[] key, int columns, Predicate<Member> visitor);

    /** Returns the keys that may have rows, from one on, in their order. */
    abstract Cursor keys(byte[] from);

    /** Returns a number that rises whenever the operator has sent a change, and {@link #scan} begins to include it. */
    final long version() {
        return version;
    }

    final void onChangeSent() {
        version++;
    }
}
