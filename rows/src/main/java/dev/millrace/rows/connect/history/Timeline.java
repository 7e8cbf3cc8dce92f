package dev.millrace.rows.connect.history;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies the changes of one key to its versions. It holds only the current versions and the last ended ones. */
public final class Timeline<P> {
    /** The origin of the times of a table's changes. */
    public enum Times {
        /** A mirror has set them, so changes with one time are of one transaction or comparison. */
        OF_SOURCE,
        /** A query has taken them from its input, so they may be older than the version that they end. */
        OF_INPUT,
        /** They are the timestamps of any other records. */
        OF_RECORDS
    }

    /** @param renews whether a topic is sending all rows again */
    public record Rules(Times times, boolean renews, long nowMicros) {
        boolean hasSourceTimes() {
            return times == Times.OF_SOURCE;
        }
    }

    /** Equal rows of one comparison begin a microsecond apart, and so within this time. */
    private static final long COPIES_MICROS = 100_000;

    private final Rules rules;
    private final Consumer<Version<P>> onEdit;
    private final Queue<Version<P>> current = new PriorityQueue<>(1, Comparator.comparingLong(Version::from));
    private final Queue<Version<P>> unconfirmed = new PriorityQueue<>(1, Comparator.comparingLong(Version::from));
    /** The versions that end at {@link #lastEnd}. */
    private final Queue<Version<P>> ended = new ArrayDeque<>(1);

    private long lastStart = Long.MIN_VALUE;
    private long lastEnd = Long.MIN_VALUE;
    private long lastStoredEnd = Long.MIN_VALUE;

    /** @param onEdit is called after each change of a version's period, and after its removal */
    public Timeline(Rules rules, Consumer<Version<P>> onEdit) {
        this.rules = rules;
        this.onEdit = onEdit;
    }

    /** Takes the stored versions in any order, before the changes. Those that end before the earliest change may be left out. */
    public void add(Version<P> stored) {
        keep(stored);
        lastStoredEnd = lastEnd;
    }

    private void keep(Version<P> version) {
        lastStart = Math.max(lastStart, version.from);
        if (version.to == Version.OPEN) {
            current.add(version);
        } else if (version.to == Version.UNCONFIRMED) {
            unconfirmed.add(version);
        } else if (version.to >= lastEnd) {
            if (version.to > lastEnd) {
                ended.clear();
            }
            lastEnd = version.to;
            ended.add(version);
        }
    }

    /** Takes the next change, as an open version that begins at its time. */
    public void apply(Version<P> change) {
        long time = isOutdated(change.from) ? Math.max(change.from, rules.nowMicros) : change.from;
        boolean isRepeated = rules.renews && rules.hasSourceTimes() && isKnown(change);
        if (hasValuesOf(unconfirmed.peek(), change) && !(isRepeated && isEarlierCopy(change))) {
            reopen(unconfirmed.remove());
            remove(change);
        } else if (isRepeated || (change.hash != Version.KEYLESS && hasValuesOf(current.peek(), change))) {
            remove(change);
        } else {
            if (change.hash != Version.KEYLESS) {
                endOldest(time);
            }
            begin(change, time);
        }
    }

    /** A recomputed result has the times of its old input, but holds only from now on. */
    private boolean isOutdated(long time) {
        return (rules.renews && !rules.hasSourceTimes())
                || (rules.times == Times.OF_INPUT && (time <= lastStart || time < lastEnd));
    }

    /** Returns whether the history goes beyond a change, as when its topic is read a second time. */
    private boolean isKnown(Version<P> change) {
        Version<P> present = current.isEmpty() ? unconfirmed.peek() : current.peek();
        if (present == null) {
            return change.from < lastEnd;
        }
        return present.hash == Version.KEYLESS ? change.from <= lastStoredEnd : change.from < present.from;
    }

    /** Returns whether a row without a key has ended before the unconfirmed equal one began. */
    private boolean isEarlierCopy(Version<P> change) {
        return change.hash == Version.KEYLESS && change.from + COPIES_MICROS < unconfirmed.element().from;
    }

    private void endOldest(long time) {
        Version<P> oldest = current.isEmpty() ? unconfirmed.poll() : current.poll();
        if (oldest == null) {
            return;
        }
        if ((rules.hasSourceTimes() || rules.renews) && oldest.from == time && oldest.hash != Version.KEYLESS) {
            lastStart = time - 1;
            remove(oldest);
        } else {
            oldest.to = Math.max(time, oldest.from + 1); // A clock may have gone back.
            keep(oldest);
            onEdit.accept(oldest);
        }
    }

    private void begin(Version<P> change, long time) {
        if (change.hash == Version.DELETE) {
            remove(change);
        } else if (lastEnd == time && hasValuesOf(ended.peek(), change)) {
            reopen(ended.remove());
            remove(change);
        } else {
            long start = Math.max(time, Math.max(lastEnd, lastStart + 1));
            if (start != change.from) {
                change.from = start;
                onEdit.accept(change);
            }
            keep(change);
        }
    }

    private boolean hasValuesOf(@Nullable Version<P> version, Version<P> change) {
        return version != null && version.hash == change.hash;
    }

    private void reopen(Version<P> version) {
        version.to = Version.OPEN;
        current.add(version);
        onEdit.accept(version);
    }

    private void remove(Version<P> version) {
        version.isRemoved = true;
        onEdit.accept(version);
    }
}
