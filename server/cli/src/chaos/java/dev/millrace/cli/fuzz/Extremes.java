package dev.millrace.cli.fuzz;

import java.util.List;
import java.util.Random;

/** Draws the values that both fuzzers use. One thread. */
final class Extremes {

    private static final List<Long> NUMBERS = List.of(
            -1L,
            0L,
            0L,
            1L,
            1L,
            2L,
            3L,
            100L,
            -2L,
            1L << 20,
            (long) Integer.MAX_VALUE,
            (long) Integer.MIN_VALUE,
            Long.MAX_VALUE,
            Long.MIN_VALUE);

    private static final List<String> EXPRESSIONS = List.of(
            "(a+)+$", "((a{100}){100}){100}", "(".repeat(5_000) + ")".repeat(5_000), "(.*)*".repeat(50) + "x", ".*");

    private final Random random;

    Extremes(long seed) {
        this.random = new Random(seed);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int chances) {
        return below(chances) == 0;
    }

    <T> T oneOf(List<T> values) {
        return values.get(below(values.size()));
    }

    /** Returns a number from 1 to {@code max}; each order of magnitude is equally likely. */
    int size(int max) {
        return (int) Math.round(Math.pow(Math.max(1, max), random.nextDouble()));
    }

    long number() {
        return oneOf(NUMBERS);
    }

    String expression() {
        return oneOf(EXPRESSIONS);
    }

    byte[] garbage(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns a different name for each index. All have the same hash code. */
    static String colliding(int index) {
        StringBuilder name = new StringBuilder();
        for (int bit = 0; bit < 18; bit++) {
            name.append((index >> bit & 1) == 0 ? "Aa" : "BB");
        }
        return name.toString();
    }
}
