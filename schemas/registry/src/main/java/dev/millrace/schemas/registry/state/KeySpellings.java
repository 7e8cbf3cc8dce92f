package dev.millrace.schemas.registry.state;

import dev.millrace.schemas.registry.entry.Key;
import dev.millrace.schemas.registry.log.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the keys that an older registry wrote in other bytes: with magic 0, a null subject or another order of fields. Compaction
 * keeps such an entry unless a tombstone has the same bytes, so a deleted schema would return at a later start.
 */
final class KeySpellings {

    private final Map<Key, List<byte[]>> others = new HashMap<>();

    void add(Key key, byte[] spelling) {
        if (!Arrays.equals(spelling, key.bytes())) {
            remove(key, spelling);
            others.computeIfAbsent(key, absent -> new ArrayList<>()).add(spelling);
        }
    }

    void remove(Key key, byte[] spelling) {
        List<byte[]> known = others.get(key);
        if (known != null && known.removeIf(other -> Arrays.equals(other, spelling)) && known.isEmpty()) {
            others.remove(key);
        }
    }

    List<Entry> tombstones(Key key) {
        List<Entry> tombstones = new ArrayList<>();
        for (byte[] spelling : others.getOrDefault(key, List.of())) {
            tombstones.add(new Entry(spelling, null));
        }
        tombstones.add(new Entry(key.bytes(), null));
        return tombstones;
    }
}
