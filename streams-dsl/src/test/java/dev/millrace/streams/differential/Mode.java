package dev.millrace.streams.differential;

/**
 * The settings of a comparison.
 *
 * @param cached whether the stores of both libraries have caches
 * @param autoCommit whether this library's driver commits by itself, after each record. Else a task takes all its waiting records at once, and
 *     crashes undo uncommitted work
 */
record Mode(boolean cached, boolean autoCommit) {

    static final Mode DEFAULTS = new Mode(true, true);
    static final Mode UNCACHED = new Mode(false, true);
    static final Mode BATCHES = new Mode(false, false);
    static final Mode CACHED_BATCHES = new Mode(true, false);
}
