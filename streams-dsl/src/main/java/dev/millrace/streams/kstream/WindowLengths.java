package dev.millrace.streams.kstream;

/** Checks the lengths of time that define windows. */
final class WindowLengths {

    private WindowLengths() {}

    static void check(String name, long lengthMs) {
        if (lengthMs < 0) {
            throw new IllegalArgumentException("The " + name + " must not be negative: " + lengthMs + " ms.");
        }
    }
}
