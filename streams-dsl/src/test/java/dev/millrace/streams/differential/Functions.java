package dev.millrace.streams.differential;

import java.util.List;
import java.util.Objects;

/** Functions for random topologies. They accept nulls, and their results depend on each argument. */
final class Functions {

    private static final int MODULUS = 1009;

    private Functions() {}

    static boolean passes(String key, Integer value) {
        return Math.floorMod(Objects.hash(key, value), 3) > 0;
    }

    /** Returns one of the input's keys, or sometimes null. */
    static String keyOf(Integer value) {
        return value == null || value % 7 == 0 ? null : List.of("a", "b", "c").get(Math.floorMod(value, 3));
    }

    static Integer changed(Integer value) {
        return value == null || value % 9 == 0 ? null : value + 1;
    }

    /** Combines two values in a way that shows their order. */
    static Integer combine(Integer one, Integer other) {
        return ((one == null ? 101 : one) * 31 + (other == null ? 103 : other)) % MODULUS;
    }

    static Integer combineWithKey(String key, Integer one, Integer other) {
        return combine(combine(one, other), Objects.hashCode(key));
    }
}
