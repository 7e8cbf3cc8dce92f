package dev.millrace.streams.state;

import org.jspecify.annotations.Nullable;

/**
 * A key, or a key in one window, with its value. Both are kept as objects if their type can't change, else as bytes, so
 * that an entry never shares a mutable object with the program. {@link TaskStore} reads and writes them.
 */
public final class StateEntry {

    /** The window start of entries without a window. */
    public static final long NO_WINDOW = -1;

    public final long windowStartMs;

    /** The key itself, or its {@link KeyIdentity.Bytes}. */
    final Object identity;

    final int hash;
    /** Null if only the identity's bytes are kept. */
    public final @Nullable Object key;
    /** An object of {@link FixedTypes}, or serialized bytes; null while there is no aggregate. */
    public @Nullable Object value;
    /** The event time of the newest record in the value. */
    public long timestampMs;

    @Nullable
    StateEntry nextInBucket;

    @Nullable
    StateEntry nextInWindow;

    @Nullable
    StateEntry previousInWindow;
    /** Whether the value has changed since it was last sent downstream and to the changelog. */
    boolean dirty;
    /** The serialized value last sent downstream; kept only if an operator needs it. */
    byte @Nullable [] sent;
    /** Whether the changelog may hold a value of this key, so that a deletion needs a tombstone. */
    boolean logged;
    /** Whether the byte table may hold a value of this key. */
    boolean stored;
    /** Whether the next checkpoint has to write the value. */
    boolean unsaved;
    /** Whether the entry leaves the memory once a checkpoint has its value. */
    boolean usedOnce;
    /** The heap that is accounted for this entry. */
    int heapBytes;

    StateEntry(Object key, Object identity, int hash, long windowStartMs) {
        this.key = FixedTypes.include(key) ? key : null;
        this.identity = identity instanceof KeyIdentity.Bytes made ? made.copy() : identity;
        this.hash = hash;
        this.windowStartMs = windowStartMs;
    }

    public long timestampMs() {
        return timestampMs;
    }
}
