package dev.millrace.streams.kstream;

import org.jspecify.annotations.Nullable;

/** Declares a store of a processor: rows with {@link Materialized#as}, or {@link Timers}. */
public sealed interface StoreDeclaration permits Materialized, Timers {

    @Nullable
    String storeName();
}
