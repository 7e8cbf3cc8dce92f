package dev.millrace.pipeline.operate;

/**
 * The effect of a cancel on the present step of an operation.
 *
 * @param note the state that the cancel leaves, or the reason and remedy of a refusal; may be empty
 */
public record Cancellation(Timing timing, String note) {

    public enum Timing {
        /** The step only reads or waits. So the operation can end while its thread still waits for a database. */
        AT_ONCE,
        /** The thread must first finish its statement, and start the parts that it has stopped. */
        AT_NEXT_STEP,
        /** The step can't be undone, and half of it is of no use. */
        REFUSED
    }

    public static Cancellation atOnce(String note) {
        return new Cancellation(Timing.AT_ONCE, note);
    }

    public static Cancellation atNextStep(String note) {
        return new Cancellation(Timing.AT_NEXT_STEP, note);
    }

    public static Cancellation refused(String note) {
        return new Cancellation(Timing.REFUSED, note);
    }
}
