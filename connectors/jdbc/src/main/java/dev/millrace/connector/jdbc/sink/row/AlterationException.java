package dev.millrace.connector.jdbc.sink.row;

/** A record needs a change of its table that earlier records would not fit. The caller writes those first. */
public final class AlterationException extends RuntimeException {

    private final transient Runnable alteration;

    AlterationException(Runnable alteration) {
        super("a table must be altered", null, false, false);
        this.alteration = alteration;
    }

    public void alter() {
        alteration.run();
    }
}
