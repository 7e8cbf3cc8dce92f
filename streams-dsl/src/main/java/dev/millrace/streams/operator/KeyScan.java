package dev.millrace.streams.operator;

import java.util.function.Consumer;

/** Lists the keys of a table in steps, between which the table may change. Each key that the table has all the while is listed. */
@FunctionalInterface
public interface KeyScan {

    /**
     * Passes the next keys to the action. The table must be flushed.
     *
     * @return false if no key is left
     */
    boolean advance(int keysMax, Consumer<Object> action);
}
