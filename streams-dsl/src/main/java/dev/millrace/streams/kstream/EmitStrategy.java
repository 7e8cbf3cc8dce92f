package dev.millrace.streams.kstream;

/**
 * Decides which results of a window go downstream.
 *
 * @param finalOnly whether a window has one result, when it closes, instead of one for each update
 */
public record EmitStrategy(boolean finalOnly) {

    /** Sends one result for each key and window, when the window closes. */
    public static EmitStrategy onWindowClose() {
        return new EmitStrategy(true);
    }

    /** Sends each update, or with a cache the last one before each commit. This is the default. */
    public static EmitStrategy onWindowUpdate() {
        return new EmitStrategy(false);
    }
}
