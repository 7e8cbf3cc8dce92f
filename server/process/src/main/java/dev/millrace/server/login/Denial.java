package dev.millrace.server.login;

/** The failure of a login. Its message is one line for the client. */
public final class Denial extends RuntimeException {

    public enum Kind {
        /** The credential is wrong. */
        REFUSED,
        /** The credential was not looked at, because too many before it were wrong. */
        DELAYED,
        /** The credential may be right or wrong. */
        UNAVAILABLE
    }

    private final Kind kind;
    private final long waitSeconds;

    private Denial(Kind kind, String message, long waitSeconds) {
        super(message, null, false, false);
        this.kind = kind;
        this.waitSeconds = waitSeconds;
    }

    public static Denial refused(String message) {
        return new Denial(Kind.REFUSED, message, 0);
    }

    /** Does not tell whether the user exists. */
    static Denial wrongPassword() {
        return refused("The user name or the password is wrong");
    }

    static Denial delayed(long waitMs) {
        long seconds = (waitMs + 999) / 1000;
        return new Denial(Kind.DELAYED, "Too many logins have failed: try again in " + seconds + " s", seconds);
    }

    public static Denial unavailable(String message) {
        return new Denial(Kind.UNAVAILABLE, message, 1);
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the time after which the client may try again. */
    public long waitSeconds() {
        return waitSeconds;
    }
}
