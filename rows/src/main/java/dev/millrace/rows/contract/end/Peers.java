package dev.millrace.rows.contract.end;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The other parts of an entry's pipeline. A sink has no readers.
 *
 * @param entries all sources and sinks of the short form, including this one
 * @param readers the sinks among them that read this source
 * @param isShared whether a job, a plain connector or another program may read it too
 * @param traits those of any sink that reads it, including plain connectors
 * @param takeRepeats whether all readers keep one row for each of its primary keys, so that it may send a row twice
 */
public record Peers(
        List<EndDraft> entries, List<EndDraft> readers, boolean isShared, Set<Trait> traits, boolean takeRepeats) {

    /** Returns whether the source has readers, and all are sinks that pass a test. */
    public boolean allReaders(Predicate<EndDraft> test) {
        return !isShared && !readers.isEmpty() && readers.stream().allMatch(test);
    }
}
