package dev.millrace.streams.operator;

/** An operator whose result is a table. Later operators state their needs while the task is built. */
public abstract class TableOperator extends Operator {

    protected TableOperator(OperatorSetup setup) {
        super(setup);
    }

    /**
     * Has each change carry the old value, and returns whether it will.
     *
     * @param required false for an operator that only saves needless deletions with them
     */
    public abstract boolean sendOldValues(boolean required);

    public abstract TableLookup lookup();

    /** Rejects the record of a stream. Operators that make a table from a stream override this method. */
    @Override
    public void process(Object key, Object value, long timestampMs) {
        throw new IllegalStateException("Operator " + name + " accepts only the changes of a table");
    }
}
