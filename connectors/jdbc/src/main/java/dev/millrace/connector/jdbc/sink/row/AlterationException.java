package dev.millrace.connector.jdbc.sink.row;

/** A record needs a change of its table that earlier records would not fit. The caller writes those first. */
public final class AlterationException extends RuntimeException {

    private final transient Runnable alteration;
    private final boolean keepsValues;

    AlterationException(boolean keepsValues, Runnable alteration) {
        super("a table must be altered", null, false, false);
        this.alteration = alteration;
        this.keepsValues = keepsValues;
    }

    /** Returns whether readers find the same values afterwards. */
    public boolean keepsValues() {
        return keepsValues;
    }

    public void alter() {
        alteration.run();
    }
}
