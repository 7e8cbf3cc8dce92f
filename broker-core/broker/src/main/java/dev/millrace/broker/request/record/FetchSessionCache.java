package dev.millrace.broker.request.record;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the fetch sessions in a limited number of slots and bytes, and decides which session a new one evicts (KIP-227). Sessions
 * of followers are privileged, because all consumers of a partition depend on replication. Guarded by
 * {@link FetchSessions}.
 */
final class FetchSessionCache {

    /**
     * After this time an unused session can be evicted by any other, and a used one by a session of higher priority.
     */
    static final long EVICTION_MS = 120_000;

    /** The priority of a session at its last use. The id breaks ties. */
    private record Priority(boolean privileged, int size, int id) implements Comparable<Priority> {

        private static final Comparator<Priority> ORDER = Comparator.comparing(Priority::privileged)
                .thenComparingInt(Priority::size)
                .thenComparingInt(Priority::id);

        @Override
        public int compareTo(Priority other) {
            return ORDER.compare(this, other);
        }
    }

    private record Slot(FetchSession session, Priority priority, long weight, long lastUsedMs) {}

    /** In order of last use, the least recently used first. */
    private final Map<Integer, Slot> slots = new LinkedHashMap<>();

    /** Sessions older than {@link #EVICTION_MS}, which any session of higher priority can evict. */
    private final TreeSet<Priority> evictableByAll = new TreeSet<>();

    /**
     * Sessions that a privileged session can evict: those older than {@link #EVICTION_MS}, and all unprivileged ones.
     */
    private final TreeSet<Priority> evictableByPrivileged = new TreeSet<>();

    private final long weightMax;
    private long weight;

    /** @param weightMax the limit for the partitions of all sessions, see {@link FetchSession#weight} */
    FetchSessionCache(long weightMax) {
        this.weightMax = weightMax;
    }

    int size() {
        return slots.size();
    }

    boolean contains(int id) {
        return slots.containsKey(id);
    }

    @Nullable
    FetchSession get(int id) {
        Slot slot = slots.get(id);
        return slot == null ? null : slot.session();
    }

    void remove(int id) {
        Slot slot = slots.remove(id);
        if (slot != null) {
            weight -= slot.weight();
            evictableByAll.remove(slot.priority());
            evictableByPrivileged.remove(slot.priority());
        }
    }

    /** Updates a session after a request. Removes it if it has outgrown the memory. Returns false then. */
    boolean touch(FetchSession session, long nowMs) {
        if (get(session.id()) != session) {
            return true; // evicted meanwhile, which the next request finds
        }
        remove(session.id());
        return putIfRoom(session, nowMs);
    }

    private boolean putIfRoom(FetchSession session, long nowMs) {
        while (weight + session.weight() > weightMax) {
            if (session.weight() > weightMax || slots.isEmpty() || !evictFor(session, nowMs)) {
                return false;
            }
        }
        put(session, nowMs);
        return true;
    }

    private void put(FetchSession session, long nowMs) {
        Priority priority = new Priority(session.isPrivileged(), session.size(), session.id());
        Slot slot = new Slot(session, priority, session.weight(), nowMs);
        slots.put(session.id(), slot);
        weight += slot.weight();
        boolean evictable = nowMs - session.createdMs() > EVICTION_MS;
        if (evictable) {
            evictableByAll.add(priority);
        }
        if (evictable || !session.isPrivileged()) {
            evictableByPrivileged.add(priority);
        }
    }

    /** Adds a session if there is a free slot or it can evict another one. */
    boolean tryAdd(FetchSession session, int slotsMax, long nowMs) {
        while (slots.size() > slotsMax) {
            remove(leastRecentlyUsed().session().id());
        }
        return (slots.size() < slotsMax || (slotsMax > 0 && evictFor(session, nowMs))) && putIfRoom(session, nowMs);
    }

    private Slot leastRecentlyUsed() {
        return slots.values().iterator().next();
    }

    private boolean evictFor(FetchSession session, long nowMs) {
        Slot oldest = leastRecentlyUsed();
        if (nowMs - oldest.lastUsedMs() > EVICTION_MS) {
            remove(oldest.session().id());
            return true;
        }
        TreeSet<Priority> candidates = session.isPrivileged() ? evictableByPrivileged : evictableByAll;
        // A session is not evicted by one of equal priority.
        if (candidates.isEmpty()
                || candidates.first().compareTo(new Priority(session.isPrivileged(), session.size(), 0)) >= 0) {
            return false;
        }
        remove(candidates.first().id());
        return true;
    }
}
