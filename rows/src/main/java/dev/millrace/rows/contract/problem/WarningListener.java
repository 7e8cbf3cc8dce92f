package dev.millrace.rows.contract.problem;

import org.slf4j.Logger;

/** Receives the warnings that a plugin raises and withdraws. Must not block. */
public interface WarningListener {
    /** A worker sets it for a plugin's thread, whose own threads inherit it. On Kafka Connect, a warning is a line of the log. */
    InheritableThreadLocal<WarningListener> OF_THREAD = new InheritableThreadLocal<>() {
        @Override
        protected WarningListener initialValue() {
            return (warning, log) -> log.warn("{}", warning);
        }
    };

    /** @param log that of the class that warns */
    void onRaised(Problem warning, Logger log);

    default void onNoted(Problem note, Logger log) {
        log.info("{}", note.toString().replaceFirst("\n", " ").replace("\n", "; "));
    }

    default void onWithdrawn(Problem warning) {}
}
