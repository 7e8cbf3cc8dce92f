package dev.millrace.streams.record;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Creates the collections and maps for declared types. All are modifiable, since aggregators change them in place. */
public final class Containers {

    /** The limit of nesting, well within a thread's stack. */
    public static final int DEPTH_MAX = 500;

    private Containers() {}

    /** Returns an empty collection of a type, or null if the type is not a known collection. */
    @SuppressWarnings("JdkObsolete") // The program has asked for a LinkedList.
    public static @Nullable Collection<@Nullable Object> collection(Class<?> type) {
        if (type.isAssignableFrom(ArrayList.class)) {
            return new ArrayList<>();
        } else if (type.isAssignableFrom(LinkedHashSet.class)) {
            return new LinkedHashSet<>();
        } else if (type.isAssignableFrom(TreeSet.class)) {
            return new TreeSet<>();
        } else if (type.isAssignableFrom(LinkedList.class)) {
            return new LinkedList<>();
        }
        return type == ArrayDeque.class ? new ArrayDeque<>() : null;
    }

    /** Returns an empty map of a type, or null if the type is not a known map. */
    public static @Nullable Map<@Nullable Object, @Nullable Object> map(Class<?> type) {
        if (type.isAssignableFrom(LinkedHashMap.class)) {
            return new LinkedHashMap<>();
        }
        return type.isAssignableFrom(TreeMap.class) ? new TreeMap<>() : null;
    }
}
