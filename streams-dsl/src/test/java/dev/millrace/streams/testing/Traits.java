package dev.millrace.streams.testing;

/**
 * Decides which tables of a {@link Composition} may be joined by key.
 *
 * @param keys names the kind of the keys
 * @param expires whether a lookup misses the rows of closed windows
 * @param lags whether a change may come after its window has closed
 */
record Traits(String keys, Width width, boolean expires, boolean lags) {

    static final String TEXT_KEYS = "text";
    static final String WINDOWED_KEYS = "windows";

    static Traits of(String keys, Width width) {
        return new Traits(keys, width, false, false);
    }

    boolean isWindowed() {
        return keys.startsWith(WINDOWED_KEYS);
    }

    boolean joins(Traits other) {
        return keys.equals(other.keys)
                && width.fits(other.width)
                && !(expires && other.lags)
                && !(lags && other.expires);
    }

    Traits joined(Traits other) {
        width.unite(other.width);
        return new Traits(keys, width, expires || other.expires, lags || other.lags);
    }

    Traits derived(boolean stored) {
        return new Traits(keys, width, expires && !stored, lags);
    }

    Traits expiring() {
        return new Traits(keys, width, true, lags);
    }

    Traits lagging() {
        return new Traits(keys, width, expires, true);
    }
}
