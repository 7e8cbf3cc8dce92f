package dev.millrace.connect.worker.code;

/** The values of the worker setting {@value #SETTING}. */
public enum CodePolicy {
    /** Allows code while only programs on this machine can deploy it. */
    AUTO,
    ALWAYS,
    NEVER;

    public static final String SETTING = "job.code.allow";
}
