package dev.millrace.pipeline.simulation.events;

/** The steps of the doubles around which a fault does the most harm. */
public enum Moment {
    AFTER_APPEND,
    BEFORE_LOG_COMMIT,
    AFTER_LOG_COMMIT,
    AFTER_JOB_COMMIT,
    SOURCE_STATEMENT,
    WITHIN_SOURCE_TRANSACTION,
    TARGET_STATEMENT,
    BEFORE_TARGET_BEGIN,
    BEFORE_TARGET_COMMIT,
    AFTER_TARGET_COMMIT
}
