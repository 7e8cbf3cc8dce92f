package dev.millrace.connector.roundtrip;

/**
 * The fate of a value on its way.
 *
 * @param detail the refusal, the warning, or the difference
 */
record Outcome(Result result, String detail) {

    enum Result {
        EQUAL,
        /** A bad record or a failed task, with the column's name. */
        REFUSED,
        /** Changed, with a warning that has the column's name. */
        WARNED,
        WRONG
    }

    static Outcome refusal(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return new Outcome(message.contains(Database.COLUMN) ? Result.REFUSED : Result.WRONG, message);
    }
}
