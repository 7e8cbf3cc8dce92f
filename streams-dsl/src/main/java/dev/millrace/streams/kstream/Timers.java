package dev.millrace.streams.kstream;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Declares a processor's store of timers, one for each key. The name becomes part of its changelog topic's name. */
public record Timers(
        String storeName, boolean wallClock, @Nullable Serde<?> keySerde) implements StoreDeclaration {

    public Timers {
        TopologyNames.check(storeName);
    }

    /**
     * Returns timers that fire when the processor receives a record of any key with their time or a later one, just before it processes that
     * record. Behind several input partitions, the timers of other keys wait for the slowest of them. They also fire at the end of a finite input, and on idle input if the topology closes windows then.
     *
     * <p>If the records of one key come from several input partitions, a record can overtake earlier ones, and fire a timer that those
     * would have moved. To avoid that, write the input with that key.
     */
    public static Timers onEventTime(String storeName) {
        return new Timers(storeName, false, null);
    }

    /** Returns timers that fire when the wall clock has reached their time. */
    public static Timers onWallClock(String storeName) {
        return new Timers(storeName, true, null);
    }

    public Timers withKeySerde(Serde<?> serde) {
        return new Timers(storeName, wallClock, serde);
    }
}
