package dev.millrace.streams.operator;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a table's {@link TableLookup} already shows, but that have not reached all operators downstream. A change is pending while a
 * cache holds it, and while the table forwards it to one child after the other.
 */
public interface PendingChanges {

    /**
     * A row as it was last sent.
     *
     * @param before null if the row was absent
     * @param cached whether a later change may still replace this one. The two may cancel each other, and then no change is sent
     */
    record Pending(@Nullable Object before, long timestampMs, boolean cached) {}

    /** Returns null if all changes of the row were sent. */
    @Nullable
    Pending find(Object key);

    /** Returns an object that is equal for two keys of the same row, also if their type has no {@code equals}. */
    Object identityOf(Object key);

    /** Returns the changes of a table whose values are a function of this table's. The function never receives null. */
    default PendingChanges mapValues(BiFunction<Object, Object, @Nullable Object> mapper) {
        PendingChanges parent = this;
        return new PendingChanges() {
            @Override
            public @Nullable Pending find(Object key) {
                Pending pending = parent.find(key);
                return pending == null || pending.before == null
                        ? pending
                        : new Pending(mapper.apply(key, pending.before), pending.timestampMs, pending.cached);
            }

            @Override
            public Object identityOf(Object key) {
                return parent.identityOf(key);
            }
        };
    }
}
