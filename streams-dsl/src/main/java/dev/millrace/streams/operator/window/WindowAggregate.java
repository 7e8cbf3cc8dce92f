package dev.millrace.streams.operator.window;

/** An operator that aggregates by key and window. */
interface WindowAggregate {

    /** Returns the clock that closes its windows. */
    WindowClock clock();
}
